package dev.trimtab.adapter.open5gs;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.mongodb.client.model.DeleteManyModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** The writes of one change to one database. It reads each document first, and writes only what differs. For one thread. */
final class SubscriberBatch implements Batch {
    private final TargetClient client;
    private final Open5gsClient.Shared shared;
    private final URI address;
    private final ChangeRemarks ofChange;
    private final Map<String, Put> puts = new LinkedHashMap<>();
    private final Set<String> deletes = new LinkedHashSet<>();
    private final List<Remark> remarks = new ArrayList<>();
    private final Map<Path, String> refused = new HashMap<>();

    /** The cards that the present portion suspends. */
    private final List<SubscriberDocument> suspended = new ArrayList<>();

    private boolean hasConnection;

    /** @param isRelease whether it only gives an adopted document its earlier settings back */
    private record Put(Subscriber subscriber, Path card, boolean isRelease) {}

    /** @param ofChange gets what is not in effect, after the commit */
    SubscriberBatch(TargetClient client, Open5gsClient.Shared shared, URI address, ChangeRemarks ofChange) {
        this.client = client;
        this.shared = shared;
        this.address = address;
        this.ofChange = ofChange;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) {
        if (Open5gsClient.isSubscriber(object)) {
            puts.put(object.key().name(), new Put(Subscriber.of(object.body()), object.origin(), false));
        } else {
            hasConnection = true;
        }
    }

    @Override
    public void release(ObjectKey key, Optional<WantedObject> original) {
        original.ifPresent(
                object -> puts.put(key.name(), new Put(Subscriber.of(object.body()), object.origin(), true)));
    }

    /** A change of the address that is rolled back leaves the documents to the old address. */
    @Override
    public void delete(ObjectKey key) {
        if (shared.context().accepted(key).isPresent()
                || shared.owners().atAlias(address, key.name()).isEmpty()) {
            deletes.add(key.name());
        }
    }

    @Override
    public void commit() throws BackendException {
        if (!deletes.isEmpty() || puts.values().stream().anyMatch(Put::isRelease)) {
            Set<String> leaving = client.relocation().leaving(address);
            deletes.removeAll(leaving);
            puts.entrySet().removeIf(put -> put.getValue().isRelease && leaving.contains(put.getKey()));
        }
        if (!hasConnection && puts.isEmpty() && deletes.isEmpty()) {
            return;
        }
        for (Core core : hasConnection ? client.connections().cores(address) : List.<Core>of()) {
            for (URI server : core.metrics().values()) {
                client.connections().requireRoute(server);
            }
        }
        Database database = client.connect(address);
        checkAddresses(database);
        requireNoRefusal();
        for (List<String> imsis : Lists.partition(List.copyOf(deletes), database.cardsAtOnce())) {
            shared.pace(address).run(database, () -> delete(database, imsis));
        }
        requireNoRefusal(); // a card that stays may have an address that another is to get

        for (List<String> imsis : Lists.partition(List.copyOf(puts.keySet()), database.cardsAtOnce())) {
            putOrRefuse(database, imsis);
        }
        requireNoRefusal();
        ofChange.add(puts.values().stream().map(Put::card).collect(Collectors.toSet()), remarks);
    }

    @Override
    public boolean hasKept(ObjectKey key) {
        return !deletes.contains(key.name());
    }

    /** The kit then repeats the batch without these cards. */
    private void requireNoRefusal() throws BackendRefusedException {
        if (!refused.isEmpty()) {
            throw BackendRefusedException.ofNodes(refused);
        }
    }

    private void refuse(String imsi, String reason) {
        refused.put(shared.context().origin(Subscriber.key(address, imsi)).orElseThrow(), reason);
    }

    /** Whether what others have done to a document has to stay. */
    private boolean keepsDrift(String imsi) {
        ObjectKey key = Subscriber.key(address, imsi);
        return accepted(imsi).isPresent()
                ? !shared.context().correctsDrift(key)
                : shared.context().undoesImport(key);
    }

    private boolean reportsDrift(String imsi) {
        return !shared.context().correctsDrift(Subscriber.key(address, imsi));
    }

    /** The note names what was asked, so that each change has a remark of its own. */
    private void noteDrift(String imsi) {
        remarks.add(new Remark(
                putOf(imsi).card,
                Remark.Status.DIFFERS,
                "Somebody has changed or deleted the subscriber in the database; 'trimtab drift' shows it.",
                "what the database has, in place of " + wanted(imsi).service()));
    }

    /** Finds the subscriber also under another address of this database, so that a new first host adopts nothing anew. */
    private Optional<Subscriber> accepted(String imsi) {
        return Stream.concat(Stream.of(address), shared.owners().aliases(address))
                .flatMap(one -> shared.context().accepted(Subscriber.key(one, imsi)).stream())
                .findFirst()
                .map(Subscriber::of);
    }

    private Subscriber wanted(String imsi) {
        return putOf(imsi).subscriber;
    }

    private Put putOf(String imsi) {
        return Objects.requireNonNull(puts.get(imsi));
    }

