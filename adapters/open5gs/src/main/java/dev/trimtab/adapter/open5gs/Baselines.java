package dev.trimtab.adapter.open5gs;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Baseline}s of some cards, for one round of writes. A collection beside the subscribers has them, so they outlive a restore of the
 * server, and move with a dump of the database. They have no keys. Call {@link #save} before the subscribers are written.
 */
final class Baselines {
    static final String COLLECTION = "trimtab_baselines";

    /** Fingerprints of the documents that the adapter has made from the baseline. Any other has been edited since. */
    private static final String WRITTEN = "written";

    private static final String EDITS = "edits";

    /** The other fields of a deleted document. */
    private static final String REST = "rest";

    /** What others had made of a deleted document's sessions and total rate. */
    private static final String EDITED = "edited";

    /** If others had edited a deleted document's phone number: the fingerprint of the card's, and theirs. */
    private static final String EDITED_MSISDN = "edited_msisdn";

    private static final JsonWriterSettings WITH_TYPES =
            JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

    private final Database database;
    /** In the server's store: which baselines have sessions that their documents lack. */
    private final Notes needed;

    private final Map<String, String> needs = new HashMap<>();
    private final List<String> lost = new ArrayList<>();
    private final Map<String, BsonDocument> stored = new HashMap<>();
    private final List<WriteModel<BsonDocument>> writes = new ArrayList<>();

    /**
     * What a document becomes.
     *
     * @param fields its {@code ambr} and {@code slice}; empty if they stay
     */
    record Next(Subscriber subscriber, BsonDocument fields) {}

    /** @param cards by {@link Secrets#card} */
    Baselines(Database database, Notes needed, Collection<String> cards) throws BackendException {
        this.needed = needed;
        this.database = database;
        database.find(COLLECTION, Filters.in("_id", cards)).forEach(one -> stored.put(Fields.text(one, "_id"), one));
    }

    static Baselines of(Database database, Notes needed, Collection<SubscriberDocument> documents)
            throws BackendException {
        return new Baselines(
                database,
                needed,
                documents.stream()
                        .filter(SubscriberDocument::exists)
                        .map(Baselines::card)
                        .toList());
    }

    /**
     * @param before as it was last accepted; null at an adoption
     * @param isImport whether the change takes in that others have removed a session
     */
    Next update(
            SubscriberDocument found,
            Subscriber held,
            @Nullable Subscriber before,
            Subscriber wanted,
            boolean keepsDrift,
            boolean isImport) {
        BsonDocument record = record(card(found));
        var edits = new KeptEdits(keepsDrift ? Fields.texts(record, EDITS) : List.of());
        Subscriber next = wanted;
        if (keepsDrift && before != null) {
            next = edits.merge(before, wanted, held, isImport);
        } else if (keepsDrift && Fields.texts(record, WRITTEN).contains(fingerprint(found.document()))) {
            next = restore(record, wanted); // an earlier attempt has inserted it
        }
        checkLoss(found.imsi(), card(found));
        if (CardTranslation.problem(next.sessions()).isPresent()
                || (record.isEmpty() && before == null && next.isServedBy(held))) {
            return new Next(next, new BsonDocument());
        }
        Baseline baseline = baseline(found, before);
        if (before != null) {
            held.oldAddresses().stream().filter(before.addresses()::contains).forEach(baseline::noteImported);
        }
        String present = fingerprint(found.document());
        BsonDocument fields = baseline.render(next, held.sessions());
        boolean differs = !fingerprint(fields).equals(present);
        if (differs && before == null && next.isServedBy(held)) {
            baseline.take(found.document()); // an adoption does not take back what an earlier owner has set
            fields = baseline.render(next, held.sessions());
        }
        Secrets secrets = next.secrets();
        String card = secrets == null || next.keys().equals(held.keys()) ? card(found) : secrets.card(found.imsi());
        if (!next.sessionKeys().containsAll(held.sessionKeys())) {
            needs.put(name(card), "true");
        }
        if (differs || !card.equals(card(found)) || !edits.stored().equals(Fields.texts(record, EDITS))) {
            put(
                    card,
                    baseline.stored()
                            .append(EDITS, Fields.texts(edits.stored()))
                            .append(WRITTEN, Fields.texts(List.of(fingerprint(fields), unwritten(present, before)))));
        }
        return new Next(next, differs ? fields : new BsonDocument());
    }

    /** Keeps a document that is about to be deleted, but for what the card and the core give it. */
    void delete(SubscriberDocument found, @Nullable Subscriber before) throws BackendRefusedException {
        needs.put(name(card(found)), "true");
        BsonDocument rest = found.document().clone();
        rest.keySet().removeAll(SubscriberDocument.OF_THE_CORE);
        List.of("security", "slice", "ambr").forEach(rest::remove);
        if (before == null || !before.msisdn().isEmpty()) {
            rest.put(
                    "msisdn",
                    Fields.texts(Fields.texts(rest, "msisdn").stream().skip(1).toList()));
        }
        List<String> number = before == null || before.hasMsisdnOf(found.readOrRefuse())
                ? List.of()
                : List.of(before.msisdn(), found.secrets().msisdn());
        put(
                card(found),
                baseline(found, before)
                        .stored()
                        .append(REST, rest)
                        .append(EDITED_MSISDN, Fields.texts(number))
                        .append(EDITS, Fields.texts(Fields.texts(record(card(found)), EDITS)))
                        .append(
                                EDITED,
                                new BsonString(before == null ? "" : KeptEdits.keep(before, found.readOrRefuse())))
                        .append(WRITTEN, Fields.texts(List.of(fingerprint(found.document())))));
    }

    /** The fields of a new document. A card that had one before gets its fields back. */
    Next insert(String imsi, String card, Subscriber wanted, boolean keepsDrift) {
        checkLoss(imsi, card);
        BsonDocument record = record(card).clone();
        if (!keepsDrift) {
            List.of(EDITS, EDITED, EDITED_MSISDN).forEach(record::remove);
        }
        Subscriber next = restore(record, wanted);
        BsonDocument rest = Fields.document(record, REST);
        var baseline = new Baseline(record);
        BsonDocument fields = rest.isEmpty() ? DocumentWrites.defaults() : rest.clone();
        fields.putAll(baseline.render(next, List.of()));
        if (!record.isEmpty()) {
            record.putAll(baseline.stored());
            put(card, record.append(WRITTEN, Fields.texts(List.of(fingerprint(fields)))));
        }
        return new Next(next, fields);
    }

    /** With what others had edited before the deletion. A card with a new phone number gets that one. */
    private static Subscriber restore(BsonDocument record, Subscriber wanted) {
        Subscriber next = KeptEdits.restore(Fields.text(record, EDITED), wanted);
        List<String> number = Fields.texts(record, EDITED_MSISDN);
        return number.size() == 2 && number.getFirst().equals(wanted.msisdn())
                ? next.withMsisdn(number.getLast())
                : next;
    }

    boolean has(String card) {
        return stored.containsKey(card);
    }

    /** The IMSIs whose baselines should be there, and are not. */
    List<String> lost() {
        return lost;
    }

    private void checkLoss(String imsi, String card) {
        if (!has(card) && needed.get(name(card)).filter(Boolean::parseBoolean).isPresent()) {
            lost.add(imsi);
            needs.put(name(card), "false");
        }
    }

    private String name(String card) {
        return Secrets.fingerprint(database.address().toString(), card);
    }

    /** Another write to the collection. */
    void add(WriteModel<BsonDocument> write) {
        writes.add(write);
    }

    void save() throws BackendException {
        if (!writes.isEmpty()) {
            database.write(COLLECTION, writes);
        }
        needed.putAll(needs);
    }

    private Baseline baseline(SubscriberDocument found, @Nullable Subscriber before) {
        BsonDocument record = record(card(found));
        var baseline = new Baseline(record);
        String present = fingerprint(found.document());
        if (Collections.disjoint(Fields.texts(record, WRITTEN), List.of(present, unwritten(present, before)))) {
            baseline.take(found.document());
        }
        return baseline;
    }

    /** Stands for a document whose write has failed. Once the change is accepted, the same document is somebody's edit. */
    private static String unwritten(String fingerprint, @Nullable Subscriber before) {
        return Secrets.fingerprint(fingerprint, before == null ? "" : before.service());
    }

    private static String fingerprint(BsonDocument document) {
        return Secrets.fingerprint(new BsonDocument("ambr", Fields.document(document, "ambr"))
                .append("slice", new BsonArray(Fields.array(document, "slice")))
                .toJson(WITH_TYPES));
    }

    private static String card(SubscriberDocument found) {
        return found.secrets().card(found.imsi());
    }

    private BsonDocument record(String card) {
        return stored.getOrDefault(card, new BsonDocument());
    }

    private void put(String card, BsonDocument record) {
        writes.add(new ReplaceOneModel<>(Filters.eq(card), record, new ReplaceOptions().upsert(true)));
    }
}
