package dev.trimtab.southbound.plan;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.observe.Correction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one target that its backend has not confirmed, and the signals its reconciler waits for.
 *
 * <p>Bounded: beyond {@value #CHANGES_MAX} changes the paths are forgotten, and the configurations are compared. Thread-safe.
 */
public final class Backlog {
    private static final int CHANGES_MAX = 1000;

    private final List<Step> steps = new ArrayList<>();
    /** The configuration after the last step; null while there are no steps. */
    private @Nullable TargetSnapshot newest;
    /** Revision of the newest change whose paths were forgotten or missed; null while there is none. */
    private @Nullable Revision forgotten;

    /** How often the whole configuration was asked for. */
    private long asked;
    /** The value of {@link #asked} at the last {@link #waiting}, and at the last confirmation. */
    private long seen;

    private long answered;

    /** This user has made the last request, at the value {@code requested} of {@link #asked}. */
    private @Nullable Principal requester;

    private long requested;

    /** This is the last request of a user that the backend has refused. */
    private long refused;

    private boolean isForced;
    private boolean isRequestLast;

    private boolean signalled;
    private boolean closed;

    /**
     * One change, without its trees and its content, of which many would fill the heap while a backend is away.
     *
     * @param touched paths of its edits
     */
    public record Step(Revision revision, long transaction, List<Path> touched) {
        private boolean isWithin(Set<Path> places) {
            return !touched.isEmpty() && touched.stream().allMatch(path -> ChangedPaths.isWithin(path, places));
        }
    }

    /**
     * The changes that wait to be sent.
     *
     * @param newest where the steps lead; null if there are none
     * @param incomplete whether there were changes whose paths are not known
     * @param whole whether the backend is to get the whole configuration
     * @param requester who has asked for that; null if the server has
     * @param isForced whether that request may delete most of the backend's values
     * @param isRequestLast whether a user has requested it after all of the changes, so that its preview has shown them
     */
    public record Waiting(
            List<Step> steps,
            @Nullable TargetSnapshot newest,
            boolean incomplete,
            boolean whole,
            @Nullable Principal requester,
            boolean isForced,
            boolean isRequestLast) {
        public Waiting(
                List<Step> steps,
                @Nullable TargetSnapshot newest,
                boolean incomplete,
                boolean whole,
                @Nullable Principal requester) {
            this(steps, newest, incomplete, whole, requester, false, false);
        }

        public Correction correction() {
            return requester == null ? Correction.AUTOMATIC : isForced ? Correction.FORCED : Correction.REQUESTED;
        }

        /** Returns these steps without those that come after a configuration. */
        public Waiting upTo(TargetSnapshot last) {
            return new Waiting(
                    steps.stream()
                            .filter(step -> step.revision().compareTo(last.revision()) <= 0)
                            .toList(),
                    last,
                    incomplete,
                    whole,
                    requester,
                    isForced,
                    isRequestLast);
        }
    }

    /**
     * The revisions of which something is known to be left at {@code sent}: later changes did not overwrite all of them. Of what came before
     * a change whose paths are not here, that is not known.
     */
    public synchronized List<Revision> carriedBy(Revision sent) {
        return carriedBy(sent, List.copyOf(steps));
    }

    public static List<Revision> carriedBy(Revision sent, List<Step> steps) {
        List<Revision> carried = new ArrayList<>();
        Set<Path> later = new HashSet<>();
        long next = sent.value();
        for (Step step : steps.reversed()) {
            if (step.revision().value() == next) {
                if (!step.isWithin(later)) {
                    carried.add(step.revision());
                }
                later.addAll(step.touched());
                next--;
            }
        }
        return carried;
    }

    public synchronized void add(Change change) {
        answered = Math.max(answered, refused);
        isRequestLast = false;
        newest = change.view().snapshot();
        if (steps.size() < CHANGES_MAX) {
            List<Path> touched = change.edits().stream().map(Edit::path).toList();
            steps.add(new Step(newest.revision(), change.transaction(), touched));
        } else {
            forgotten = newest.revision();
        }
        signal();
    }

    /** The paths of the changes up to {@code newest} are unknown. */
    public synchronized void missed(Revision newest) {
        forgotten = forgotten == null || forgotten.compareTo(newest) < 0 ? newest : forgotten;
    }

    /** Requests that the backend gets the whole configuration. */
    public synchronized void correct() {
        asked++;
        signal();
    }

    /** Requests a correction for a user. */
    public synchronized void correct(Principal user, boolean mayDeleteMost) {
        isForced = mayDeleteMost;
        isRequestLast = true;
        correct();
        requester = user;
        requested = asked;
    }

    public synchronized void signal() {
        signalled = true;
        notifyAll();
    }

    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    public synchronized Waiting waiting() {
        seen = asked;
        return new Waiting(
                List.copyOf(steps),
                newest,
                forgotten != null,
                asked > answered,
                requested > answered ? requester : null,
                isForced,
                requested > answered && isRequestLast);
    }

    /** The backend has refused what was sent. A user's correction in it is tried again only until the next change, which it must not block. */
    public synchronized void refused() {
        refused = requested <= seen ? requested : refused;
    }

    /** The backend has got the whole configuration, if that was asked for, and the changes still wait for their results. */
    public synchronized void resent() {
        answered = seen;
    }

    /** Drops what was confirmed: every change up to {@code revision}; what came since {@link #waiting} was asked still waits. */
    public synchronized void confirmed(Revision revision) {
        answered = seen;
        steps.removeIf(step -> step.revision().compareTo(revision) <= 0);
        newest = steps.isEmpty() ? null : newest;
        if (forgotten != null && forgotten.compareTo(revision) <= 0) {
            forgotten = null;
        }
    }

    /** Returns after a signal, or after {@code millis}; false when closed. */
    @SuppressWarnings("WaitNotInLoop") // a time limit is one of the reasons to return
    public synchronized boolean await(long millis) throws InterruptedException {
        if (!signalled && !closed) {
            wait(millis);
        }
        signalled = false;
        return !closed;
    }
}
