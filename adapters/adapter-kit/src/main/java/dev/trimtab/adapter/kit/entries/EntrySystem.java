package dev.trimtab.adapter.kit.entries;

import java.time.Duration;
import java.util.List;

/** The functions for one system. They may be called from several threads, but only one at a time writes or deletes at a system. */
@FunctionalInterface
public interface EntrySystem extends AutoCloseable {
    /** The lists, in the order in which their entries are created. Name a list before those that are inside it, or refer to it. */
    List<Entries> lists();

    /** The time between two reads of the whole system. */
    default Duration interval() {
        return Duration.ofSeconds(5);
    }

    /** Whether each target has a system of its own, so that a read answers for {@link Call#target}. Otherwise one read serves all targets. */
    default boolean isPerTarget() {
        return false;
    }

    /** Closes the connections. A call that waits for an answer must end. */
    @Override
    default void close() {}
}
