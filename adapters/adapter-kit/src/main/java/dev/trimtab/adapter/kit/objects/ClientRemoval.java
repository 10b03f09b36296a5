package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.List;
import java.util.Optional;

/** For objects that an undo brings back, that cannot be deleted, that carry a mark, or that may arrive after their deletion. Optional abilities of a {@link SystemClient}. */
public interface ClientRemoval {
    /** See {@link SystemClient#put}. */
    void put(WantedObject object, boolean isKnown) throws BackendException;

    /** Whether {@link SystemClient#delete} is called for a kind. Other objects are only forgotten. */
    default boolean canDelete(ObjectKind kind) {
        return kind.isReadable();
    }

    /**
     * Whether an undo brings a deleted object of this kind back whole, as it does for a rule or a route. That is not so for an object that
     * holds data, such as a database or a zone, so its deletion needs consent. Always the same answer.
     */
    default boolean isRestorable(ObjectKind kind) {
        return false;
    }

    /** Whether an object that somebody else has made is deleted when it leaves the configuration. Otherwise it is released as it is. Always the same answer. */
    default boolean deletesAdopted() {
        return true;
    }

    /** Whether an object that has changed since a restored backup was made stays the target's. Otherwise it counts as somebody else's. */
    default boolean keepsChangedAfterRestore() {
        return !deletesAdopted();
    }

    /** The deletions among some changes that the client carries out. Override it if the client spares some objects. Calls no system. */
    default List<ObjectChange.Deleted> deletions(List<ObjectChange> changes) {
        return changes.stream()
                .filter(ObjectChange.Deleted.class::isInstance)
                .map(ObjectChange.Deleted.class::cast)
                .toList();
    }

    /**
     * Lets go of an adopted object that an undo took out of the configuration. It stays at its system. A client that marks its objects
     * takes the mark off.
     *
     * @param original the object as it was before its adoption, to be put back. Empty if that is not known, if it is still so, or if
     *     somebody else has changed it since the adapter did
     */
    default void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
        if (original.isPresent()) {
            put(original.get(), true);
        }
    }

    /**
     * Whether an update only takes something away, as a deletion or a suspension does. If the object is gone at its system and drift is not
     * corrected, such an update is done. Any other one waits.
     */
    default boolean onlyRemoves(JsonNode accepted, JsonNode wanted) {
        return Holding.isPartOf(wanted, accepted);
    }

    /**
     * Whether the client sent a request of the last {@link SystemClient#put} more than once, and one of them got no answer. That one may arrive after the
     * object is deleted. The adapter then looks for it.
     */
    default boolean mayArriveLate(ObjectKey key) {
        return false;
    }
}
