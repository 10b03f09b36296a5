package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.HEAD;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rule owns a whole list, or a leaf-list. */
class OwnedListsTest {
    private static final String TEMPLATE = HEAD + """
              - {name: acl, for-each: device, target: core, path: '/acl[name={.}]', owns-list: true}
              - {name: tags, when: mtu, target: core, path: '/port[name=p]/tagged', value: ['{vlan}'], owns-list: true}
              - {name: lags, when: "filtered = 'true'", target: core, path: /lag, owns-list: true}
            """;
    private static final String ACL = "[{'name':'x','peer':['p']},{'name':'a'},{'name':'z'}]";
    private static final Operation A = net("a", "{'vlan':10,'mtu':1,'filtered':true,'device':['z','m','a']}");

    private final Lab lab = new Lab();

    @BeforeEach
    void configure() {
        lab.commit(
                service("net", TEMPLATE),
                put("core", "/acl", ACL),
                put("core", "/port[name=p]/tagged", "[7]"),
                put("core", "/lag[name=l]/number", "1"));
    }

    @AfterEach
    void claimsAreThoseOfAFullRendering() {
        try (lab) {
            lab.assertAsRenderedInFull();
        }
    }

    private String lists() {
        return lab.get("core", "/acl") + lab.get("core", "/port[name=p]/tagged") + lab.get("core", "/lag");
    }

    @Test
    void whatPeopleHadGoesAndReturnsInItsOrder() {
        String before = lists();
        lab.commit(ALICE, A);
        assertThat(lists()).isEqualTo("[{'name':'z'},{'name':'m'},{'name':'a'}][10]");

        lab.commit(ALICE, put("acme", "/net[name=a]/device", "['m']"));
        assertThat(lab.get("core", "/acl")).isEqualTo("[{'name':'m'}]");
        lab.restart();
        var deletion = lab.commit(ALICE, delete("acme", "/net[name=a]"));
        assertThat(lists()).isEqualTo(before);

        lab.undo(ALICE, deletion);
        assertThat(lists()).isEqualTo("[{'name':'m'}][10]");
        lab.commit(put("acme", "/net[name=a]/service/mode", "'suspended'"));
        assertThat(lists()).isEqualTo(before);
    }

    @Test
    void nobodyElseAddsAnEntry() {
        lab.commit(A);

        assertThat(lab.refusal(put("core", "/lag[name=k]", "{}")))
                .contains("owns the whole list", "a person wants lag[name=k]");
        assertThat(lab.refusal(put("core", "/port[name=p]/tagged", "[10, 11]"))).contains("owns the whole list");
        assertThat(lab.refusal(net("b", "{'vlan':11,'mtu':1}")))
                .contains("owns the whole list", "/net[name=b]", "/net[name=a]");
        lab.commit(net("b", "{'vlan':10,'mtu':1}"));
        lab.commit(delete("acme", "/net[name=a]"));
        assertThat(lab.get("core", "/port[name=p]/tagged")).isEqualTo("[10]");
    }

    @Test
    void theRoleMustAllowTheWholeList() {
        lab.commit(put(
                "system",
                "/system/roles/role[name=some]",
                "{'permission':[{'name':'p','action':['read','write'],'target':['core'],'allow':['/lag[name=l]']}]}"));
        lab.commit(put("system", "/system/services/service[name=net]/role", "'some'"));

        assertThat(lab.refusal(net("a", "{'vlan':10,'filtered':true}")))
                .contains("role 'some'", "may not delete all of /lag");
    }

    @Test
    void aListWithSecretsCannotBeOwned() {
        String template = HEAD.replace("box, version: 1.0.0, name: core", "nets, version: 1.0.0, name: globex")
                + "  - {name: r, target: core, path: /net, owns-list: true}";

        assertThat(lab.refusal(service("bad", template))).contains("cannot be read back");
    }

    @Test
    void aDryRunNamesWhatStaysOnlyToThoseWhoMayReadIt() {
        var core = new TargetId("core");

        assertThat(Objects.requireNonNull(dryRun(Lab.ADMIN).targets().get(core)).ownedLists())
                .containsEntry(Path.parse("/port[name=p]/tagged"), Set.of("/tagged[.=10]"));
        assertThat(dryRun(ALICE).targets()).doesNotContainKey(core);
        assertThat(lab.get("core", "/acl")).isEqualTo(ACL);
    }

    private CommitResult dryRun(Principal principal) {
        return lab.transactions.commit(new Command(principal, List.of(A), "", "", Map.of(), true));
    }
}
