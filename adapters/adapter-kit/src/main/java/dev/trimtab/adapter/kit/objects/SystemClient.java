package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Forecast;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Speaks to systems of one sort. Thread-safe; calls block until the system answered.
 *
 * <p>Every call throws {@link dev.trimtab.adapter.kit.BackendRefusedException} with the system's words when it said no, and
 * {@link dev.trimtab.adapter.kit.BackendUnavailableException} when the same call may succeed later.
 */
public interface SystemClient extends SharedClient {
    /**
     * Creates or changes an object; returns when the system has accepted it. What the model does not describe of it should stay.
     *
     * @param isKnown whether the system is believed to hold it already; only a hint what to try first
     */
    void put(WantedObject object, boolean isKnown) throws BackendException;

    /**
     * Whether the client sent a request of the last {@link #put} more than once, and one of them got no answer. That one may arrive after the
     * object is deleted. The adapter then looks for it.
     */
    default boolean mayArriveLate(ObjectKey key) {
        return false;
    }

    /** Deletes an object; one that is not there is as good as deleted. See {@link #canDelete}. */
    void delete(ObjectKey key) throws BackendException;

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
     * What an undo could not repair of one change. Calls no system and does not wait; the answer is the same before and after the change.
     *
     * @param changes at least one, of all systems that get the change
     */
    default List<DestructiveEffect> effects(List<ObjectChange> changes) {
        return List.of();
    }

    /** Whether {@link #delete} is called for a kind. Other objects are only forgotten. */
    default boolean canDelete(ObjectKind kind) {
        return kind.isReadable();
    }

    /**
     * What an endpoint holds of these objects; the ones that it does not hold are left out.
     *
     * @param keys at least one, all of this endpoint and of kinds that can be read
     */
    Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException;

    /**
     * As {@link #read}, at a new address that may be another system. A client whose reads use or fill a cache overrides it. It gets at most
     * one portion of a bulk writer's objects.
     */
    default Map<ObjectKey, JsonNode> probe(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        return read(endpoint, keys);
    }

    /** As {@link #read}, for objects that are not in the ledger yet. For a system whose name for an object is in its body, not its key. */
    default Map<ObjectKey, JsonNode> find(URI endpoint, List<WantedObject> objects) throws BackendException {
        return read(endpoint, objects.stream().map(WantedObject::key).toList());
    }

    /**
     * What a system is to hold while it refuses a configuration: the accepted objects, without the service that this takes away from
     * suspended subscribers. Keys and order stay.
     */
    default List<WantedObject> withSuspensions(List<WantedObject> accepted, ConfigNode configuration) {
        return accepted;
    }

    /**
     * Whether an update only takes something away, as a deletion or a suspension does. If the object is gone at its system and drift is not
     * corrected, such an update is done. Any other one waits.
     */
    default boolean onlyRemoves(JsonNode accepted, JsonNode wanted) {
        return Holding.isPartOf(wanted, accepted);
    }

    /** As {@link dev.trimtab.adapter.kit.Observer#revocations}, for one system and the objects that the configuration asks of it. Only reads. */
    default List<Inspector.Difference> revocations(URI system, List<WantedObject> wanted, ConfigNode configuration)
            throws BackendException {
        return List.of();
    }

    /** Whether a member at the top of a body may have secrets. Drift, previews and the audit log then name it without its value. */
    default boolean hasSecrets(ObjectKind kind, String member) {
        return true;
    }

    /** Returns false for a kind that exists only in the client, such as a connection. If one is missing, it is put again under every drift policy. */
    default boolean canDrift(ObjectKind kind) {
        return true;
    }

    /** Whether what a system holds is what it was given. Systems add members of their own and leave out empty ones. */
    default boolean isHeld(JsonNode sent, JsonNode held) {
        return Holding.isHeld(sent, held);
    }

    /**
     * The objects that have to be sent once more at the end of a change, because the change of others harmed them.
     *
     * @param before what the endpoint held before the change
     */
    default List<WantedObject> harmed(Map<ObjectKey, JsonNode> before, List<WantedObject> wanted) {
        return List.of();
    }

    /** The objects that a system holds but did not take into service; they are sent again from time to time. */
    default Set<ObjectKey> idle(URI system, List<WantedObject> wanted) throws BackendException {
        return Set.of();
    }

    /** Called before each change with the new configuration, for what the client needs beside objects, such as the name of a login. */
    default void configure(ConfigNode configuration) throws BackendException {}

