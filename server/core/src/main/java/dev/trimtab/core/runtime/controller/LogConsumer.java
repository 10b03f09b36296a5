package dev.trimtab.core.runtime.controller;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands every transaction to a handler: in order, at least once, across restarts. Thread-safe. See ADR 46.
 *
 * <p>A transaction is never skipped. If the handler throws, it gets the same transaction again after the {@link Backoff}.
 */
public final class LogConsumer implements Controller {
    private static final Logger log = LoggerFactory.getLogger(LogConsumer.class);
    private static final int READ_MAX = 100;
    private static final int WAKE_EVERY = 256;
    private static final int SAVE_EVERY = 1000;
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final String name;
    private final ConfigStore store;
    private final LogPosition stored;
    private final Handler handler;
    private final InstantSource clock;
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicLong deferred = new AtomicLong();
    /** Guards the handler and the fields below. Fair, so that a backlog does not keep {@link #savePosition} waiting. */
    private final Lock lock = new ReentrantLock(true);

    private long position;
    /** -1 while the store has no position. */
    private long saved;

    private Instant nextSave = Instant.MIN;

    /** Handles transactions. Never called by two threads at a time, but for {@link #isUrgent}. */
    public interface Handler {
        /** The transaction after which to begin if no position is stored. */
        long initialPosition();

        /** Must be idempotent: it is repeated after a failure, and after a crash for all since the stored position. */
        void handle(CommittedTransaction transaction);

        /** False to get the transaction later, after a {@link LogConsumer#wake} or a second. */
        default boolean isReadyFor(CommittedTransaction transaction) {
            return true;
        }

        /** False while new transactions can wait for up to a second. Called by any thread; must not block. */
        default boolean isUrgent() {
            return true;
        }

        /** Whether to save the position right after this transaction. */
        default boolean savesAfter(CommittedTransaction transaction) {
            return false;
        }

        /** Completes any work for the transactions up to {@code position}. Called before each read and each save. */
        default void flush(long position) {}

        /** Called when no transaction waits. */
        default void idle() {}
    }

    public LogConsumer(String name, ConfigStore store, LogPosition stored, Handler handler, InstantSource clock) {
        this.name = name;
        this.store = store;
        this.stored = stored;
        this.handler = handler;
        this.clock = clock;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public void start() {
        Optional<Long> known = stored.load();
        position = known.orElseGet(handler::initialPosition);
        saved = known.orElse(-1L);
    }

    /** Triggers a read of the log, at once if that is {@linkplain Handler#isUrgent urgent}. Commits do that by themselves. */
    public void wake() {
        if (handler.isUrgent() || deferred.incrementAndGet() % WAKE_EVERY == 0) {
            wakeUps.release();
        }
    }

    @Override
    public void run(Context context) throws InterruptedException {
        try (var _ = store.watch(this::wake)) {
            while (!context.isStopping()) {
                if (!readBatch(context)) {
                    var _ = wakeUps.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS);
                    wakeUps.drainPermits();
                }
            }
        }
    }

    /** True if more transactions wait. */
    private boolean readBatch(Context context) {
        lock.lock();
        try {
            handler.flush(position);
            if (!clock.instant().isBefore(nextSave)) {
                savePosition();
            }
            if (position >= store.lastIndex()) {
                handler.idle();
                context.succeeded();
                return false;
            }
            for (CommittedTransaction transaction : store.read(position + 1, READ_MAX)) {
                if (context.isStopping() || !handler.isReadyFor(transaction)) {
                    return false;
                }
                handle(transaction);
                context.succeeded();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void handle(CommittedTransaction transaction) {
        handler.handle(transaction);
        Numbering indexes = store.indexes();
        if (transaction.index() > indexes.next(position)) {
            log.atWarn()
                    .addKeyValue("controller", name)
                    .addKeyValue("from", indexes.next(position))
                    .addKeyValue("to", indexes.previous(transaction.index()))
                    .log("these transactions were deleted before they were read");
        }
        position = transaction.index();
        if (indexes.count(saved, position) >= SAVE_EVERY || handler.savesAfter(transaction)) {
            savePosition();
        }
    }

    /** Saves the position and returns it. No transaction up to it is handled again. */
    public long savePosition() {
        lock.lock();
        try {
            if (position > saved) {
                handler.flush(position);
                stored.save(position);
                saved = position;
            }
            nextSave = clock.instant().plus(SAVE_INTERVAL);
            return position;
        } finally {
            lock.unlock();
        }
    }

    /** A node that no longer leads cannot save. The next leader then repeats some transactions, as after a crash. */
    @Override
    public void stop() {
        try {
            savePosition();
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown)) {
                throw e;
            }
            log.atDebug().addKeyValue("controller", name).setCause(e).log("the position is not saved");
        }
    }
}
