package dev.trimtab.adapter.open5gs;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.InsertOneModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.types.ObjectId;

/** Makes the writes for one subscriber. An update sets only what differs, and keeps every field that the model does not describe. */
final class DocumentWrites {
    /** With more, a network function that reads the document aborts. */
    private static final int MSISDNS_MAX = 2;

    private DocumentWrites() {}

    /** The same for each attempt, so that an insert which arrives late cannot make a second document. */
    static BsonValue id(String imsi) {
        return new BsonObjectId(new ObjectId(Secrets.fingerprint(imsi)));
    }

    /** What the WebUI gives a new document. */
    static BsonDocument defaults() {
        return new BsonDocument("schema_version", new BsonInt32(1))
                .append("msisdn", new BsonArray())
                .append("access_restriction_data", new BsonInt32(32))
                .append("subscriber_status", new BsonInt32(0))
                .append("operator_determined_barring", new BsonInt32(0))
                .append("network_access_mode", new BsonInt32(0))
                .append("subscribed_rau_tau_timer", new BsonInt32(12));
    }

    /** @param fields all but the card's own */
    static WriteModel<BsonDocument> insert(
            String imsi, Subscriber wanted, Secrets secrets, long sequenceNumber, BsonDocument fields) {
        var document = new BsonDocument("_id", id(imsi))
                .append("imsi", name(imsi, wanted))
                .append(
                        "security",
                        keys(secrets)
                                .append("amf", new BsonString(wanted.amf()))
                                .append("sqn", new BsonInt64(sequenceNumber)));
        document.putAll(fields);
        if (!secrets.msisdn().isEmpty()) {
            document.put("msisdn", numbers(secrets, fields, false));
        }
        return new InsertOneModel<>(document);
    }

    /**
     * Empty if the document has everything. The update matches nothing if somebody has edited the slices or the total rate since they were read.
     *
     * @param hadMsisdn whether the card had a phone number before this change
     */
    static Optional<WriteModel<BsonDocument>> update(
            SubscriberDocument found, Subscriber held, Baselines.Next next, boolean hadMsisdn) {
        Subscriber wanted = next.subscriber();
        BsonDocument document = found.document();
        var filter = new BsonDocument("_id", document.get("_id"));
        var set = new BsonDocument();
        if (wanted.isSuspended() != held.isSuspended()) {
            set.put("imsi", name(found.imsi(), wanted));
        }
        if (!wanted.amf().equals(held.amf())) {
            set.put("security.amf", new BsonString(wanted.amf()));
        }
        Secrets secrets = wanted.secrets();
        if (secrets != null && !wanted.keys().equals(held.keys())) {
            keys(secrets).forEach((field, value) -> set.put("security." + field, value));
        }
        if (secrets != null
                && (hadMsisdn || !secrets.msisdn().isEmpty())
                && !secrets.msisdn().equals(found.secrets().msisdn())) {
            set.put("msisdn", numbers(secrets, document, hadMsisdn));
        }
        next.fields()
                .keySet()
                .forEach(field -> filter.put(field, new BsonDocument("$eq", document.get(field, BsonNull.VALUE))));
        set.putAll(next.fields());
        return set.isEmpty()
                ? Optional.empty()
                : Optional.of(new UpdateOneModel<>(filter, new BsonDocument("$set", set)));
    }

    /**
     * Empty unless the card comes from a database that has counted further, as when this one is an older copy.
     *
     * @param elsewhere sequence numbers by {@link Secrets#card}
     */
    static Optional<WriteModel<BsonDocument>> raise(SubscriberDocument found, Map<String, Long> elsewhere) {
        long number =
                elsewhere.isEmpty() ? 0 : elsewhere.getOrDefault(found.secrets().card(found.imsi()), 0L);
        return number > found.sequenceNumber()
                ? Optional.of(new UpdateOneModel<>(
                        Filters.eq(found.document().get("_id")), Updates.max("security.sqn", number)))
                : Optional.empty();
    }

    /** Suspends a card, and changes nothing else. */
    static WriteModel<BsonDocument> suspend(SubscriberDocument found) {
        return new UpdateOneModel<>(
                Filters.eq(found.document().get("_id")),
                Updates.set("imsi", SubscriberDocument.SUSPENDED + found.imsi()));
    }

    /** The card's phone number, before the operator's own. */
    private static BsonArray numbers(Secrets secrets, BsonDocument document, boolean replacesFirst) {
        List<String> present = Fields.texts(document, "msisdn");
        return Fields.texts(Stream.concat(
                        Stream.of(secrets.msisdn()),
                        present.stream().skip(replacesFirst || present.size() >= MSISDNS_MAX ? 1 : 0))
                .filter(number -> !number.isEmpty())
                .distinct()
                .toList());
    }

    private static BsonString name(String imsi, Subscriber subscriber) {
        return new BsonString(subscriber.isSuspended() ? SubscriberDocument.SUSPENDED + imsi : imsi);
    }

    /** The core uses {@code opc} whenever it is a string, so the unused code is null. */
    private static BsonDocument keys(Secrets secrets) {
        return new BsonDocument("k", key(secrets.k()))
                .append("op", key(secrets.op()))
                .append("opc", key(secrets.opc()));
    }

    private static BsonValue key(String digits) {
        return digits.isEmpty() ? BsonNull.VALUE : new BsonString(digits.toUpperCase(Locale.ROOT));
    }
}
