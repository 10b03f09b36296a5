package dev.trimtab.southbound.apply;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.PresentTree;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The commits that wait for their confirmation, and that a device has with a timer of its own. Source: ADR 109. */
public final class TimedCommits {
    /** The device's timer runs longer than the server's, so that a confirmation at the last moment still arrives. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    static final String SENT =
            "as a confirmed commit: the device undoes it if the deadline passes or the connection is lost first";

    private TimedCommits() {}

    /** When a configuration is undone; empty if it is confirmed, or needs no confirmation. In the past if it is undone already. */
    public static Optional<Instant> deadline(RevisionMarks marks, TargetSnapshot configuration) {
        return marks.deadline(configuration.target(), configuration.revision())
                .or(() -> marks.isUnconfirmed(configuration.target(), configuration.revision())
                        ? Optional.of(Instant.EPOCH)
                        : Optional.empty());
    }

    /** The time that the device's timer gets. */
    public static Duration timeLeft(Instant now, Instant deadline) {
        return Duration.between(now, deadline).plus(GRACE);
    }

    /**
     * Finds the commits that were undone while the device was away. If it still has all of one, it had the same before or has failed to roll
     * back. The two look alike, so what the commit added is reported as left behind, and not deleted.
     *
     * @return the revisions of the commits, each with the nodes that it has left behind
     */
    public static Map<Revision, List<Path>> rolledBack(
            List<TargetSnapshot> unconfirmed, Predicate<Revision> isUndone, Backend backend, TargetSnapshot intended)
            throws BackendRefusedException, BackendUnavailableException {
        Map<Revision, List<Path>> found = new TreeMap<>();
        for (TargetSnapshot sent : unconfirmed) {
            if (sent.revision().compareTo(intended.revision()) < 0
                    && sent.model().equals(intended.model())
                    && isUndone.test(sent.revision())) {
                List<Path> places = Difference.paths(sent, intended);
                found.put(
                        sent.revision(),
                        lacksPartOf(sent, places, backend)
                                ? List.of()
                                : places.stream().filter(place -> Nodes.at(intended, place).isEmpty()).toList());
            }
        }
        return found;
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
}
