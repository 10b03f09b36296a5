package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static dev.trimtab.feature.services.Lab.service;
import static dev.trimtab.feature.services.Lab.target;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Targets of several versions and models. Version 2 of the box is like 1, and from 3 on it calls the MTU {@code frame}. */
class FleetTest {
    private static final String FLEET = """
        model: nets
        version: 1.0.0
        instances: /net
        targets:
          all: {models: {box: [1.0.0, 3.0.0], crate: 1.0.0}, labels: {role: switch}}
        rules:
          - {name: vlan, target: all, path: "/vlan[id={vlan}]", value: {kind: service}}
          - {name: mtu, target: all, model: box, version: 1.0.0, path: "/vlan[id={vlan}]/mtu", value: "{mtu}"}
          - {name: frame, target: all, version: 3.0.0, path: "/vlan[id={vlan}]/frame", value: "{mtu}"}
          - {name: size, target: all, model: crate, path: "/vlan[id={vlan}]/size", value: "{mtu}"}
        """;

    @AutoClose
    private final Lab lab = new Lab();

    @AfterEach
    void theClaimsAreThoseOfAFullRendering() {
        lab.assertAsRenderedInFull();
    }

    private static Operation version(String target, String version) {
        return put("system", "/system/targets/target[name=" + target + "]/version", "'" + version + "'");
    }

    private static Operation aSwitch(String name, String model) {
        return target(name, model, "enterprise", "acme", "role", "switch");
    }

    @Test
    void oneDeviceIsUpgradedAlone() {
        lab.commit(
                aSwitch("sw2", "box"),
                put("sw1", "/port[name=a]", "{'trunk':true}"),
                put("sw2", "/port[name=a]", "{'trunk':true}"));
        lab.commit(net("a", "{'vlan':7,'mtu':1400}"));
        CommitResult upgrade = lab.commit(version("sw2", "2.0.0"));
        assertThat(upgrade.targets()).containsOnlyKeys(TargetId.SYSTEM, new TargetId("sw2"));
        lab.restart();
        lab.commit(net("a", "{'vlan':8}"), put("sw2", "/port[name=b]", "{'trunk':true}"));
        assertThat(lab.get("sw1", "/port[name=a]/tagged")).isEqualTo("[8]");
        assertThat(lab.get("sw2", "/port[name=a]/tagged")).isEqualTo("[8]");
        assertThat(lab.get("sw2", "/port[name=b]/tagged")).isEqualTo("[8]");
        lab.commit(delete("acme", "/net[name=a]"));
        assertThat(lab.get("sw2", "/")).doesNotContain("tagged");
    }

    @Test
    void aMigrationThatBreaksARuleIsRefusedWithTheLine() {
        lab.commit(net("a", "{'vlan':7,'mtu':1400}"));
        assertThat(lab.refusal(version("core", "3.0.0")))
                .contains("rule 'vlan'", "line 12: /vlan has no node 'mtu' in box", "3.0.0");
        lab.commit(version("sw1", "3.0.0")); // no rule for it has the leaf
    }

    @Test
    void aRuleThatDoesNotFitRefusesOnlyTheInstancesThatNeedIt() {
        lab.commit(version("core", "3.0.0"));
        assertThat(lab.refusal(net("a", "{'vlan':7}"))).contains("line 12: /vlan has no node 'mtu'");
    }

    @Test
    void eachModelAndVersionHasItsOwnRules() {
        lab.commit(service("net", FLEET), aSwitch("sw2", "box"), aSwitch("sw3", "crate"));
        lab.commit(net("a", "{'vlan':7,'mtu':1400}"));
        lab.commit(version("sw1", "2.0.0"));
        CommitResult upgrade = lab.commit(version("sw2", "4.0.0"));
        assertThat(lab.get("sw1", "/vlan[id=7]/mtu")).isEqualTo("1400");
        assertThat(lab.get("sw2", "/vlan[id=7]/frame")).isEqualTo("1400");
        assertThat(lab.get("sw3", "/vlan[id=7]/size")).isEqualTo("1400");
        lab.undo(Lab.ADMIN, upgrade);
        assertThat(lab.get("sw2", "/vlan[id=7]/mtu")).isEqualTo("1400");
        lab.commit(delete("acme", "/net[name=a]"));
        assertThat(lab.get("sw2", "/vlan")).isEmpty();
    }

