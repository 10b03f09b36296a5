package dev.trimtab.feature.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.EffectSource;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HiddenEffectsTest {
    @Test
    void effectOnAHiddenTargetIsToldAtTheInstancesTarget() {
        try (var lab = new Lab()) {
            lab.commit(Lab.net("a", "{'vlan':1}"));
            lab.transactions.extend(CommitPorts.of(new CoreLosesData()));
            var delete = new Command(Lab.ALICE, List.of(Lab.delete("acme", "/net[name=a]")));

            assertThat(List.of(
                            lab.transactions.tryOut(delete).effects(),
                            lab.transactions
                                    .previews()
                                    .effects(
                                            Lab.ALICE,
                                            lab.transactions.previews().preview(delete))))
                    .allSatisfy(effects -> assertThat(effects)
                            .singleElement()
                            .asString()
                            .contains("acme", "kind=unknown", "its owner has to accept")
                            .doesNotContain("core"));
            for (Command command : List.of(delete.asDryRun(), delete.allowing(Consent.of(DestructiveEffect.Kind.DELETE)))) {
                assertThatThrownBy(() -> lab.transactions.commit(command))
                        .hasMessageContaining("target[name=acme]/allow-hidden-effects' --add delete")
                        .hasMessageNotContaining("core");
            }

            lab.commit(TestServer.update(
                    TargetId.SYSTEM, "/system/targets/target[name=acme]/allow-hidden-effects", "[\"delete\"]"));

            assertThat(lab.transactions.commit(delete.asDryRun()).effects()).isEmpty();
            assertThat(lab.transactions.commit(delete).index()).isPositive();
        }
    }

    private static final class CoreLosesData implements EffectSource {
        @Override
        public boolean mayHaveEffects(TargetId target) {
            return target.value().equals("core");
        }

        @Override
        public List<DestructiveEffect> ofChange(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
            return ofRemoval(before, false, lineage.is(Lineage.Mark.TIMED));
        }

        @Override
        public List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUndo, boolean isUnconfirmed) {
            return List.of(new DestructiveEffect(
                    present.target(), "core", "core", DestructiveEffect.Kind.DELETE, Path.ROOT, "deletes the core"));
        }
    }
}
