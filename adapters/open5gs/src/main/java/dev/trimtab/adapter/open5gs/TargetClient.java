package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Reads and writes the subscribers of one target. */
final class TargetClient implements SystemClient {
    static final String SESSION_LASTS =
            "Open5GS neither changes nor ends a running session: it lasts until the device attaches again.";

    private static final String IMPORT_IT = "; 'trimtab import' takes it over as it is";

    private final TargetId target;
    private final Connections connections;
    private final Open5gsClient.Shared shared;

    /** The cards that the last write to each database has suspended. */
    private final Map<URI, List<Path>> suspended = new ConcurrentHashMap<>();

    TargetClient(TargetId target, Connections connections, Open5gsClient.Shared shared) {
        this.target = target;
        this.connections = connections;
        this.shared = shared;
    }

    Connections connections() {
        return connections;
    }

    /** The database, once it has answered. */
    Database connect(URI address) throws BackendException {
        Database database = connections.database(address);
        shared.owners().identify(database);
        return database;
    }

    boolean isOfOthers(URI database, String imsi) {
        return shared.owners().isOfOthers(target, database, imsi);
    }

    /** Reads documents, and notes their sequence numbers. */
    Map<String, SubscriberDocument> documents(Database database, Collection<String> imsis) throws BackendException {
        Map<String, SubscriberDocument> documents = database.read(imsis);
        shared.numbers().note(documents.values());
        return documents;
    }

    /** Notes the present sequence numbers of cards that come from another database. One that is away has its last notes. */
    void followMove(URI to, Collection<String> imsis) {
        for (URI from : shared.owners().otherDatabases(target, to, imsis)) {
            try {
                var _ = documents(connections.database(from), imsis);
            } catch (BackendException _) {
                // its own status says why
            }
        }
    }

    @Override
    public List<ObjectKind> kinds() {
        return Open5gsClient.KINDS;
    }

    @Override
    public void configure(ConfigNode configuration) throws BackendException {
        connections.configure(configuration);
    }

    @Override
    public int readsAtOnce() {
        return Database.PORTION;
    }

    /** A document that cannot be understood is an empty object. */
    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        Database database = connections.database(endpoint);
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (List<String> imsis :
                Database.portions(keys.stream().map(ObjectKey::name).toList())) {
            for (SubscriberDocument found : documents(database, imsis).values()) {
                try {
                    if (found.exists()) {
                        held.put(
                                Subscriber.key(endpoint, found.imsi()),
                                found.read().body());
                    }
                } catch (SubscriberDocument.UnreadableException _) {
                    held.put(Subscriber.key(endpoint, found.imsi()), JsonNodeFactory.instance.objectNode());
                }
            }
        }
        return held;
    }

    /** Refuses the subscribers that may not be adopted. */
    @Override
    public Map<ObjectKey, JsonNode> find(URI endpoint, List<WantedObject> objects) throws BackendException {
        Database database = connect(endpoint);
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (List<WantedObject> portion : Database.portions(objects)) {
            Map<String, SubscriberDocument> documents = database.read(
                    portion.stream().map(object -> object.key().name()).toList());
            for (WantedObject object : portion) {
                SubscriberDocument found =
                        Objects.requireNonNull(documents.get(object.key().name()));
                if (isOfOthers(endpoint, found.imsi())) {
                    throw new BackendRefusedException(object.key() + " belongs to another target");
                }
                if (found.exists()) {
                    held.put(
                            object.key(),
                            adopt(found, Subscriber.of(object.body())).body());
                }
            }
        }
        return held;
    }

    /** Only the holder of a card knows its K. So a document with that K is this card's, and one with another is not. */
    static void requireSameCard(SubscriberDocument found, Subscriber wanted) throws BackendRefusedException {
        Secrets secrets = wanted.secrets();
        if (secrets != null
                && !secrets.k().equals(Secrets.MASK)
                && !secrets.k().equals(found.secrets().k())) {
            throw new BackendRefusedException(
                    "the database has a subscriber " + found.imsi() + " with another key" + IMPORT_IT);
        }
    }

    /** An undo could not bring back a session with its PCC rules, so an adoption drops none. */
    private static Subscriber adopt(SubscriberDocument found, Subscriber wanted) throws BackendRefusedException {
        Subscriber held = understand(found);
        requireSameCard(found, wanted);
        if (held.sessions().size() > wanted.sessions().size()) {
            throw new BackendRefusedException("the database has the subscriber " + found.imsi()
                    + " with more sessions than its groups give it" + IMPORT_IT);
        }
        return held;
    }

    static Subscriber understand(SubscriberDocument found) throws BackendRefusedException {
        try {
            return found.read();
        } catch (SubscriberDocument.UnreadableException e) {
            throw new BackendRefusedException(found.describe(e));
        }
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        return Subscriber.of(sent).isHeldBy(Subscriber.of(held));
    }

    /** Shows the refusals of {@link #find}. The kit lists the names. */
    @Override
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        List<WantedObject> added = puts.stream()
                .filter(object -> Open5gsClient.isSubscriber(object)
                        && shared.context()
                                .owner(object.key())
                                .filter(target::equals)
                                .isEmpty())
                .toList();
        if (!added.isEmpty()) {
            var _ = find(endpoint, added);
        }
        return Optional.empty();
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        return Optional.of(batch(endpoint));
    }

    private SubscriberBatch batch(URI endpoint) {
        return new SubscriberBatch(this, shared, endpoint, cards -> suspended.put(endpoint, cards));
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        SubscriberBatch batch = batch(object.key().endpoint());
        batch.put(object, isKnown);
        batch.commit();
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        SubscriberBatch batch = batch(key.endpoint());
        batch.delete(key);
        batch.commit();
    }

    @Override
    public Optional<String> notReady(URI system, List<WantedObject> wanted) throws BackendException {
        var _ = connect(system);
        return Optional.empty();
    }

    @Override
    public List<Remark> remarks(URI system, Supplier<List<WantedObject>> accepted) {
        return suspended.getOrDefault(system, List.of()).stream()
                .map(card -> new Remark(card, Remark.Status.DIFFERS, SESSION_LASTS, "the session that it has, if any"))
                .toList();
    }

    @Override
    public void close() {
        connections.close();
    }
}
