package dev.trimtab.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an earlier release accepted blocks no other change. */
class ProvisioningNewWritesTest {

    private static final Map<Path, String> STORED = Map.of(
            at("a", "parent"),
            "\"e0\"",
            at("a", "vlan"),
            "\"V\"",
            at("b", "parent"),
            "\"e0\"",
            at("b", "vlan"),
            "\"V\"",
            at("b", "public-address/ip"),
            "\"192.0.2.1\"",
            at("b", "public-address/gateway"),
            "\"192.0.2.1\"");

    @Test
    void aReplacementMayRepeatWhatIsStored() {
        assertThat(violations(
                        STORED.entrySet().stream()
                                .map(one -> new ChangedNode(one.getKey(), one.getValue(), one.getValue()))
                                .toList(),
                        false))
                .isEmpty();
    }

    @Test
    void onlyTheNewInterfaceIsJudged() {
        assertThat(violations(third("W"), false)).isEmpty();
        assertThat(violations(third("V"), false)).extracting(Violation::path).containsExactly(at("c", "vlan"));
        assertThat(violations(third("V"), true))
                .as("an undo brings back what was there")
                .isEmpty();
    }

    private static List<ChangedNode> third(String vlan) {
        return List.of(
                new ChangedNode(at("c", "parent"), null, "\"e0\""),
                new ChangedNode(at("c", "vlan"), null, "\"" + vlan + "\""));
    }

    private static List<Violation> violations(List<ChangedNode> changed, boolean isUndo) {
        return new ProvisioningPlugin().validate(new TargetId("sites"), new ProposedChange(changed, STORED, isUndo));
    }

    private static Path at(String name, String leaf) {
        return Path.parse("/site[name=s]/device[name=d]/interface[name=" + name + "]/" + leaf);
    }
}
