package dev.trimtab.store.raft;

import io.atomix.protocols.raft.impl.RaftContext;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the log durable before anybody is told so.
 *
 * <p>Atomix 3.1.12 never does: {@code withFlushOnCommit(true)} is kept by {@code RaftLog.Builder} and not handed to the
 * journal below, so that no committed entry is ever forced to the disk. So the state machine calls {@link #upTo} before it applies an
 * entry, and the answer to the proposer goes out after that. It forces what is committed at that moment in one call, so a replayed log
 * costs one fsync and not one an entry.
 *
 * <p>Only public methods of the library are used. Setting the journal's own flag by reflection was the other way (ADR 0003).
 *
 * <p>A failed force is final: the kernel may have dropped the pages, so that a second fsync would answer well for data that is
 * gone. The state machine stops then.
 */
final class JournalFlush {
    private final DiskSpace space;
    private @Nullable RaftContext raft;
    private long durable;
    private volatile LongConsumer observer = _ -> {};

    /** @param space is told when the log may have begun a file */
    JournalFlush(DiskSpace space) {
        this.space = space;
    }

    /** Says who is told how many nanoseconds each fsync of the state machine took. */
    void observe(LongConsumer by) {
        observer = by;
    }

    /** The context is made after the state machine, so it comes in later. */
    synchronized void attach(RaftContext context) {
        raft = context;
    }

    /** Returns when the committed entry {@code index} and all before it are on the disk. */
    synchronized void upTo(long index) {
        if (index <= durable) {
            return;
        }
        RaftContext context = attached();
        // Committed entries are never truncated, so their indexes stay durable; of appended ones that could not be
        // said.
        long committed =
                Math.min(context.getCommitIndex(), context.getLogWriter().getLastIndex());
        long began = System.nanoTime();
        context.getLogWriter().flush();
        observer.accept(System.nanoTime() - began);
        space.reserve();
        durable = Math.max(index, committed);
    }

    private synchronized RaftContext attached() {
        if (raft == null) {
            throw new IllegalStateException("the log is not open");
        }
        return raft;
    }
}
