package dev.trimtab.core.commit;

import dev.trimtab.connections.Loop;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.log.Breakdown;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the committer on its one thread, and lets callers wait for their commands. Thread-safe. */
public final class CommitThread implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CommitThread.class);
    private static final Failure STOPPED = new Failure.Unavailable("the server", Duration.ofSeconds(5));
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);
    private static final Duration EXPIRY_POLL = Duration.ofMillis(100);

    private final Committer committer;
    private final Duration timeout;
    private final CommandQueue queue;
    private final Thread thread;
    private final Loop timeouts = new Loop();
    private final AtomicInteger callers = new AtomicInteger();
    private volatile boolean closed;
    private volatile boolean isLate;

    public CommitThread(Committer committer, TransactionSettings settings) {
        this.committer = committer;
        this.timeout = settings.commitTimeout();
        this.queue = committer.queue();
        this.thread = Thread.ofPlatform().name("trimtab-committer").unstarted(this::run);
    }

    /** Begins to take commands; called once. */
    public void start() {
        thread.start();
        Thread.ofPlatform().daemon().name("trimtab-commit-timeouts").start(() -> {
            try {
                timeouts.run(this::expire);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /**
     * Waits for the outcome of a command.
     *
     * @throws FailureException with what is wrong, or in the way
     */
    public Attempt attempt(PendingCommand pending) {
        if (closed || !committer.offer(pending)) {
            throw (closed ? STOPPED : new Failure.Throttled("too many changes are waiting", Duration.ofSeconds(1)))
                    .asException();
        }
        if (closed && !thread.isAlive() && queue.remove(pending)) {
            throw STOPPED.asException(); // it came after the last look at the queue
        }
        callers.incrementAndGet();
        timeouts.wake();
        try {
            return pending.result().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FailureException failure ? failure : new Failure.Internal(e).asException();
        } finally {
            callers.decrementAndGet();
        }
    }

    /**
     * Gives up the commands that still wait in the queue at their timeout; one that is being built or written is answered. A timed wait of each
     * caller would wake the timer thread twice for each command.
     */
    private Loop.Pause expire() {
        long now = System.nanoTime();
        queue.take(Integer.MAX_VALUE, pending -> now - pending.queuedAt() > timeout.toNanos())
                .forEach(PendingCommand::giveUp);
        return Loop.Pause.polling(EXPIRY_POLL, callers.get() == 0);
    }

    private void run() {
        while (!closed || (!isLate && committer.isBusy())) {
            try {
                committer.step();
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
        queue.wakeUp();
        try {
            isLate = thread.isAlive() && !thread.join(CLOSE_MAX); // it never began where the start failed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        timeouts.stop();
        for (PendingCommand late : queue.takeAll()) {
            late.result().completeExceptionally(STOPPED.asException());
        }
    }
}
