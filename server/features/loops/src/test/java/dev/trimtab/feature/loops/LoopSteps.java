package dev.trimtab.feature.loops;

import dev.trimtab.api.sequence.Step;
import dev.trimtab.api.sequence.Steps;
import dev.trimtab.api.sequence.Verbs;
import dev.trimtab.api.sequence.World;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import java.util.List;
import java.util.Set;

/** A loop that tunes a leaf. */
public final class LoopSteps implements Steps {
    private static final Principal LOOP = new Principal("tuner", Set.of("operator"), "service-token");

    @Override
    public void addTo(World world, Verbs verbs) {
        verbs.verb("tune", step -> {
                    String leaves = step.word(2).replaceAll("\\[[^]]*]", "");
                    world.perform(new Step(
                            "set system /system/loops/loop[name=tuner] {target: [%s], hold: 0, rule: [{name: leaf, path: %s}]}"
                                    .formatted(step.word(1), leaves)));
                    world.platform()
                            .kernel()
                            .transactions()
                            .commit(new Command(
                                    LOOP, List.of(new Operation.Replace(step.target(), step.path(), step.value()))));
                })
                .draw("tune $tuning");
    }
}
