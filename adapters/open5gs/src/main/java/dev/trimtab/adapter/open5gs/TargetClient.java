package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the subscribers of one target. */
final class TargetClient implements SystemClient {
    private final TargetId target;
    private final Connections connections;
    private final Open5gsClient.Shared shared;

    private final Map<URI, ChangeRemarks> remarks = new ConcurrentHashMap<>();
    /** The sessions of the subscribers from which the last import has taken one, until it is delivered. */
    private final Map<ObjectKey, Set<String>> imported = new ConcurrentHashMap<>();

    private volatile JsonNode configured = MissingNode.getInstance();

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
        shared.context().requireRecognised(address);
        Database database = connections.database(address);
        shared.owners().identify(database);
        return database;
    }

    Detachments detachments(URI address) throws BackendException {
        return new Detachments(
                connections.database(address),
                connections.cores(address),
                shared.context().fence());
    }

    boolean isOfOthers(URI database, String imsi) {
        return shared.owners().isOfOthers(target, database, imsi);
    }

    boolean isUsedByOthers(URI database) {
        return shared.owners().isUsedByOthers(target, database);
    }

    /** Whether any target has this subscriber. */
    boolean isClaimed(URI database, String imsi) {
        return shared.owners().has(target, database, imsi) || isOfOthers(database, imsi);
    }

    /** Whether a database has had this subscriber of ours. */
    boolean wasDelivered(ObjectKey key) {
        return shared.context().accepted(key).isPresent();
    }

    void noteImport(List<WantedObject> subscribers) {
        imported.clear();
        for (WantedObject object : subscribers) {
            Set<String> sessions = Subscriber.of(object.body()).sessionKeys();
            shared.context()
                    .accepted(object.key())
                    .filter(was -> !sessions.containsAll(Subscriber.of(was).sessionKeys()))
                    .ifPresent(_ -> imported.put(object.key(), sessions));
        }
    }

    /** Whether this write takes in that others have removed a session. It returns true only once. */
    boolean takeImport(ObjectKey key, Subscriber wanted) {
        return !imported.isEmpty() && imported.remove(key, wanted.sessionKeys());
    }

    /** Reads documents, and notes their sequence numbers. */
    Map<String, SubscriberDocument> documents(Database database, Collection<String> imsis) throws BackendException {
        Map<String, SubscriberDocument> documents = database.read(imsis);
        shared.numbers().note(documents.values());
        return documents;
    }

    /** The present sequence numbers of cards that come from another database, by {@link Secrets#card}. They are noted too. */
    Map<String, Long> numbersElsewhere(URI to, Collection<String> imsis) {
        Map<String, Long> numbers = new HashMap<>();
        for (URI from : shared.owners().otherDatabases(target, to, imsis)) {
            try {
                SequenceNumbers.of(documents(connections.database(from), imsis).values())
                        .forEach((card, number) -> numbers.merge(card, number, Math::max));
            } catch (BackendException _) {
                // A database that is down has only its last notes. Its own status says why.
            }
        }
        return numbers;
    }

    @Override
    public List<ObjectKind> kinds() {
        return Open5gsClient.KINDS;
    }

    /** As the shared client does. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    @Override
    public void configure(ConfigNode configuration) throws BackendException {
        connections.configure(configuration);
        configured = configuration.subtree();
    }

    Relocation relocation() {
        return new Relocation(target, configured, shared.context(), shared.owners(), shared.forgotten());
    }

    @Override
    public Optional<String> identity(URI database) throws BackendException {
        return connections.database(database).identity();
    }

    @Override
    public Optional<String> run(URI database) throws BackendException {
        return connections.database(database).process();
    }

    @Override
    public Collection<String> names(URI database, ObjectKind kind) throws BackendException {
        return connections.database(database).list(DatabaseInspector.DOCUMENTS_MAX).stream()
                .map(SubscriberDocument::imsiOf)
                .toList();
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

    /** Refuses the subscribers that may not be adopted. One that the adapter has created under another address stays its own. */
    @Override
    public Map<ObjectKey, JsonNode> find(URI endpoint, List<WantedObject> objects) throws BackendException {
        Database database = connect(endpoint);
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        List<String> missing = new ArrayList<>();
        Map<Path, String> refused = new HashMap<>();
        for (List<WantedObject> portion : Database.portions(objects)) {
            Map<String, SubscriberDocument> documents = database.read(
                    portion.stream().map(object -> object.key().name()).toList());
            for (WantedObject object : portion) {
                SubscriberDocument found =
                        Objects.requireNonNull(documents.get(object.key().name()));
                if (isOfOthers(endpoint, found.imsi())) {
                    refused.put(object.origin(), object.key() + " belongs to another target");
                } else if (!found.exists()) {
                    missing.add(found.imsi());
                } else if (shared.owners()
                        .atAlias(endpoint, found.imsi())
                        .filter(Provenance.CREATED::equals)
                        .isEmpty()) {
                    try {
                        held.put(
                                object.key(),
                                (shared.owners().atAlias(endpoint, found.imsi()).isPresent()
                                                ? found.readOrRefuse()
                                                : Adoption.check(found, Subscriber.of(object.body())))
                                        .body());
                    } catch (BackendRefusedException e) {
                        refused.put(object.origin(), e.reason());
                    }
                }
            }
        }
        relocation().requireCopied(endpoint, missing);
        if (!refused.isEmpty()) {
            throw BackendRefusedException.ofNodes(refused);
        }
        return held;
    }

    @Override
    public List<WantedObject> withSuspensions(List<WantedObject> accepted, ConfigNode configuration) {
        Set<Path> barred = configuration.entries(Core.SITES, "site-id").stream()
                .flatMap(site -> site.entries("sim-card", "sim-id").stream())
                .filter(card -> !CardTranslation.isActive(card))
                .map(ConfigNode::path)
                .collect(Collectors.toSet());
        return accepted.stream()
                .map(object -> barred.contains(object.origin())
                        ? object.with(object.body().deepCopy().put("suspended", true))
                        : object)
                .toList();
    }

    /** The key K shows that a document is the card's. */
    @Override
    public Set<Path> suspendAsFound(URI system, List<WantedObject> wanted, ConfigNode configuration, Set<Path> nodes)
            throws BackendException {
        Set<Path> suspended = new HashSet<>();
        for (WantedObject card : wanted.stream()
                .filter(object -> nodes.contains(object.origin()))
                .toList()) {
            Database database = connect(system);
            List<String> imsi = List.of(card.key().name());
            SubscriberDocument found =
                    Objects.requireNonNull(database.read(imsi).get(imsi.getFirst()));
            if (found.isActive()) {
                Adoption.requireSameCard(found, Subscriber.of(card.body()));
                var _ = detachments(system).prepare(List.of(found));
                shared.context().fence().check();
                database.write(List.of(DocumentWrites.suspend(found)));
                detachments(system).send(imsi);
            }
            if (found.exists()) {
                suspended.add(card.origin());
            }
        }
        return suspended;
    }

    @Override
    public boolean onlyRemoves(JsonNode accepted, JsonNode wanted) {
        return Subscriber.of(wanted).isSuspended() || SystemClient.super.onlyRemoves(accepted, wanted);
    }

    @Override
    public List<Inspector.Difference> revocations(URI system, List<WantedObject> wanted, ConfigNode configuration)
            throws BackendException {
        List<Inspector.Difference> revoked = new ArrayList<>();
        for (List<WantedObject> active : Database.portions(wanted.stream()
                .filter(object -> Open5gsClient.isSubscriber(object)
                        && !Subscriber.of(object.body()).isSuspended())
                .toList())) {
            Map<String, SubscriberDocument> found = connections
                    .database(system)
                    .read(active.stream().map(object -> object.key().name()).toList());
            active.stream()
                    .filter(object -> !Objects.requireNonNull(
                                    found.get(object.key().name()))
                            .isActive())
                    .forEach(object -> revoked.add(new Inspector.Difference(
                            object.origin().child("status"), new TextNode("suspended"), null)));
        }
        return revoked;
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return member.equals("keys") || member.equals("msisdn");
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        return Subscriber.of(sent).isHeldBy(Subscriber.of(held));
    }

    /** Tells an adoption from a creation, and shows the refusals of {@link #find}. */
    @Override
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeInfo change)
            throws BackendException {
        List<WantedObject> added = puts.stream()
                .filter(object -> Open5gsClient.isSubscriber(object)
                        && !shared.owners().has(target, endpoint, object.key().name()))
                .toList();
        Map<ObjectKey, String> lines = new LinkedHashMap<>();
        BiConsumer<ObjectKey, String> add = (key, verb) -> lines.put(key, verb + " subscriber " + key.name());
        puts.stream().filter(Open5gsClient::isSubscriber).forEach(object -> add.accept(object.key(), "update"));
        added.forEach(object -> add.accept(object.key(), "create"));
        if (!added.isEmpty()) {
            Map<ObjectKey, JsonNode> found = find(endpoint, added);
            for (String imsi : stayingDeleted(endpoint, added, change)) {
                lines.put(Subscriber.key(endpoint, imsi), "skip subscriber " + imsi + ", which somebody has deleted");
            }
            added.stream()
                    .filter(object -> found.containsKey(object.key()))
                    .forEach(object -> lines.put(
                            object.key(), Adoption.line(object, Objects.requireNonNull(found.get(object.key())))));
        }
        // One database cannot tell a site that moves from one that is deleted. The effects of the change do.
        if (deletes.stream().noneMatch(key -> key.kind().equals(Core.CONNECTION))) {
            deletes.forEach(key -> add.accept(key, "delete"));
        }
        return Optional.of(lines.values().stream().map(line -> line + "\n").collect(Collectors.joining()));
    }

    /** The IMSIs for which a change creates no document, if they have none. */
    private Collection<String> stayingDeleted(URI endpoint, List<WantedObject> added, ChangeInfo change)
            throws BackendException {
        if (!change.undoesImport() && !(change.isUndo() && change.reportsDrift())) {
            return List.of();
        }
        Map<String, Subscriber> cards = added.stream()
                .collect(Collectors.toMap(object -> object.key().name(), object -> Subscriber.of(object.body())));
        return change.undoesImport() ? cards.keySet() : new Deletions(connections.database(endpoint)).byOthers(cards);
    }

    @Override
    public List<ObjectChange.Deleted> deletions(List<ObjectChange> changes) {
        return new ChangeEffects(target, shared.owners(), changes).deletions();
    }

    @Override
    public List<DestructiveEffect> effects(List<ObjectChange> changes) {
        return new ChangeEffects(target, shared.owners(), changes).destructive();
    }

    @Override
    public List<String> warnings(List<ObjectChange> changes) {
        List<String> warnings = new ArrayList<>(new ChangeEffects(target, shared.owners(), changes)
                .warnings(database -> Detachments.timing(database, connections.cores(database))));
        changes.stream()
                .map(change -> switch (change) {
                    case ObjectChange.Added(WantedObject after) ->
                        after.body().path(Core.UNUSED_OPTIONS).asText();
                    case ObjectChange.Updated(WantedObject _, WantedObject after) ->
                        after.body().path(Core.UNUSED_OPTIONS).asText();
                    case ObjectChange.Deleted _, ObjectChange.Released _ -> "";
                })
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .forEach(warnings::add);
        return warnings;
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        return Optional.of(batch(endpoint));
    }

    private SubscriberBatch batch(URI endpoint) {
        return new SubscriberBatch(this, shared, endpoint, remarksOf(endpoint));
    }

    private ChangeRemarks remarksOf(URI endpoint) {
        return remarks.computeIfAbsent(endpoint, _ -> new ChangeRemarks());
    }

    /** A move to another address is one batch, since it is refused as a whole. */
    @Override
    public List<List<ObjectKey>> split(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        List<ObjectKey> all = Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                .toList();
        List<List<ObjectKey>> batches = all.size() <= Pace.CARDS
                        || relocation()
                                .moves(
                                        endpoint,
                                        all.stream().map(ObjectKey::name).toList())
                ? List.of(all)
                : new BatchOrder(shared.context(), puts, deletes)
                        .split(connections.database(endpoint).cardsAtOnce());
        remarksOf(endpoint).expect(batches.size());
        return batches;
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
        Database database = connect(system);
        shared.pace(system).runIfFree(database, detachments(system)::finish);
        return Optional.empty();
    }

    @Override
    public List<Remark> remarks(URI system, Supplier<List<WantedObject>> accepted) {
        return remarksOf(system).all();
    }

    @Override
    public void close() {
        connections.close();
    }
}
