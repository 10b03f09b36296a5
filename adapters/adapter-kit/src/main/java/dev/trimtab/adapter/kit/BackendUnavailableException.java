package dev.trimtab.adapter.kit;

import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The system could not be reached, or failed; the same configuration may be accepted later. */
public final class BackendUnavailableException extends BackendException {
    private static final long serialVersionUID = 1;

    private boolean isUnfinished;
    private boolean isAnother;
    private boolean isUnread;
    private @Nullable Duration retryAfter;
    private transient List<Path> nodes = List.of();

    /** The system answered that it cannot do it now. If it keeps doing so, it counts as unreachable. */
    public BackendUnavailableException(String reason) {
        super(reason, null);
    }

    /** The system did not answer. */
    public BackendUnavailableException(String reason, Throwable silence) {
        super(reason, silence);
    }

    /** Nothing has failed: the change takes longer than a request should, and goes on. The reason says how far it is. */
    public static BackendUnavailableException unfinished(String progress) {
        var unfinished = new BackendUnavailableException(progress);
        unfinished.isUnfinished = true;
        return unfinished;
    }

    /** As {@link #unfinished(String)}, if the system has all of the configuration but some nodes. */
    public static BackendUnavailableException unfinished(String progress, List<Path> nodes) {
        BackendUnavailableException unfinished = unfinished(progress);
        unfinished.nodes = List.copyOf(nodes);
        return unfinished;
    }

    /** The only nodes that are not in effect at the system; empty if that is not known. */
    public List<Path> nodes() {
        return nodes;
    }

    /** The system asks to try later, as with the HTTP status 429. */
    public static BackendUnavailableException later(String reason, Duration pause) {
        var later = new BackendUnavailableException(reason);
        later.retryAfter = pause;
        return later;
    }

    /** The pause that was given to {@link #later}. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** Another system answers at the system's address. Changes wait until the right one is back, so they are unfinished. */
    public static BackendUnavailableException another(String reason) {
        BackendUnavailableException another = unfinished(reason);
        another.isAnother = true;
        return another;
    }

    /** Whether this exception was made by {@link #another}. */
    public boolean isAnother() {
        return isAnother;
    }

    /** Whether this exception was made by {@link #unfinished}. */
    public boolean isUnfinished() {
        return isUnfinished;
    }

    /** Whether the system did not answer at all. */
    public boolean isSilence() {
        return getCause() != null;
    }

    /** The system answers, but the change waits until it can be read. Suspensions are sent all the same. */
    public static BackendUnavailableException unread(String reason) {
        var exception = new BackendUnavailableException(reason);
        exception.isUnread = true;
        return exception;
    }

    public boolean isUnread() {
        return isUnread;
    }
}
