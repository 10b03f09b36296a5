package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** What the kit offers a {@link SystemClient}. Thread-safe; no call waits for a system. */
public interface ClientContext {
    /** The identifier that the system assigned to an object. Empty if it is not known, or if the object was found missing. */
    Optional<JsonNode> identifier(ObjectKey key);

    /**
     * Keeps the identifier of an object in the ledger. Call it in {@link SystemClient#put} or {@link SystemClient#read}. Does nothing
     * for an object that the adapter has not begun to write.
     *
     * <p>An answer can be lost. So a client looks for an object without an identifier by its name before it creates it.
     */
    void identify(ObjectKey key, JsonNode identifier);

    /** The object of the ledger to which its system assigned this identifier. Empty for a foreign object, whatever marks it has. */
    default Optional<ObjectKey> key(ObjectKind kind, URI endpoint, JsonNode identifier) {
        return Optional.empty();
    }

    /** Returns empty until a change that its system accepted as a whole has made the object the adapter's own. */
    default Optional<Ownership> ownership(ObjectKey key) {
        return Optional.empty();
    }

    /** Whether the object is one of any target, also of a change that is not finished. */
    default boolean isClaimed(ObjectKey key) {
        return ownership(key).isPresent();
    }

    /** The target for which an object {@linkplain #isClaimed is claimed}. */
    default Optional<TargetId> owner(ObjectKey key) {
        return Optional.empty();
    }

    /** Whether a system has accepted an object from a target, also in a change that is not finished, or before a restored backup was made. */
    default boolean hasWritten(TargetId target, ObjectKey key) {
        return accepted(key).isPresent();
    }

    /** The kit asks it before each call that writes. A client that reads or waits within such a call asks again before it writes. */
    default Fence fence() {
        return Fence.NONE;
    }

    /**
     * A copy of a body with the identifier in place of each {@link ObjectKey#reference}.
     *
     * @throws BackendUnavailableException if an object that it refers to has no identifier
     */
    ObjectNode resolve(ObjectNode body) throws BackendUnavailableException;

    /** The default of {@link SystemClient#isHeld}, after {@link #resolve}. False if that fails. */
    default boolean isHeld(JsonNode sent, JsonNode held) {
        try {
            return Holding.isHeld(sent instanceof ObjectNode body ? resolve(body) : sent, held);
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    /**
     * The objects of one kind at an endpoint, of all targets, by name: each as in the last change that its system accepted as a whole.
     * They must not be changed.
     */
    default Map<String, JsonNode> accepted(ObjectKind kind, URI endpoint) {
        return Map.of();
    }

    /** One object as in the last change that its system accepted as a whole. It must not be changed. */
    default Optional<JsonNode> accepted(ObjectKey key) {
        return Optional.empty();
    }

    /** Where the client keeps what has to outlive an object. Its keys begin with {@code client/}. */
    default Storage storage() {
        throw new UnsupportedOperationException("this context has no storage");
    }

    /** Something changed at a system, or its watch broke. The kit checks it soon; calls that come meanwhile are merged. */
    void changed(URI system);

    /** Whether a write of an object may overwrite what others have changed in it. If not, it should send only its own change. */
    default boolean correctsDrift(ObjectKey key) {
        return true;
    }

    /** Whether the change only takes back an import. An object whose deletion that import took in should then stay missing. */
    default boolean undoesImport(ObjectKey key) {
        return false;
    }

    /** Whether the change that writes this object takes a transaction back. */
    default boolean isUndo(ObjectKey key) {
        return false;
    }

    /** The node that an object in the ledger was made from. */
    default Optional<Path> origin(ObjectKey key) {
        return Optional.empty();
    }

    /** Fails while another system answers at an address. A client asks before it reads a system for its {@link SharedClient#inspector}. */
    default void requireRecognised(URI system) throws BackendUnavailableException {}
}