    /** How many objects one {@link #read} of a comparison gets. Always the same answer. */
    default int readsAtOnce() {
        return 50;
    }

    /**
     * Refuses writes that an endpoint would accept and then not carry out as they are meant. Called before the first write of each change
     * and repair, while no other target writes to the system. Changes nothing.
     */
    default void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendException {}

    /**
     * Repeats those refusals of {@link Translation#combine} that protect other targets, which may have written since the translation.
     * Called together with {@link #check}.
     *
     * @param puts has only the objects that are about to be written, and no configuration; only its refusals count
     */
    default void checkOtherTargets(Combination puts) {}

    /**
     * Begins the writes of one change at an endpoint. Not called if there is nothing to write.
     *
     * @param transaction empty for a repair, and if the server does not say
     * @return empty if each write stands alone; then {@link #put} and {@link #delete} are called
     */
    default Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) throws BackendException {
        return Optional.empty();
    }

    /**
     * What these writes would change, for people. Has no side effects and shows no secret. May be called during a change.
     *
     * @return empty to let the kit list the names of the objects; an empty text if nothing would change
     */
    default Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        return Optional.empty();
    }

    /** Previews a change for a client whose writes depend on the kind of change. */
    default Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeInfo change)
            throws BackendException {
        return preview(endpoint, puts, deletes);
    }

    /**
     * Splits these writes into batches that stand alone: an accepted one is not rolled back. Between two, other targets get the system, and
     * a long change is answered as unfinished. Source: ADR 129.
     *
     * @return each key once, with the most urgent batch first; empty for an atomic change
     */
    default List<List<ObjectKey>> split(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        return List.of();
    }

    /**
     * For a preview: refuses the deletions that the change would refuse. Has no side effects. May be called during a change.
     *
     * @param deletes at least one
     * @param written the objects that the change writes. One that moves has the key that the ledger has for it now
     * @param released the objects that it releases
     */
    default void previewDeletions(
            URI endpoint, List<ObjectKey> deletes, List<ObjectKey> written, List<ObjectKey> released)
            throws BackendException {}

    /**
     * Why a system that has accepted these objects is not ready yet; empty if it is ready. Until then its status is {@code waiting}.
     * Asked after each change and each check.
     */
    default Optional<String> notReady(URI system, List<WantedObject> wanted) throws BackendException {
        return Optional.empty();
    }

    /**
     * What is not in effect of a target's objects, by what the client saw last at their system. Calls no system. The server reads remarks
     * after each change only, so say it in {@link #notReady} too.
     *
     * @param accepted gives the objects as the system accepted them last
     */
    default List<Remark> remarks(URI system, Supplier<List<WantedObject>> accepted) {
        return List.of();
    }

    /**
     * As {@link #remarks(URI, Supplier)}, for a client whose remarks are about nodes that are the origin of no object.
     *
     * @param configuration what the target accepted last
     */
    default List<Remark> remarks(URI system, Supplier<List<WantedObject>> accepted, ConfigNode configuration) {
        return remarks(system, accepted);
    }

    /** What people should know before they commit these changes, as in {@link Forecast}. Asks no system. */
    default List<String> warnings(List<ObjectChange> changes) {
        return List.of();
    }

    /** What the log calls an object that was written or deleted. */
    default String nameInLog(ObjectKey key) {
        return key.toString();
    }

    /** What the system calls itself, such as a database's id; empty if it has no such name. Only reads. */
    default Optional<String> identity(URI system) throws BackendException {
        return Optional.empty();
    }

    /**
     * A text that changes whenever the system starts, such as the id of its process; empty if the client knows none. By it the kit notices a
     * restart that has made no request fail.
     */
    default Optional<String> run(URI system) throws BackendException {
        return Optional.empty();
    }

    /**
     * The names of the objects of a readable kind that a system has, whoever made them. By them the kit finds the objects that were meant
     * for another system, and tells no system a name that it does not know.
     */
    default Collection<String> names(URI system, ObjectKind kind) throws BackendException {
        return List.of();
    }

    /** The nodes that a configuration suspends, and to which the accepted objects still give service. Calls no system. */
    default List<Path> suspensions(List<WantedObject> accepted, ConfigNode configuration) {
        List<WantedObject> next = withSuspensions(accepted, configuration);
        return IntStream.range(0, accepted.size())
                .filter(i -> !accepted.get(i).equals(next.get(i)))
                .mapToObj(i -> accepted.get(i).origin())
                .toList();
    }
}
