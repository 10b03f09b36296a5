package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static dev.trimtab.feature.services.Lab.target;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.Operation;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Likely mistakes get a warning, and refusals say what to change. */
class WarningsTest {
    private final Lab lab = new Lab();

    @AfterEach
    void close() {
        lab.close();
    }

    private List<String> warnings(Operation... operations) {
        return lab.commit(operations).notices().warnings();
    }

    private static Operation withRule(String rule) {
        return service("net", HEAD + "  - {name: r, " + rule + "}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value: x, when: filtered",
                "value: x, when: not(filtered)",
                "value: x, when: mtu and filtered",
                "value: x, when: '/net[filtered]'",
                "value: '{if(filtered, 1, 2)}'"
            })
    void aBooleanLeafAloneAsACondition(String rest) {
        assertThat(warnings(withRule("target: core, path: /uplink/fixed, " + rest)))
                .singleElement()
                .asString()
                .contains("line 8", "filtered = 'true'");
    }

    @Test
    void aBooleanLeafThatIsComparedOrAskedForGetsNone() {
        assertThat(
                        warnings(
                                withRule(
                                        "target: core, path: /uplink/fixed, value: '{filtered}', when: \"boolean(filtered) and filtered = 'true'\"")))
                .isEmpty();
    }

    @Test
    void aRoleOrASharedTargetThatDoesNotExist() {
        String definition = "/system/services/service[name=net]";

        assertThat(warnings(put("system", definition + "/shared-target", "['core','nosuch']")))
                .containsExactly("service net: there is no target nosuch to share");
        assertThat(warnings(put("system", definition + "/role", "'opertor'")))
                .anyMatch(warning -> warning.contains("the role 'opertor' does not exist"));
    }

    @Test
    void aNewTargetWhoseListIsOwned() {
        lab.commit(withRule("target: switches, path: /lag, owns-list: true"), net("a", "{'vlan':7}"));

        assertThat(warnings(target("sw2", "box", "enterprise", "acme", "role", "switch")))
                .singleElement()
                .asString()
                .contains("owns /lag of target sw2", "not asked");
    }

    @Test
    void aLabelWithoutATargetIsNotRepeatedAtOtherChanges() {
        lab.commit(withRule("target: switches, path: /uplink/fixed, value: '{vlan}'"));
        assertThat(warnings(put("globex", "/net[name=b]", "{'vlan':8}"))).hasSize(1);

        assertThat(warnings(target("sw2", "box", "enterprise", "globex"))).isEmpty();
        assertThat(warnings(put("globex", "/net[name=b]/vlan", "9"))).hasSize(1);
    }

    @Test
    void aMissingParentNamesTheEntryThatNeedsIt() {
        lab.commit(withRule("for-each: host, target: core, path: '/port[name={name}]/trunk', value: true"));

        assertThat(lab.refusal(Lab.ALICE, net("a", "{'vlan':7,'host':[{'name':'eth9'}]}")))
                .contains("may not see", "host[name=eth9]");
    }

    @Test
    void aValueOutsideItsPoolNamesThePool() {
        assertThat(lab.refusal(net("a", "{'vlan':7,'number':5}"))).contains("the pool 100..199", "An administrator");
    }

    @Test
    void anEntryThatAnInstanceMakesTwice() {
        lab.commit(service("net", HEAD + """
                  - {name: steps, for-each: step, target: core, path: '/acl[name={name}]'}
                  - {name: last, target: core, path: '/acl[name=last]', order: 9}
                """));

        assertThat(lab.refusal(net("a", "{'vlan':7,'step':[{'name':'last'}]}"))).contains("makes this entry twice");
    }

    @Test
    void anAdoptionThatMovesEntries() {
        lab.commit(
                withRule("for-each: step, target: core, path: '/acl[name={name}]'"),
                put("core", "/acl", "[{'name':'b'},{'name':'deny'},{'name':'a'}]"));

        assertThat(warnings(net("a", "{'vlan':7,'step':[{'name':'a'},{'name':'b'}],'service':{'adopt':true}}")))
                .singleElement()
                .asString()
                .contains("changes the order of /acl");
    }
}