    @Test
    void aRuleMustFitAllThatItsTargetNames() {
        assertThat(lab.refusal(service("net", FLEET.replace("model: box, version: 1.0.0,", "model: box,"))))
                .contains("line 8: /vlan has no node 'mtu' in box");
        assertThat(lab.refusal(service("net", FLEET.replace("version: 3.0.0,", "version: 2.0.0,"))))
                .contains("line 9: the rule's 'model' and 'version' must be among");
        assertThat(lab.refusal(service("net", FLEET.replace("{models:", "{model: box, models:"))))
                .contains("line 5: a target has 'model' and 'version', or else 'models'");
    }

    @Test
    void rulesAndPoolsReadTargetsOfAnyVersion() {
        lab.commit(aSwitch("sw2", "box"), version("sw1", "2.0.0"), service("net", """
            model: nets
            version: 1.0.0
            instances: /net
            allocate: [{leaf: number, pool: 1..9, skip: "{$edge/lag/number}"}]
            targets:
              core: {model: box, version: 1.0.0, name: core}
              edge: {model: box, version: 1.0.0, name: "{device}"}
            rules:
              - {name: r, target: core, path: "/vlan[id={vlan}]", value: {kind: "{$edge/uplink/fixed}", mtu: "{number}"}}
            """));
        lab.commit(
                put("sw1", "/", "{'uplink':{'fixed':'x'},'lag':[{'name':'l','number':1}]}"),
                put("sw2", "/uplink/fixed", "'x'"));
        lab.commit(net("a", "{'vlan':7,'device':['sw1']}"));
        for (String device : new String[] {"sw2", "sw1"}) {
            lab.commit(put("acme", "/net[name=a]/device", "['" + device + "']"));
            assertThat(lab.get("core", "/vlan[id=7]")).contains("'kind':'x'", "'mtu':2");
        }
        lab.commit(put("sw1", "/uplink/fixed", "'y'"));
        assertThat(lab.get("core", "/vlan[id=7]/kind")).isEqualTo("'y'");
    }

    @Test
    void aRenamedLeafOfTheServiceKeepsItsValues() {
        lab.commit(net("a", "{'vlan':7,'mtu':1400}"));
        assertThat(lab.refusal(renaming("/net/nothing"))).contains("nothing");
        assertThat(lab.refusal(renaming("/net[name"))).contains("is wrong");
        lab.commit(renaming("/net/size"));
        assertThat(lab.get("acme", "/net[name=a]/size")).isEqualTo("1400");
        assertThat(lab.get("core", "/vlan[id=7]/mtu")).isEqualTo("1400");
    }

    private static Operation[] renaming(String to) {
        ObjectNode model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "nets.yang")
                .put("implemented", true)
                .put("text", Lab.NETS.replace("leaf mtu", "leaf size"));
        model.putArray("move")
                .addObject()
                .put("from-version", "1.0.0")
                .put("from", "/net/mtu")
                .put("to", to);
        return new Operation[] {
            new Operation.Replace(
                    TargetId.SYSTEM,
                    Path.parse("/system/models/model[name=nets][version=2.0.0]"),
                    new Value.Json(model.toString().getBytes(StandardCharsets.UTF_8), false)),
            service("net", Lab.TEMPLATE.replaceFirst("1.0.0", "2.0.0").replace("{mtu}", "{size}")),
            version("acme", "2.0.0"),
            version("globex", "2.0.0")
        };
    }
}
