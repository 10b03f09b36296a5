package dev.trimtab.adapter.kit.entries;

import com.google.common.base.Ascii;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the author's functions for one system. It makes no call while the system has asked for a pause. Thread-safe. */
final class SystemCalls {
    private static final Logger log = LoggerFactory.getLogger(SystemCalls.class);
    private static final int PAUSE_SECONDS_MAX = 3600;
    private static final int REASON_MAX = 500;

    private final InstantSource clock;
    private volatile Pause pause = new Pause(Instant.MIN, "");

    private record Pause(Instant until, String reason) {}

    @FunctionalInterface
    interface Function<T> {
        T call() throws BackendException;
    }

    SystemCalls(InstantSource clock) {
        this.clock = clock;
    }

    /** What could not be read is not absent, so every failure is an outage. */
    <T> T read(Function<T> function) throws BackendUnavailableException {
        try {
            return call(function);
        } catch (BackendRefusedException e) {
            throw new BackendUnavailableException("the system cannot be read: " + e.reason());
        }
    }

    /** A function that fails unexpectedly would do so again, so that is a refusal. */
    <T> T call(Function<T> function) throws BackendRefusedException, BackendUnavailableException {
        Pause present = pause;
        if (clock.instant().isBefore(present.until())) {
            throw BackendUnavailableException.unfinished(present.reason());
        }
        try {
            return function.call();
        } catch (BackendRefusedException e) {
            String reason = Ascii.truncate(e.reason(), REASON_MAX, "...");
            throw e.isWorded() ? BackendRefusedException.worded(reason) : new BackendRefusedException(e.code(), reason);
        } catch (BackendException e) {
            throw paused((BackendUnavailableException) e);
        } catch (RuntimeException e) {
            // The exception's text may have a secret.
            log.error("a function of the adapter has failed", e);
            throw new BackendRefusedException("a function of the adapter has failed with "
                    + e.getClass().getSimpleName() + "; the log has the details");
        }
    }

    private BackendUnavailableException paused(BackendUnavailableException failure) {
        if (failure.retryAfter().isEmpty()) {
            return failure;
        }
        long seconds = Math.clamp(failure.retryAfter().get().toSeconds(), 1, PAUSE_SECONDS_MAX);
        String reason = "the system asks to try later: " + Ascii.truncate(failure.reason(), REASON_MAX, "...");
        pause = new Pause(clock.instant().plusSeconds(seconds), reason);
        return BackendUnavailableException.unfinished(reason);
    }
}
