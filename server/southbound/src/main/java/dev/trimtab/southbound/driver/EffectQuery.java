package dev.trimtab.southbound.driver;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.SystemEffect;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.records.SentRevisions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks one adapter for the effects of a change. The configurations before and after are sent as differences to one that the adapter
 * remembers. So the cost depends only on the change, and the answer does not depend on what the adapter has applied. Thread-safe.
 */
public record EffectQuery(Backend backend, SentRevisions revisions) {
    /** The name by which an adapter remembers a configuration. A restore can repeat a revision, but not its time. */
    static String name(TargetSnapshot configuration) {
        return configuration.revision() + "@" + configuration.time();
    }

    /** The effects of one change; {@code after} is null for no configuration at all. */
    public List<SystemEffect> of(TargetSnapshot before, @Nullable TargetSnapshot after, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return of(before, after, isUndo, Backend.Scope.CHANGE);
    }

    List<SystemEffect> of(TargetSnapshot before, @Nullable TargetSnapshot after, boolean isUndo, Backend.Scope scope)
            throws BackendRefusedException, BackendUnavailableException {
        BackendChange change = after == null
                ? new BackendChange(0, List.of(Path.ROOT), List.of(), List.of())
                : difference(before, after);
        return change.isEmpty() && scope == Backend.Scope.CHANGE
                ? List.of()
                : ask(before, (base, toBefore) -> backend.effects(base, toBefore, change, isUndo, scope));
    }

    public Backend.Forecast forecast(TargetSnapshot before, TargetSnapshot after, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        BackendChange change = difference(before, after);
        return change.isEmpty()
                ? Backend.Forecast.NONE
                : ask(before, (base, toBefore) -> backend.forecast(base, toBefore, change, isUndo));
    }

    private interface Question<T> {
        /** Empty if the adapter does not remember the base. */
        Optional<T> on(String base, BackendChange toBefore) throws BackendRefusedException, BackendUnavailableException;
    }

    private <T> T ask(TargetSnapshot before, Question<T> question)
            throws BackendRefusedException, BackendUnavailableException {
        TargetSnapshot base = revisions
                .confirmed()
                .filter(confirmed -> confirmed.model().equals(before.model()))
                .orElse(null);
        Optional<T> answer = base == null ? Optional.empty() : question.on(name(base), difference(base, before));
        return answer.isPresent()
                ? answer.get()
                : question.on("", Difference.whole(0, before))
                        .orElseThrow(() -> new BackendUnavailableException("the adapter does not name its effects"));
    }

    private static BackendChange difference(TargetSnapshot from, TargetSnapshot to) {
        return Difference.between(0, List.of(from), to, Difference.paths(from, to));
    }
}
