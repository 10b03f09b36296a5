package dev.trimtab.southbound.observe;

import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.records.BackendContext;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reads before and after a change. Their failure blocks no change. Not thread-safe. */
public final class OptionalReads {
    private static final Logger log = LoggerFactory.getLogger(OptionalReads.class);

    private final BackendContext context;
    private final Backend backend;

    /** After a read without an answer, changes do not wait for another one until this time, or until a new session. */
    private Instant pausedUntil = Instant.MIN;

    private long pausedSession;

    public OptionalReads(BackendContext context, Backend backend) {
        this.context = context;
        this.backend = backend;
    }

    /** Empty if the device cannot be read. */
    public Optional<PresentTree> read(Read<PresentTree> read) {
        long session = backend.session();
        if (session == pausedSession && context.clock().instant().isBefore(pausedUntil)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read.get());
        } catch (BackendRefusedException | BackendUnavailableException | RuntimeException e) {
            boolean timedOut = e instanceof BackendUnavailableException failure && failure.isUnanswered();
            if (timedOut) {
                pausedSession = session;
                pausedUntil = context.clock()
                        .instant()
                        .plus(context.connection().drift().interval());
            }
            (e instanceof BackendRefusedException ? log.atDebug() : log.atWarn())
                    .addKeyValue("target", context.id())
                    .addKeyValue("reason", e.getMessage())
                    .log("the device cannot be read at a change");
            return Optional.empty();
        }
    }

    /** Ends the pause: a write has failed too, so the device was away. */
    public void resume() {
        pausedUntil = Instant.MIN;
    }
}
