package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.model.TargetId;

/** Applies a configuration as the server does for somebody who has allowed to take objects over. */
final class TakeOvers {
    private TakeOvers() {}

    static void apply(ObjectsBackend backend, TargetId target, Configuration configuration, ChangeInfo change)
            throws BackendException {
        backend.apply(
                target,
                configuration,
                change.takingOver(backend.effectAnalyzer()
                        .orElseThrow()
                        .effects(target, configuration, configuration, false, EffectAnalyzer.Scope.CORRECTION)));
    }
}
