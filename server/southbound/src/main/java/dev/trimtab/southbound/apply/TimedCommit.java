package dev.trimtab.southbound.apply;

import com.google.common.collect.Maps;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.records.BackendContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A commit that waits for its confirmation, and that a device has with a timer of its own. Passes the decision on. Until then the device
 * counts as holding the configurations both before and after it. Not thread-safe. Source: ADR 109.
 */
public final class TimedCommit {
    /** The device's timer runs longer than the server's, so that a confirmation at the last moment still arrives. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    static final String SENT =
            "as a confirmed commit: the device undoes it if the deadline passes or the connection is lost first";

    private static final String LOST =
            "the session ended before the device had answered a confirmation, so it may have undone the change";

    private final BackendContext context;
    private final RollbackTimer timer;
    private final TargetSnapshot sent;
    private Instant deadline;

    public enum Outcome {
        WAITING,
        KEPT,
        UNDONE
    }

    public TimedCommit(BackendContext context, RollbackTimer timer, TargetSnapshot sent, Instant deadline) {
        this.context = context;
        this.timer = timer;
        this.sent = sent;
        this.deadline = deadline;
    }

    /** When a configuration is undone; empty if it is confirmed, or needs no confirmation. In the past if it is undone already. */
    public static Optional<Instant> deadline(BackendContext context, TargetSnapshot configuration) {
        RevisionMarks marks = context.marks();
        return marks.deadline(configuration.target(), configuration.revision())
                .or(() -> marks.isUnconfirmed(configuration.target(), configuration.revision())
                        ? Optional.of(Instant.EPOCH)
                        : Optional.empty());
    }

    /** Takes back "applied" for what the device had only for as long as a session lasted. */
    public static void noteLostSession(BackendContext context) throws InterruptedException {
        for (TargetSnapshot sent : context.sent().unconfirmed()) {
            if (context.results()
                    .noted(sent.transaction(), context.id())
                    .filter(TimedCommit::isProvisional)
                    .isPresent()) {
                var lost = new TargetResult(
                        context.id(),
                        sent.transaction(),
                        sent.revision(),
                        TargetResult.Status.NOT_VERIFIED,
                        context.clock().instant(),
                        LOST);
                context.results().add(List.of(lost.isolated()));
            }
        }
    }

    private static boolean isProvisional(TargetResult result) {
        return result.status().isConfirmation() && result.isIsolated();
    }

    /**
     * Forgets the commits that were undone while the device was away. If it still has all of one, it had the same before or has failed to roll
     * back. The two look alike, so what the commit added is reported as left behind, and not deleted.
     */
    public static void findRollbacks(BackendContext context, Backend backend, TargetSnapshot intended)
            throws BackendRefusedException, BackendUnavailableException {
        for (TargetSnapshot sent : context.sent().unconfirmed()) {
            if (sent.revision().compareTo(intended.revision()) < 0
                    && sent.model().equals(intended.model())
                    && context.marks().isUnconfirmed(sent.target(), sent.revision())) {
                List<Path> places = Difference.paths(sent, intended);
                if (!lacksPartOf(sent, places, backend)) {
                    List<Path> added = places.stream()
                            .filter(place -> Nodes.at(intended, place).isEmpty())
                            .toList();
                    context.report().leftBehind(Maps.toMap(added, _ -> LeftBehind.SHARED), List.of());
                }
                context.sent().rolledBack(sent.revision());
            }
        }
    }

    private static boolean lacksPartOf(TargetSnapshot sent, List<Path> places, Backend backend)
            throws BackendRefusedException, BackendUnavailableException {
        for (Path place : places) {
            Instance at = PathResolver.logged(sent.model(), place);
            var value = sent.read(at.id()).orElse(null);
            if (value == null) {
                continue;
            }
            PresentTree present = PresentTree.of(sent.model(), backend.read(place), sent.root());
            List<Edit> edits =
                    TreeEdits.edits(at, present.tree().readNode(at.id()).orElse(null), value);
            if (edits.stream().anyMatch(Edit.Put.class::isInstance)) {
                return true;
            }
        }
        return false;
    }

    void begin(BackendChange change) throws BackendRefusedException, BackendUnavailableException {
        timer.set(change, timeLeft());
    }

    public void cancel() {
        timer.cancel();
    }

    /** Confirms, cancels or extends the commit on the device, to match its state in the server. */
    public Outcome follow() throws BackendUnavailableException {
        Instant now = deadline(context, sent).orElse(null);
        if (now == null) {
            timer.confirm();
            return Outcome.KEPT;
        }
        if (!now.isAfter(context.clock().instant())) {
            if (timer.cancel()) {
                context.sent().rolledBack(sent.revision());
            }
            return Outcome.UNDONE;
        }
        if (!now.equals(deadline)) {
            deadline = now;
            timer.extend(timeLeft());
        }
        return Outcome.WAITING;
    }

    private Duration timeLeft() {
        return Duration.between(context.clock().instant(), deadline).plus(GRACE);
    }
}
