package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.UnansweredException;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.store.Breakdown;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands that wait for the committer, and the one thread that hands them to it, all that wait at a time. Thread-safe. */
public final class CommitQueue implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CommitQueue.class);
    private static final Failure STOPPED = new Failure.Unavailable("the server", Duration.ofSeconds(5));
    /** How soon the thread sees that the queue is closed; a command never waits for it. */
    private static final Duration LOOK = Duration.ofMillis(20);

    /** The same while something is built aside, which has to be taken in. */
    private static final Duration LOOK_BUSY = Duration.ofMillis(5);

    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

    private final Committer committer;
    private final int batchMax;
    private final Duration timeout;
    private final Arrivals queue;
    private final Thread thread;
    private volatile boolean closed;
    private volatile boolean isLate;

    public CommitQueue(Committer committer, TransactionSettings settings) {
        this.committer = committer;
        this.batchMax = settings.batchMax();
        this.timeout = settings.commitTimeout();
        this.queue = new Arrivals(settings.queueMax());
        this.thread = Thread.ofPlatform().name("trimtab-committer").unstarted(this::run);
    }

    /** Begins to take commands; called once. */
    public void start() {
        thread.start();
    }

    /**
     * Waits until the command is committed.
     *
     * @throws UnansweredException when the candidate depends on what takes time to find out
     * @throws OvertakenException when the command has to be built again
     * @throws FailureException with what is wrong, or in the way
     */
    public CommitResult commit(PendingCommand pending) {
        if (closed || !queue.offer(pending)) {
            throw (closed ? STOPPED : new Failure.Throttled("too many changes are waiting", Duration.ofSeconds(1)))
                    .asException();
        }
        if (closed && !thread.isAlive() && queue.remove(pending)) {
            throw STOPPED.asException(); // it came after the last look at the queue
        }
        awaitTurn(pending);
        try {
            return pending.result().join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case FailureException failure -> failure;
                case UnansweredException questions -> questions;
                case OvertakenException overtaken -> overtaken;
                case null, default -> new Failure.Internal(e).asException();
            };
        }
    }

    /** Gives a command up that the committer does not take in time; one that it has taken is answered soon. */
    private void awaitTurn(PendingCommand pending) {
        try {
            pending.result().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            if (queue.remove(pending)) {
                throw PendingCommand.GIVEN_UP.asException();
            }
        } catch (ExecutionException _) {
            // The caller reads the result.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!closed || (!isLate && (!queue.isEmpty() || committer.isBusy()))) {
            try {
                queue.await(committer.isBusy() ? LOOK_BUSY : LOOK);
                List<PendingCommand> batch = queue.take(batchMax);
                if (!batch.isEmpty() || committer.isBusy()) {
                    committer.commit(batch, queue);
                } else {
                    committer.followNews();
                }
            } catch (InterruptedException e) {
                log.atWarn().log("something interrupts the committer; it goes on");
            } catch (RuntimeException e) {
                log.atError().setCause(e).log("a batch of transactions failed");
            } catch (Error e) { // without this thread nothing would be committed any more, and nobody would notice
                Breakdown.end("the committer is broken", e);
            }
        }
        committer.close(STOPPED.asException());
    }

    /** Commits what waits already and ends; later commands are refused. */
    @Override
    public void close() {
        closed = true;
        try {
            isLate = thread.isAlive() && !thread.join(CLOSE_MAX); // it never began where the start failed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (PendingCommand late : queue.take(Integer.MAX_VALUE)) {
            late.result().completeExceptionally(STOPPED.asException());
        }
    }
}
