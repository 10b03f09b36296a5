package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.Operation;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The entries of ordered lists stand as the user wrote them. */
class OrderTest {
    private static final String STEPS = "for-each: step, path: '/acl[name={name}]'";
    private static final Operation SUSPEND = put("acme", "/net[name=a]/service/mode", "'suspended'");
    private static final Operation RESUME = delete("acme", "/net[name=a]/service/mode");

    private final Lab lab = new Lab();

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    private static Operation rule(String rule) {
        return service("net", HEAD + "  - {name: r, target: core, " + rule + "}");
    }

    private static String entries(String names) {
        return Stream.of(names.split(" "))
                .map(name -> "{'name':'" + name + "'}")
                .toList()
                .toString();
    }

    private static Operation steps(String instance, String names) {
        return net(instance, "{'vlan':1,'step':" + entries(names) + "}");
    }

    private static Operation acl(String names) {
        return put("core", "/acl", entries(names));
    }

    private String order() {
        return Pattern.compile("'name':'([^']*)'")
                .matcher(lab.get("core", "/acl"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                STEPS,
                STEPS + ", order: '{position()}'",
                STEPS + ", order: 5",
                "for-each: step/name, path: '/acl[name={.}]'",
                "for-each: step, let: {n: '{name}'}, path: '/acl[name={$n}]'",
                "for-each: {s: step, n: $instance/vlan}, path: '/acl[name={$s/name}]'",
                "for-each: step, path: /, value: {acl: [{name: '{name}'}]}"
            })
    void aLoopKeepsTheOrderOfItsList(String rule) {
        lab.commit(rule(rule), steps("a", "z m a"));
        assertThat(order()).isEqualTo("z m a");

        var moved = lab.commit(steps("a", "m b z a"));
        assertThat(order()).isEqualTo("m b z a");
        lab.undo(ALICE, moved);
        lab.commit(put("acme", "/net[name=a]/step[name=c]", "{}"));
        lab.commit(delete("acme", "/net[name=a]/step[name=z]"));
        assertThat(order()).isEqualTo("m a c");
    }

    @Test
    void theEntriesOfOnePassStayTogetherBetweenTheFixedOnes() {
        lab.commit(
                rule("for-each: step, path: /acl, value: [{name: y}, {name: '{name}2'}, {name: '{name}1'}, {name: b}]"),
                steps("a", "z a"));

        assertThat(order()).isEqualTo("y z2 z1 a2 a1 b");
    }

    @Test
    void soDoTheValuesOfALeafList() {
        lab.commit(
                rule("for-each: device, path: '/acl[name=x]/peer', value: ['{.}']"),
                acl("x"),
                net("a", "{'vlan':1,'device':['z','m','a']}"));

        assertThat(lab.get("core", "/acl[name=x]/peer")).isEqualTo("['z','m','a']");
    }

    @Test
    void positionCountsInTheUsersOrderOrByKey() {
        lab.commit(
                rule("for-each: host, path: '/port[name={name}-{position()}-of-{last()}]'"),
                net("a", "{'vlan':1,'host':" + entries("z m") + "}"));
        lab.commit(put("acme", "/net[name=a]/host[name=a]", "{}"));

        assertThat(lab.get("core", "/port"))
                .contains("a-1-of-3", "m-2-of-3", "z-3-of-3")
                .doesNotContain("of-2");
    }

    @Test
    void instancesShareEntriesUnlessTheirOrdersContradict() {
        lab.commit(rule(STEPS), steps("a", "z m"), steps("b", "y m a"));

        assertThat(order()).isEqualTo("y z m a");
        assertThat(lab.refusal(steps("c", "a z"))).contains("wants another");
    }

    @Test
    void entriesStandBeforeANamedOne() {
        lab.commit(rule(STEPS + ", before: deny"));
        assertThat(lab.refusal(steps("a", "z a"))).contains("needs /acl[name=deny]");

        lab.commit(acl("first deny"), steps("a", "z a"));
        lab.commit(steps("a", "z a m"));
        assertThat(order()).isEqualTo("first z a m deny");
        assertThat(lab.refusal(delete("core", "/acl[name=deny]"))).contains("needs /acl[name=deny]");
        assertThat(lab.refusal(acl("deny first z a m"))).contains("decides the order");

        lab.commit(acl("z a m first deny"));
        lab.commit(rule(STEPS + ", after: {name: first}"));
        assertThat(order()).isEqualTo("first z a m deny");
        lab.commit(steps("a", "z a m b"));
        assertThat(order()).isEqualTo("first z a m b deny");
    }

    @Test
    void aPersonsEntryOnTheWrongSideIsAConflict() {
        lab.commit(rule(STEPS + ", before: deny"), acl("deny z"));

        assertThat(lab.refusal(steps("a", "z"))).contains("before /acl[name=deny]", "puts it elsewhere");
    }

    @Test
    void theLastEntryReturnsBeforeOneThatWasAddedMeanwhile() {
        lab.commit(rule(STEPS), acl("x"), steps("a", "z a"));
        lab.commit(SUSPEND);
        lab.commit(put("core", "/acl[name=deny]", "{}"));
        lab.restart();
        lab.commit(ALICE, RESUME);

        assertThat(order()).isEqualTo("x z a deny");
    }

    @Test
    void aPositionThatCannotBeToldIsAskedFor() {
        lab.commit(rule(STEPS), acl("x"), steps("a", "z"));
        lab.commit(SUSPEND);
        lab.commit(acl("deny x"));
        assertThat(lab.refusal(RESUME)).contains("cannot tell whether /acl[name=z]", "/acl[name=deny]");

        lab.commit(put("acme", "/net[name=a]/service/mode", "'detached'"));
        lab.commit(RESUME);
        assertThat(order()).isEqualTo("deny x z");
    }

    /** A server without the feature stores what the earlier release did. */
    private void storeSortedByName() {
        lab.commit(rule(STEPS), steps("a", "z m a"));
        lab.commitWithoutServices(acl("a m z"));
        assertThat(lab.claims("core").outdated()).hasSize(3);
    }

    @Test
    void aStoredOrderChangesOnlyWithARedeploy() {
        storeSortedByName();
        lab.commit(steps("b", "b"));
        lab.commit(put("core", "/acl[name=m]/peer", "['p']"));
        lab.commit(delete("acme", "/net[name=b]"));
        assertThat(order()).isEqualTo("a m z");
        assertThat(lab.claims("core").outdated()).hasSize(3);

        lab.commit(rule(STEPS));
        assertThat(order()).isEqualTo("z m a");
        assertThat(lab.claims("core").outdated()).isEmpty();
    }

    @Test
    void aRedeployOfTheOrderCanBeUndone() {
        storeSortedByName();
        lab.undo(Lab.ADMIN, lab.commit(rule(STEPS)));

        assertThat(order()).isEqualTo("a m z");
        assertThat(lab.claims("core").outdated()).hasSize(3);
    }

    @Test
    void orWithAChangeOfThatListInTheInstance() {
        storeSortedByName();
        lab.commit(steps("a", "z m a b"));

        assertThat(order()).isEqualTo("z m a b");
        assertThat(lab.claims("core").outdated()).isEmpty();
    }
}
