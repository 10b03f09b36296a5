package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a {@link SystemClient} that all targets share. Implement only this if each target reads and writes through a client of its
 * own. Thread-safe.
 */
public interface SharedClient extends AutoCloseable {
    /** Every kind of objects that the client knows. */
    List<ObjectKind> kinds();

    /**
     * Whether the names of a kind are made of leaves that can change, as an address's is. When a node then gives another key, the object
     * is put under that key with its old identifier, and nothing is deleted. Each node gives at most one object of such a kind, and no
     * body refers to one. Always the same answer.
     */
    default boolean movesInPlace(ObjectKind kind) {
        return false;
    }

    /** Whether the client connects with {@link dev.trimtab.adapter.kit.Access#proxies}. Otherwise the kit refuses a system behind a proxy. Always the same answer. */
    default boolean usesProxies() {
        return false;
    }

    /**
     * Whether the client itself keeps a system's objects when its address changes. Otherwise the kit reads at the new address, and deletes
     * at the old one only if that is another system. Always the same answer.
     */
    default boolean handlesNewAddresses() {
        return false;
    }

    /** A system has got another proxy or name, and its objects are about to get these new keys. A client copies what it keeps by their endpoints. */
    default void reroute(Map<ObjectKey, ObjectKey> newKeys) throws BackendException {}

    /** Whether {@link SystemClient#effects} can name any. It is not called otherwise, and commits cost nothing more. Always the same answer. */
    default boolean hasDestructiveEffects() {
        return false;
    }

    /**
     * The names, for people, of the objects at a system that carry a target's mark and are not in the ledger. Asked after a start, after
     * an undo and every ten minutes; may be called during a change.
     */
    default Collection<String> leftBehind(TargetId target, URI system) throws BackendException {
        return List.of();
    }

    /**
     * The faults that a system has now, as far as they concern a target. Asked after each check that finds the system in sync. One that is
     * left out clears; after an exception they stay as they are.
     */
    default Collection<SystemAlarm> alarms(TargetId target, URI system) throws BackendException {
        return List.of();
    }

    /** Why nobody can know what the systems hold; they are then {@code not-verified} instead of {@code in-sync}. Always the same answer. */
    default Optional<String> unverifiable() {
        return Optional.empty();
    }

    /** What a system reports besides; {@link Translation#state} makes state of it. Asked after each check. */
    default JsonNode report(URI system) throws BackendException {
        return MissingNode.getInstance();
    }

    /**
     * The client that reads and writes one target's objects, for a {@linkplain dev.trimtab.adapter.kit.Adapter#isShared shared} adapter
     * whose targets have logins of their own. It gets the calls about these objects, their effects and warnings, and {@link SystemClient#configure}. Always the
     * same answer for a target. A client that is no {@link SystemClient} must override it.
     */
    default SystemClient forTarget(TargetId target) {
        return (SystemClient) this;
    }

    /** Called once, before any other call but {@link #kinds}. */
    default void attach(ClientContext context) {}

    /** Who writes the kind of which a change may have thousands, if there is one. Always the same answer. */
    default Optional<BulkWriter> bulkWriter() {
        return Optional.empty();
    }

    /** See {@link dev.trimtab.adapter.kit.Backend#wantsEachTransaction}. */
    default boolean wantsEachTransaction() {
        return false;
    }

    /** Whether a system that {@linkplain #convergesInBackground converges in the background} gets each transaction, or only the newest. */
    default boolean wantsEachTransaction(URI system) {
        return wantsEachTransaction();
    }

    /**
     * Whether the client watches a system at this moment and calls {@link ClientContext#changed} for it. The kit then does not poll it
     * while all is well, apart from a check every ten minutes. Returns at once.
     */
    default boolean isWatching(URI system) {
        return false;
    }

    /** No target has objects at a system any more: connections and watches can be closed. A later change may use it again. */
    default void disconnect(URI system) {}

    /**
     * Whether each system converges on its own, in the background. A change is then accepted without waiting for any system, and the
     * status of each says how far it is. Its transaction is pending until the systems have the objects that it alters (ADR 98).
     * Nothing is rolled back: a refused object is tried again later, and the other objects are written.
     * An object must not move from one system to another. Source: ADR 47.
     */
    default boolean convergesInBackground() {
        return false;
    }

    /**
     * See {@link dev.trimtab.adapter.kit.Backend#inspector}. With one, the check in the background compares no objects; it only asks
     * {@link SystemClient#notReady}.
     */
    default Optional<Inspector> inspector() {
        return Optional.empty();
    }

    @Override
    void close();

    /**
     * Whether the kit asks each system who it is, at each check and before each write. It then reads a few objects with {@link
     * SystemClient#probe}. Always the same answer. Source: ADR 148.
     */
    default boolean mayBeExchanged() {
        return usesProxies() && !convergesInBackground();
    }
}
