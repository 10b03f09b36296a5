package dev.trimtab.southbound.driver;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.SentRevisions;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives a backend that asks for it each transaction in a Set of its own, with its author and comment. A refused transaction goes with the
 * next one, and so do those whose configurations the {@link Backlog} does not have. Not thread-safe.
 */
final class TransactionSequence {
    private final Backend backend;
    private final Backlog backlog;
    private final SentRevisions revisions;
    private final ChangeLog log;
    private Revision least = new Revision(0);

    TransactionSequence(BackendContext context, Backend backend, Backlog backlog) {
        this.backend = backend;
        this.backlog = backlog;
        this.revisions = context.sent();
        this.log = context.log();
    }

    /**
     * The next configuration to send on the way to {@code intended}. Never older than one that the backend may have.
     *
     * @param cut gives the revision, if any, after which the other backends get a new Set
     */
    TargetSnapshot next(TargetSnapshot intended, Supplier<Optional<Revision>> cut) {
        if (backend.features().wantsEachTransaction()) {
            backlog.keepSnapshots(true);
        } else {
            raise(cut.get().orElse(intended.revision()));
        }
        revisions.snapshots().forEach(sent -> raise(sent.revision()));
        revisions.confirmed().ifPresent(confirmed -> raise(confirmed.revision().next()));
        return backlog.first(least)
                .filter(next -> next.revision().compareTo(intended.revision()) < 0
                        && next.model().equals(intended.model()))
                .orElse(intended);
    }

    /** A later transaction may fix what was refused, or undo what was not confirmed, so it does not wait. */
    void mergeWithNext(TargetSnapshot sent) {
        raise(sent.revision().next());
        if (backlog.first(least).isPresent()) {
            backlog.signal();
        }
    }

    /** The change with its transaction. What a backend gets when it is added, or once more, is nobody's transaction. */
    BackendChange attributed(BackendChange change, TargetSnapshot sent) {
        Revision revision = sent.revision();
        boolean isNew = revisions
                .confirmed()
                .map(confirmed -> confirmed.revision().compareTo(revision) < 0)
                .orElseGet(() -> backlog.first(revision)
                        .filter(step -> step.revision().equals(revision))
                        .isPresent());
        return !isNew || !backend.features().wantsEachTransaction()
                ? change
                : log.transaction(sent.transaction())
                        .map(made -> change.with(new BackendChange.Origin(
                                sent.transaction(),
                                made.principal(),
                                made.commentFor(
                                        target -> target.equals(sent.target()) || target.equals(TargetId.SYSTEM)),
                                made.time())))
                        .orElse(change);
    }

    private void raise(Revision revision) {
        least = revision.compareTo(least) > 0 ? revision : least;
    }
}
