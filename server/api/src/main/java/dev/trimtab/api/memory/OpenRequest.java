package dev.trimtab.api.memory;

import dev.trimtab.core.runtime.Shares;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.memory.WorkingMemory;

/** What one request of a user holds beside its body, until it is closed. Thread-safe. */
public final class OpenRequest implements WorkingMemory, AutoCloseable {
    /** Less than this is part of what every open request is charged, or is soon garbage. */
    private static final long FREE_BYTES = 16 << 10;

    private final Shares.Lease open;
    private final RequestMemory.Lease work;
    private long reserved;
    private long unsent;
    private boolean isClosed;

    /**
     * Charges the request to its user.
     *
     * @param bytes what it holds while it waits: buffers, headers and its thread
     * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled} if the user's share is used
     */
    public OpenRequest(RequestMemory memory, String user, long bytes) {
        this.open = memory.open().lease(user);
        this.work = memory.lease();
        work.isOf(user);
        open.add(bytes);
    }

    @Override
    public void need(long bytes) {
        need(bytes, "the request reads or deletes so much");
    }

    @Override
    public synchronized void need(long bytes, String cause) {
        if (isClosed || bytes <= Math.max(reserved, FREE_BYTES)) {
            return;
        }
        long wanted = bytes + bytes / 16; // callers ask again as their answer grows
        try {
            work.add(wanted - reserved);
            work.requireFreeHeapToRead();
            reserved = wanted;
        } catch (RequestMemory.ExhaustedException e) {
            reserved = 0;
            String reason = e.isTooLarge() ? "more memory than the server has for one" : "more memory than is free now";
            throw new Failure.Throttled(
                            cause + " that it needs " + reason + " (" + ((bytes >> 20) + 1)
                                    + " MB); do it in smaller parts, or give the server a larger heap",
                            RequestMemory.RETRY)
                    .asException();
        }
    }

    /**
     * Charges a message that the transport keeps until the client has read it; 0 when it has. It counts until then even if the call has
     * ended.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled} if the user's share is used
     */
    public synchronized void unsent(long bytes) {
        long charged = bytes > FREE_BYTES ? bytes : 0;
        if (charged != unsent) {
            open.add(charged - unsent);
            unsent = charged;
        }
    }

    /** Gives back what {@link #need} has reserved. */
    public synchronized void release() {
        if (reserved > 0) {
            work.close();
            reserved = 0;
        }
    }

    @Override
    public synchronized void close() {
        release();
        open.close();
        isClosed = true;
    }
}