    /** The model keeps the addresses of one site apart. Other sites, other targets and foreign subscribers may share the database. */
    private void checkAddresses(Database database) throws BackendException {
        Map<String, Set<String>> wanted = new HashMap<>();
        puts.keySet()
                .forEach(imsi -> wanted(imsi).sessions().stream()
                        .map(Session::address)
                        .filter(fixed -> !fixed.isEmpty())
                        .forEach(fixed -> wanted.computeIfAbsent(fixed, _ -> new HashSet<>())
                                .add(imsi)));
        for (List<String> portion : Database.portions(List.copyOf(wanted.keySet()))) {
            Map<String, Set<String>> holders = database.holders(portion);
            for (String fixed : portion) {
                Set<String> before = holders.getOrDefault(fixed, Set.of());
                Set<String> after = new HashSet<>(wanted.getOrDefault(fixed, Set.of()));
                before.stream()
                        .filter(imsi -> !puts.containsKey(imsi) && !deletes.contains(imsi))
                        .forEach(after::add);
                if (after.size() > 1 && !before.containsAll(after)) {
                    Sets.difference(after, before)
                            .forEach(imsi -> refuse(
                                    imsi, "another subscriber in " + address + " has the fixed address " + fixed));
                }
            }
        }
    }

    private void delete(Database database, List<String> imsis) throws BackendException {
        List<SubscriberDocument> own = new ArrayList<>();
        Collection<SubscriberDocument> documents =
                client.documents(database, imsis).values();
        for (SubscriberDocument found : documents) {
            // After a change that failed, the document under a new name may be somebody else's.
            if (found.exists()
                    && (accepted(found.imsi()).isPresent()
                            || DocumentWrites.id(found.imsi())
                                    .equals(found.document().get("_id")))) {
                try {
                    Subscriber held = found.readOrRefuse();
                    if (reportsDrift(found.imsi())) {
                        Deletions.requireSameKeys(
                                found.imsi(), held, accepted(found.imsi()).orElse(held));
                    }
                    own.add(found);
                } catch (BackendRefusedException e) {
                    refuse(found.imsi(), e.reason());
                }
            }
        }
        shared.context().fence().check();
        shared.numbers().keep(database, own);
        shared.formerCards().note(shared.context(), address, imsis);
        Baselines baselines = Baselines.of(database, shared.baselines(), own);
        for (SubscriberDocument found : own) {
            baselines.delete(found, accepted(found.imsi()).orElse(null));
        }
        documents.forEach(
                found -> accepted(found.imsi()).ifPresent(card -> baselines.add(Deletions.note(found, card))));
        save(baselines);
        Detachments detachments = client.detachments(address);
        var _ = detachments.prepare(own); // a deleted card has no node for a remark
        remove(database, own.stream().map(found -> found.document().get("_id")).toList());
        detachments.send(imsis);
    }

    private void remove(Database database, List<BsonValue> ids) throws BackendException {
        if (!ids.isEmpty()) {
            write(database, List.of(new DeleteManyModel<>(Filters.in("_id", ids))));
        }
    }

    /** If the collection's validator refuses a bulk write, each half is tried by itself. */
    private void putOrRefuse(Database database, List<String> imsis) throws BackendException {
        try {
            shared.pace(address).run(database, () -> put(database, imsis));
        } catch (BackendRefusedException e) {
            if (imsis.size() == 1) {
                refuse(imsis.getFirst(), e.reason() + ": " + imsis.getFirst());
            } else {
                putOrRefuse(database, imsis.subList(0, imsis.size() / 2));
                putOrRefuse(database, imsis.subList(imsis.size() / 2, imsis.size()));
            }
        }
    }

    private void put(Database database, List<String> imsis) throws BackendException {
        suspended.clear();
        List<WriteModel<BsonDocument>> updates = new ArrayList<>();
        List<BsonValue> leftovers = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        Map<String, Long> elsewhere = client.numbersElsewhere(
                address, imsis.stream().filter(imsi -> accepted(imsi).isEmpty()).toList());
        Collection<SubscriberDocument> documents =
                client.documents(database, imsis).values();
        Baselines baselines = Baselines.of(database, shared.baselines(), documents);
        for (SubscriberDocument found : documents) {
            Subscriber wanted = wanted(found.imsi());
            if (found.exists()) {
                try {
                    update(found, wanted, baselines).ifPresent(updates::add);
                    DocumentWrites.raise(found, elsewhere).ifPresent(updates::add);
                    if (!wanted.isSuspended()) {
                        leftovers.addAll(found.leftovers());
                    }
                } catch (BackendRefusedException e) {
                    refuse(found.imsi(), e.reason());
                }
            } else if (keepsDrift(found.imsi())) {
                noteDrift(found.imsi());
            } else if (!putOf(found.imsi()).isRelease) {
                missing.add(found.imsi());
            }
        }
        save(baselines);
        remove(database, leftovers);
        Detachments detachments = client.detachments(address);
        Optional<String> lasts = detachments.prepare(suspended);
        write(database, updates);
        detachments.send(
                imsis.stream().filter(imsi -> wanted(imsi).isSuspended()).toList());
        lasts.ifPresent(reason -> suspended.forEach(found -> remarks.add(new Remark(
                putOf(found.imsi()).card,
                Remark.Status.DIFFERS,
                reason,
                "an attached device keeps its present session",
                true))));
        List<String> deleted = new Deletions(database)
                .byOthers(cards(missing.stream()
                        .filter(imsi -> reportsDrift(imsi) && shared.context().isUndo(Subscriber.key(address, imsi)))));
        deleted.forEach(this::noteDrift);
        missing.removeAll(deleted);
        if (!missing.isEmpty()) {
            insert(database, missing);
        }
    }

