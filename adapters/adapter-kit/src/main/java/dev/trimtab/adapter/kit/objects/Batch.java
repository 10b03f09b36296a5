package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.Optional;
import java.util.Set;

/**
 * The writes of one change at one endpoint. No write counts as accepted before {@link #commit} returns. For one thread.
 *
 * <p>A client may collect the writes and send them in {@code commit}, or send each at once.
 */
public interface Batch extends AutoCloseable {
    /** As {@link SystemClient#put}. */
    void put(WantedObject object, boolean isKnown) throws BackendException;

    /** A {@link #put} of an object whose last accepted body is known, for a client that sends only the difference. If the system lacks the object, it gets all of it. */
    default void update(WantedObject object, JsonNode accepted) throws BackendException {
        put(object, true);
    }

    /** As {@link SystemClient#delete}. */
    void delete(ObjectKey key) throws BackendException;

    /** As {@link SystemClient#release}. */
    default void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
        if (original.isPresent()) {
            put(original.get(), true);
        }
    }

    /** Returns when the system has accepted all writes. */
    void commit() throws BackendException;

    /** After a failure: the writes and deletions that the system has carried out for good. They are not rolled back. */
    default Set<ObjectKey> standing() {
        return Set.of();
    }

    /** Whether the commit has left an object that it was to delete, as one that has only got another address. */
    default boolean hasKept(ObjectKey key) {
        return false;
    }

    /** Always called last, also after a failure. Drops what was not committed. */
    @Override
    default void close() {}
}
