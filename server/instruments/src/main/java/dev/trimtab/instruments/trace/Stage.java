package dev.trimtab.instruments.trace;

import dev.trimtab.core.log.BackendId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One step of a transaction.
 *
 * @param name {@code authorize}, {@code queue}, {@code validate} or {@code commit}; {@code apply} for a change that is sent to a backend,
 *     and {@code request} for a request of an adapter to a system behind it
 * @param backend null for the stages of the commit
 * @param detail of a request its method and host; otherwise empty
 * @param outcome of {@code apply} and {@code request}; otherwise empty
 */
public record Stage(
        String name,
        Instant start,
        Duration duration,
        @Nullable BackendId backend,
        String detail,
        String outcome) {
    Instant end() {
        return start.plus(duration);
    }

    boolean hasFailed() {
        return outcome.equals("refused") || outcome.equals("unreachable") || outcome.startsWith("5");
    }
}
