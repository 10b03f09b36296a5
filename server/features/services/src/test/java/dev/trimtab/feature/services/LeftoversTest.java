package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ADMIN;
import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.FailureException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Release 0.4.0 rendered {@code position()} as 1. What only that made stays its instance's. */
class LeftoversTest {
    private static final String TEMPLATE = HEAD + """
              - {name: lag, for-each: step, target: core, path: '/lag[name={position()}{name}]'}
              - {name: acl, for-each: step, target: core, path: '/acl[name={position()}{name}]', value: {peer: [p]}}
              - {name: first, for-each: step, when: position() = 1, target: core, path: '/port[name={name}]'}
            """;
    private static final Operation REDEPLOY = service("net", TEMPLATE);
    private static final Operation A = net("a", "{'vlan':1,'step':[{'name':'z'},{'name':'a'}]}");
    private static final Operation DELETE = delete("acme", "/net[name=a]");
    private static final String EARLIER = "1a 1z, 1a p 1z p, a z";
    private static final String PRESENT = "1z 2a, 1z p 2a p, z";
    private static final String NOTHING = ", , ";

    private final Lab lab = new Lab();

    @BeforeEach
    void storeWhatTheEarlierReleaseDid() {
        lab.commit(A); // a start renders only the targets that have had output
        lab.commit(DELETE);
        lab.commit(REDEPLOY);
        lab.commitWithoutServices(
                A,
                put("core", "/lag", "[{'name':'1a'},{'name':'1z'}]"),
                put("core", "/acl", "[{'name':'1a','peer':['p']},{'name':'1z','peer':['p']}]"),
                put("core", "/port", "[{'name':'a'},{'name':'z'}]"));
    }

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    private String output() {
        return words("/lag", true) + ", " + words("/acl", false) + ", " + words("/port", true);
    }

    private String words(String list, boolean sorts) {
        Stream<String> words = Pattern.compile("'(\\w+)'(?!:)")
                .matcher(lab.get("core", list))
                .results()
                .map(found -> found.group(1));
        return (sorts ? words.sorted() : words).collect(Collectors.joining(" "));
    }

    @Test
    void theyGoWithTheirInstance() {
        lab.commit(ALICE, put("acme", "/net[name=a]/mtu", "1"));
        lab.commit(Lab.target("sw2", "box", "enterprise", "acme"));
        assertThat(output()).isEqualTo(EARLIER);

        lab.commit(ALICE, DELETE);
        assertThat(output()).isEqualTo(NOTHING);
    }

    @Test
    void theyGoWithTheirEntry() {
        lab.commit(ALICE, delete("acme", "/net[name=a]/step[name=a]"));
        assertThat(output()).isEqualTo("1z, 1z p, z");
    }

    @Test
    void theyGoWithASuspension() {
        lab.commit(ALICE, put("acme", "/net[name=a]/service/mode", "'suspended'"));
        assertThat(output()).isEqualTo(NOTHING);

        lab.commit(ALICE, delete("acme", "/net[name=a]/service/mode"));
        assertThat(output()).isEqualTo(PRESENT);
    }

    @Test
    void anOrderedListThatChangesAnywayIsRenewedWhole() {
        lab.commit(ALICE, put("acme", "/net[name=a]/step[name=m]", "{}"));
        assertThat(words("/acl", false)).isEqualTo("1z p 2a p 3m p");
    }

    @Test
    void whatPeopleWriteAfterARedeployIsTheirs() {
        lab.commit(REDEPLOY);
        assertThat(output()).isEqualTo(PRESENT);

        lab.commit(put("core", "/port[name=a]", "{}"));
        lab.restart();
        assertThat(lab.claims("core").outdated()).isEmpty();
        lab.commit(DELETE);
        assertThat(output()).isEqualTo(", , a");
    }

    @Test
    void soIsWhatTheyWriteWhereOnlyTheEarlierReleaseWouldHave() {
        lab.commit(
                service(
                        "net",
                        HEAD
                                + "  - {name: r, for-each: step, when: last() = 1, target: switches, path: /uplink/fixed, value: x}"));
        lab.commit(put("sw1", "/uplink/fixed", "'x'"));
        lab.restart();

        lab.commit(DELETE);
        assertThat(lab.get("sw1", "/uplink/fixed")).isEqualTo("'x'");
    }

    @Test
    void aRedeployCanBeUndoneAndSoCanThat() {
        Set<NodeKey> outdated = lab.claims("core").outdated();
        CommitResult redeploy = lab.commit(REDEPLOY);
        assertThat(redeploy.notices().warnings()).isEmpty();
        assertThatThrownBy(() -> lab.undo(ALICE, redeploy)).isInstanceOf(FailureException.class);

        CommitResult undo = lab.undo(ADMIN, redeploy);
        assertThat(output()).isEqualTo(EARLIER);
        assertThat(lab.claims("core").outdated()).isEqualTo(outdated);

        CommitResult again = lab.undo(ADMIN, undo);
        assertThat(output()).isEqualTo(PRESENT);
        assertThat(lab.claims("core").outdated()).isEmpty();

        lab.undo(ADMIN, again);
        lab.restart();
        lab.commit(DELETE);
        assertThat(output()).isEqualTo(NOTHING);
    }

    @Test
    void aRedeployIsNotUndoneAfterItsInstanceHasGone() {
        CommitResult redeploy = lab.commit(REDEPLOY);
        lab.commit(DELETE);

        assertThatThrownBy(() -> lab.undo(ADMIN, redeploy)).hasMessageContaining("changed since");
    }

    @Test
    void aRedeployWithAnotherChangeWarnsOfItsUndo() {
        assertThat(lab.commit(service("net", TEMPLATE + "title: Net")).notices().warnings())
                .singleElement()
                .asString()
                .contains("cannot bring back");
        assertThat(output()).isEqualTo(PRESENT);
    }
}
