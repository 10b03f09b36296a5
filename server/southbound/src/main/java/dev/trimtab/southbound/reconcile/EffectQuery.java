package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.SystemEffect;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks one adapter what it destroys to go from one configuration to another. Both are sent as differences to one that the adapter
 * remembers, so the question costs what the change does, and has the same answer however far the adapter is. Thread-safe.
 */
public record EffectQuery(Backend backend, SentRevisions held) {
    /** The name by which an adapter remembers a configuration. A restore can repeat a revision, but not its time. */
    static String name(TargetSnapshot configuration) {
        return configuration.revision() + "@" + configuration.time();
    }

    /** The effects of one change; {@code after} is null for no configuration at all. */
    public List<SystemEffect> of(TargetSnapshot before, @Nullable TargetSnapshot after, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        BackendChange change = after == null
                ? new BackendChange(0, List.of(Path.ROOT), List.of(), List.of())
                : difference(before, after);
        if (change.isEmpty()) {
            return List.of();
        }
        TargetSnapshot base = held.confirmed()
                .filter(confirmed -> confirmed.model().equals(before.model()))
                .orElse(null);
        Optional<List<SystemEffect>> effects =
                base == null ? Optional.empty() : backend.effects(name(base), difference(base, before), change, isUndo);
        return effects.isPresent()
                ? effects.get()
                : backend.effects("", Difference.whole(0, before), change, isUndo)
                        .orElseThrow(() -> new BackendUnavailableException("the adapter does not name its effects"));
    }

    private static BackendChange difference(TargetSnapshot from, TargetSnapshot to) {
        return Difference.between(0, List.of(from), to, Difference.paths(from, to));
    }
}
