package dev.trimtab.core.commit;

import dev.trimtab.core.admission.Write;
import dev.trimtab.core.candidate.PendingCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Commands that a thread of its own builds one after the other, each on top of the ones before it, while the committer waits or settles
 * the batch before.
 *
 * <p>The committer does not wait long for a single one. It leaves the thread alone with such a command, and everything that the others
 * have to do with goes on without it.
 */
final class BatchBuilder {
    /**
     * The heap limit for the candidates of one log entry. It is a fraction of the change feed's limit, so that followers keep up.
     */
    private static final long STACKED_BYTES_MAX = 8 << 20;

    private final Function<PendingCommand, Optional<Finished>> builder;
    private final Deque<PendingCommand> commands = new ArrayDeque<>();
    private final List<Built> built = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final CompletableFuture<Optional<Finished>> late = new CompletableFuture<>();
    private @Nullable PendingCommand present;
    private long begun = System.nanoTime();
    private long time;
    private long heapBytes;
    private long bytes;
    private int size;
    private boolean over = true;
    private boolean isWoken;

    /**
     * Nothing is built yet.
     *
     * @param builder builds a command, or answers it
     */
    BatchBuilder(Function<PendingCommand, Optional<Finished>> builder) {
        this.builder = builder;
    }

    /**
     * Builds more commands on top of the batch; called while it {@link #isOpen}.
     *
     * @return ends the work when it is cancelled
     * @throws OutOfMemoryError when the system has no thread left; the batch is as it was
     */
    Future<?> add(Collection<PendingCommand> more, ExecutorService threads) {
        expect(more);
        try {
            return threads.submit( // without the lock, which that thread needs first
                    () -> ScopedValue.where(Write.LETS_OTHERS_PASS, this::leaveAside)
                            .run(this::run));
        } catch (OutOfMemoryError e) {
            dropExpected();
            throw e;
        }
    }

    private synchronized void expect(Collection<PendingCommand> more) {
        commands.addAll(more);
        size += more.size();
        begun = System.nanoTime();
        over = false;
    }

    private synchronized void dropExpected() {
        size -= commands.size();
        commands.clear();
        over = true;
    }

    /** Whether all of its commands are built, so that further ones can be added. */
    synchronized boolean isOpen() {
        return over && present == null && commands.isEmpty();
    }

    /** How many commands were added. */
    synchronized int size() {
        return size;
    }

    private void run() {
        for (PendingCommand next = begin(); next != null; next = begin()) {
            Optional<Finished> finished = builder.apply(next);
            if (!finish(finished)) {
                late.complete(finished);
                return;
            }
        }
    }

    private synchronized @Nullable PendingCommand begin() {
        PendingCommand next = commands.peek();
        over |= next == null || isToBeCommittedBefore(next);
        if (over) {
            notifyAll();
            return null;
        }
        begun = System.nanoTime();
        present = commands.remove();
        return present;
    }

    /** The present command is about to wait. */
    private synchronized void leaveAside() {
        over = true;
        notifyAll();
    }

    /** A batch ends at its size limit, after a change of {@code system}, and before a repeated request. */
    private boolean isToBeCommittedBefore(PendingCommand next) {
        return heapBytes > STACKED_BYTES_MAX
                || bytes > Built.SMALL_BYTES_MAX
                || (!built.isEmpty() && built.getLast().candidate().isOfSystem())
                || (!next.key().isNone()
                        && built.stream().anyMatch(one -> one.pending().repeats(next)));
    }

    /** Puts a candidate on top; false if nobody waits for it any more, or should wait until it is written. */
    private synchronized boolean finish(Optional<Finished> finished) {
        if (over || finished.filter(BatchBuilder::isLarge).isPresent()) {
            over = true;
            notifyAll();
            return false;
        }
        present = null;
        time += System.nanoTime() - begun;
        finished.ifPresent(one -> {
            switch (one) {
                case Built candidate -> stack(candidate);
                case Reply reply -> replies.add(reply);
            }
        });
        return true;
    }

    private static boolean isLarge(Finished finished) {
        return finished instanceof Built candidate && candidate.isLarge();
    }

    private void stack(Built one) {
        one.candidate().stack();
        heapBytes += one.candidate().heapBytes();
        bytes += one.bytes();
        built.add(one);
    }

    /**
     * Waits for the end or for {@link #wakeUp}, but no longer than {@code patience} for one command.
     *
     * @return whether the batch is over
     */
    synchronized boolean await(Duration patience) {
        while (!over && !isWoken) {
            long left = patience.toNanos() - (System.nanoTime() - begun);
            over = present != null && left <= 0;
            if (!over) {
                try {
                    wait(Math.max(1, Duration.ofNanos(left).toMillis())); // 0 would be for ever
                } catch (InterruptedException _) {
                    // Nobody interrupts the committer to any purpose; it waits less this time.
                }
            }
        }
        isWoken = false;
        return over;
    }

    /** Ends the committer's wait. */
    synchronized void wakeUp() {
        isWoken = true;
        notifyAll();
    }

    /** The command that takes long, or whose candidate is large, and is left aside when the batch is over. */
    synchronized Optional<PendingCommand> slow() {
        return Optional.ofNullable(present);
    }

    /** The outcome of the slow command. */
    CompletableFuture<Optional<Finished>> late() {
        return late;
    }

    /** How long it took to build what is built, in nanoseconds. */
    synchronized long time() {
        return time;
    }

    /** Candidates that are stacked and wait for their commit. */
    synchronized List<Built> built() {
        return List.copyOf(built);
    }

    /** Answers that are to be given after that. */
    synchronized List<Reply> replies() {
        return List.copyOf(replies);
    }

    /** Commands that are built or answered. */
    synchronized List<PendingCommand> commands() {
        return Stream.<Finished>concat(built.stream(), replies.stream())
                .map(Finished::pending)
                .toList();
    }

    /** Commands that were not begun. */
    synchronized List<PendingCommand> left() {
        return List.copyOf(commands);
    }
}
