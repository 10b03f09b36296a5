package dev.trimtab.engine.memory;

import dev.trimtab.engine.failure.Failure;
import java.util.function.Supplier;

/**
 * The memory that one request needs beside its body: for an answer that is built as a whole, for transactions that it reads, or for what
 * it deletes. The edge gives it back when the request ends. Thread-safe.
 */
@FunctionalInterface
public interface WorkingMemory {
    /** Bytes of memory for each byte of configuration that is turned into a transaction or an answer. */
    int COPIES = 4;

    /** The edges bind it while a request is handled. */
    ScopedValue<WorkingMemory> OF_REQUEST = ScopedValue.newInstance();

    WorkingMemory UNBOUNDED = _ -> {};

    /** For the changes of workflows and Git, which belong to no request. */
    WorkingMemory OF_SERVER = bytes -> {
        if (bytes > Runtime.getRuntime().maxMemory() / 4) {
            throw new Failure.FailedPrecondition(
                            "this needs more than a quarter of the heap; do it in smaller parts, or give the server a larger heap")
                    .asException();
        }
    };

    /** That of the request that this thread handles. What the server reads for itself is not bounded. */
    static WorkingMemory current() {
        return OF_REQUEST.orElse(UNBOUNDED);
    }

    /** Does work that reserves its memory here. */
    default <T> T charging(Supplier<T> work) {
        return ScopedValue.where(OF_REQUEST, this).call(work::get);
    }

    /**
     * Reserves memory. Calls do not add up: the largest one counts.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled} if there is not so much
     */
    void need(long bytes);

    /** The same, with the words that begin the refusal, such as "the file is so large". */
    default void need(long bytes, String cause) {
        need(bytes);
    }
}