    private Map<String, Subscriber> cards(Stream<String> imsis) {
        return imsis.collect(Collectors.toMap(imsi -> imsi, this::wanted));
    }

    private Optional<WriteModel<BsonDocument>> update(SubscriberDocument found, Subscriber wanted, Baselines baselines)
            throws BackendException {
        Optional<Subscriber> accepted = accepted(found.imsi());
        boolean isRepair = accepted.filter(before -> before.agreesWith(wanted) && wanted.agreesWith(before))
                .isPresent();
        Subscriber held;
        try {
            held = found.read();
        } catch (SubscriberDocument.UnreadableException e) {
            if (isRepair || putOf(found.imsi()).isRelease) {
                return Optional.empty(); // it is an alarm, and holds up no other subscriber
            }
            throw new BackendRefusedException(found.describe(e));
        }
        if (accepted.isEmpty()) {
            Adoption.requireSameCard(found, wanted); // it may have appeared since the kit looked
        }
        Baselines.Next planned = baselines.update(
                found,
                held,
                accepted.orElse(null),
                wanted,
                reportsDrift(found.imsi()),
                client.takeImport(Subscriber.key(address, found.imsi()), wanted));
        Subscriber next = planned.subscriber();
        if (isRepair && next.secrets() == null && !(next.keys().equals(held.keys()) && next.hasMsisdnOf(held))) {
            throw awaitingKeys();
        }
        if (wanted.isSuspended()
                && next.isSuspended()
                && !(held.isSuspended() && accepted.orElse(held).isSuspended())) {
            suspended.add(found);
        } else if (!wanted.agreesWith(next)) {
            noteDrift(found.imsi());
        }
        return DocumentWrites.update(
                found,
                held,
                planned,
                accepted.filter(before -> !before.msisdn().isEmpty()).isPresent());
    }

    private void insert(Database database, List<String> imsis) throws BackendException {
        Map<String, Long> first = new HashMap<>();
        for (String imsi : imsis) {
            first.put(secrets(imsi).card(imsi), secrets(imsi).firstSqn());
        }
        Map<String, Long> numbers = shared.numbers().next(database, first);
        var baselines = new Baselines(database, shared.baselines(), first.keySet());
        baselines.add(Deletions.forget(cards(imsis.stream())));
        var peers = new Peers(client, shared.context(), database);
        List<WriteModel<BsonDocument>> inserts = new ArrayList<>();
        for (String imsi : imsis) {
            Secrets secrets = secrets(imsi);
            Baselines.Next next = baselines.insert(imsi, secrets.card(imsi), wanted(imsi), reportsDrift(imsi));
            if (!baselines.has(secrets.card(imsi))) {
                peers.copyDefaultSlices(wanted(imsi), next.fields());
            }
            if (!wanted(imsi).agreesWith(next.subscriber())) {
                noteDrift(imsi);
            }
            inserts.add(DocumentWrites.insert(
                    imsi,
                    wanted(imsi),
                    Objects.requireNonNull(next.subscriber().secrets()),
                    Objects.requireNonNull(numbers.get(secrets.card(imsi))),
                    next.fields()));
        }
        save(baselines);
        write(database, inserts);
        shared.numbers().raise(numbers);
        shared.owners().identify(database); // the first insert makes the collection
    }

    private void save(Baselines baselines) throws BackendException {
        shared.context().fence().check();
        baselines.save();
        baselines
                .lost()
                .forEach(imsi -> remarks.add(new Remark(
                        putOf(imsi).card,
                        Remark.Status.DIFFERS,
                        "The collection trimtab_baselines has lost the subscriber's original settings. Check those that the model lacks, such as IPv6 addresses.",
                        "only what the configuration has")));
    }

    private Secrets secrets(String imsi) throws BackendUnavailableException {
        return Optional.ofNullable(wanted(imsi).secrets()).orElseThrow(SubscriberBatch::awaitingKeys);
    }

    private static BackendUnavailableException awaitingKeys() {
        return BackendUnavailableException.unfinished(
                "the adapter has restarted, and waits for the SIM keys of the configuration");
    }

    private void write(Database database, List<WriteModel<BsonDocument>> writes) throws BackendException {
        shared.context().fence().check();
        database.write(writes);
    }
}
