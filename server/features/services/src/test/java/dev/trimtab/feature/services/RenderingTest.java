package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ADMIN;
import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.GREG;
import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.TEMPLATE;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static dev.trimtab.feature.services.Lab.target;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RenderingTest {
    private static final Operation A = net("a", "{'vlan':10}");
    private static final String CAMPUS = """
            model: nets
            version: 1.0.0
            instances: /campus
            targets:
              own: {model: nets, version: 1.0.0}
            rules:
              - {name: net, target: own, path: "/net[name={name}]", value: {vlan: 7, number: 150}}
            """;

    private final Lab lab = new Lab();

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    private void rules(String... rules) {
        lab.commit(service("net", HEAD + "  - " + String.join("\n  - ", rules)));
    }

    @Test
    void followsWhatItReadsAndTheTargetsThatMatch() {
        lab.commit(A, put("sw1", "/port[name=p]", "{}"));
        lab.commit(put("sw1", "/port[name=p]/trunk", "true"));
        assertThat(lab.get("sw1", "/port[name=p]/tagged")).isEqualTo("[10]");

        lab.commit(
                target("sw2", "box", "enterprise", "acme", "role", "switch"),
                put("sw2", "/port[name=q]/trunk", "true"));
        assertThat(lab.get("sw2", "/port[name=q]/tagged")).isEqualTo("[10]");

        lab.commit(target("sw2", "box", "enterprise", "globex", "role", "switch"));
        assertThat(lab.get("sw2", "/port[name=q]")).isEqualTo("{'name':'q','trunk':true}");
    }

    @Test
    void aDryRunOfATemplateShowsAllInstances() {
        lab.commit(A, put("globex", "/net[name=b]", "{'vlan':20}"));
        var next = new Command(ADMIN, List.of(service("net", TEMPLATE.replace("kind: service", "kind: new"))));

        assertThat(Objects.requireNonNull(
                                lab.transactions.tryOut(next).targets().get(new TargetId("core")))
                        .edits())
                .extracting(edit -> edit.path().toString())
                .containsExactlyInAnyOrder("/vlan[id=10]/kind", "/vlan[id=20]/kind");
        assertThat(lab.get("core", "/")).doesNotContain("new");
    }

    @Test
    void allocatesOnceAndOnlyFromThePool() {
        lab.commit(A, net("b", "{'vlan':20}"));
        lab.commit(delete("acme", "/net[name=a]"));
        lab.commit(net("b", "{'vlan':21}"));

        assertThat(lab.get("acme", "/net[name=b]/number")).isEqualTo("101");
        assertThat(lab.refusal(net("c", "{'vlan':1,'number':5}"))).contains("not from the pool");
    }

    @Test
    void allocationSkipsWhatATargetUses() {
        lab.commit(
                service(
                        "net",
                        TEMPLATE.replace(
                                "100..199", "100..199, skip: '{$core/lag[number + string-length(name) > 1]/number}'")),
                put("core", "/lag[name=a]/number", "100"));
        lab.commit(A);

        assertThat(lab.get("acme", "/net[name=a]/number")).isEqualTo("101");
    }

    @Test
    void aUsersTextIsNeverSyntax() {
        String text = "x]/../port[name={vlan}";
        lab.commit(net("a", "{'vlan':10,'host':[{'name':'" + text + "'}]}"));
        assertThat(lab.get("core", "/"))
                .isEqualTo("{'vlan':[{'id':10,'kind':'service','host':[{'name':'" + text + "'}]}]}");

        rules("{name: r, for-each: device, target: core, path: '/port[name={.}]'}");
        assertThat(lab.refusal(net("a", "{'vlan':10,'device':['*']}"))).contains("cannot be a key");
    }

    @Test
    void reachesNoTargetOfAnotherEnterprise() {
        rules("{name: r, for-each: device, target: core, target-name: '{.}', path: '/port[name={../name}]'}");
        lab.commit(ALICE, net("a", "{'vlan':1,'device':['sw1','core']}"));
        assertThat(lab.get("sw1", "/port[name=a]")).isNotEmpty();

        for (String name : List.of("sw1", "system", "No Name")) {
            assertThat(lab.refusal(GREG, put("globex", "/net[name=b]", "{'vlan':1,'device':['" + name + "']}")))
                    .contains("enterprise globex may use none");
        }
    }

    @Test
    void staysWithinItsRoleWhichOnlyAdministratorsChoose() {
        Operation narrow = put("system", "/system/services/service[name=net]/role", "'vlans'");
        lab.commit(
                put(
                        "system",
                        "/system/roles/role[name=vlans]",
                        "{'permission':[{'name':'p','action':['read','write'],'target':['core','system'],'allow':['/vlan','/system']}]}"));
        assertThat(lab.refusal(new Principal("wes", Set.of("vlans"), "test"), narrow))
                .contains("only administrators");
        lab.commit(narrow, A);

        assertThat(lab.refusal(net("a", "{'vlan':10,'filtered':true}"))).contains("role 'vlans'", "may not write /acl");
        assertThat(lab.refusal(put("sw1", "/port[name=p]/trunk", "true"))).contains("may not read /port");
    }

    @Test
    void namesTheCauseOfAnInstanceThatCannotBeRendered() {
        assertThat(lab.refusal(net("a", "{}"))).contains("mandatory");
        assertThat(lab.refusal(net("a", "{'vlan':1,'mtu':70000}")))
                .contains("rule 'vlan'", "line 12", "does not fit /vlan/mtu");

        rules("{name: r, target: core, path: '/port[name={name}]/trunk', value: true}");
        assertThat(lab.refusal(A)).contains("needs /port[name=a] of target core");
        rules("{name: r, target: core, path: '/vlan[id={vlan}]'}");
        assertThat(lab.refusal(A)).contains("mandatory", "is made by service instance /net[name=a]");
        rules("{name: r, target: core, path: /uplink/gateway, value: g}");
        assertThat(lab.refusal(A)).contains("'when' would be false");
    }

    @Test
    void aMustHoldsForTheInstanceAndForWhatItReads() {
        rules(
                "{name: r, target: core, must: '$core/port[name = current()/name]', error-message: 'no port {name}', path: /uplink/fixed, value: x}");
        assertThat(lab.refusal(ALICE, A)).contains("no port a");

        lab.commit(A, put("core", "/port[name=a]", "{}"));
        assertThat(lab.refusal(delete("core", "/port"))).contains("/net[name=a]", "no port a");
    }

    @Test
    void aSecretFlowsIntoASecretAndARuleMayAskWhetherItIsSet() {
        rules("{name: r, when: password, target: core, path: /uplink, value: {fixed: x, password: '{password}'}}");
        lab.commit(A);
        assertThat(lab.get("core", "/uplink")).isEmpty();

        lab.commit(net("a", "{'vlan':10,'password':'s3cret'}"));
        assertThat(lab.get("core", "/uplink/password")).isEqualTo("'s3cret'");
        assertThat(lab.refusal(net("b", "{'vlan':10,'password':'other'}")))
                .contains("conflict")
                .doesNotContain("s3cret");
    }

    @Test
    void aValueWithTheFormOfASecretFlowsOnlyWhereItStaysOne() {
        String instance = "{'vlan':10,'step':[{'name':'a','action':'ftp://ann:s3cret@files'}]}";
        rules(
                "{name: r, target: core, path: /uplink/fixed, value: '{substring(step[name = $instance/name]/action, 11)}'}");
        assertThat(lab.refusal(net("a", instance)))
                .contains("reads a secret, which every reader would see in /uplink/fixed")
                .doesNotContain("s3cret");

        rules("{name: r, target: core, path: /uplink/fixed, value: '{step[name = $instance/name]/action}'}");
        lab.commit(net("a", instance));
        assertThat(lab.get("core", "/uplink/fixed")).contains("s3cret");
    }

    @Test
    void casesOfAChoiceConflict() {
        rules(
                "{name: d, when: vlan = 10, target: core, path: /uplink/dhcp, value: [null]}",
                "{name: f, when: vlan = 20, target: core, path: /uplink/fixed, value: x}");
        assertThat(lab.refusal(A, put("core", "/uplink/fixed", "'mine'"))).contains("a person has /uplink/fixed");
        lab.commit(A);
        assertThat(lab.refusal(net("b", "{'vlan':20}"))).contains("/net[name=a]", "/net[name=b]", "another case");

        lab.commit(net("a", "{'vlan':20}"));
        assertThat(lab.get("core", "/uplink")).isEqualTo("{'fixed':'x'}");
    }

    @Test
    void sortsNestedOrderedListsAndLeavesPeoplesEntriesInPlace() {
        rules("{name: r, target: core, path: '/acl[name={name}]', order: '{vlan}', value: {peer: '{device}'}}");
        lab.commit(put("core", "/acl[name=z]", "{}"), A);
        lab.commit(net("b", "{'vlan':9,'device':['y','x']}"));

        assertThat(lab.get("core", "/acl")).isEqualTo("[{'name':'z'},{'name':'b','peer':['y','x']},{'name':'a'}]");
        assertThat(lab.refusal(put("core", "/acl[name=b]/peer", "['x','y']"))).contains("decides the order");
    }

    @Test
    void aNegativeOrderGoesBeforePeoplesEntries() {
        rules("{name: r, target: core, path: '/acl[name={name}]', order: '{vlan - 20}'}");
        lab.commit(put("core", "/acl[name=deny]", "{}"), A);
        lab.commit(net("b", "{'vlan':11}"), net("c", "{'vlan':20}"));

        assertThat(lab.get("core", "/acl")).isEqualTo("[{'name':'a'},{'name':'b'},{'name':'deny'},{'name':'c'}]");
    }

    @Test
    void servicesStackButNotInACircle() {
        lab.commit(service("campus", CAMPUS), put("acme", "/campus[name=c]", "{}"));
        assertThat(lab.get("core", "/vlan[id=7]")).isNotEmpty();
        lab.commit(delete("acme", "/campus"));
        assertThat(lab.get("core", "/") + lab.get("acme", "/")).isEqualTo("{}{}");

        String back = CAMPUS.replace("/net[", "/campus[")
                .replace(": /campus", ": /net")
                .replace("vlan: 7, number: 150", "");
        assertThat(lab.refusal(service("back", back))).contains("in a circle", "service campus", "service back");
    }

    @Test
    void lowerInstanceThatCannotBeRenderedNamesTheCauseAbove() {
        Operation campus = put("acme", "/campus[name=c]", "{}");
        rules("{name: r, target: core, path: '/port[name={number}]'}\nallocate: [{leaf: number}]");
        assertThat(lab.refusal(service("campus", CAMPUS.replace(", number: 150", "")), campus))
                .contains("must set the leaves that are otherwise allocated");

        lab.commit(service("campus", CAMPUS), campus);
        lab.commit(put("acme", "/net[name=c]/mtu", "1400"));
        assertThat(lab.refusal(delete("acme", "/campus"))).contains("values that a person or a loop has set");
    }

    @Test
    void refusesOutputAboveTheLimit() {
        rules("{name: r, for-each: {a: device, b: ../device}, target: core, path: '/port[name={$a}-{$b}]'}");
        List<String> devices =
                IntStream.range(0, 320).mapToObj(i -> "'" + i + "'").toList();

        assertThat(lab.refusal(net("a", "{'vlan':1,'device':" + devices + "}"))).contains("more than 100000");
    }

    @Test
    void instancesKeepTheirServiceAndTheirTarget() {
        lab.commit(A);
        Operation removal = delete("system", "/system/services");
        assertThat(lab.refusal(removal)).contains("delete the instances first");
        assertThat(lab.refusal(delete("system", "/system/targets/target[name=acme]")))
                .contains("delete the instances first");

        CommitResult both = lab.commit(removal, delete("acme", "/net"));
        assertThat(lab.get("core", "/")).isEqualTo("{}");
        lab.undo(ADMIN, both);
        assertThat(lab.claims("core").isRenderedOnly(NodeKey.of(Path.parse("/vlan[id=10]"))))
                .isTrue();
    }
}
