package dev.trimtab.adapter.open5gs;

import com.google.common.collect.Streams;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.InsertOneModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonNumber;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.types.ObjectId;

/** Makes the writes for one subscriber. An update sets only what differs, and keeps every field that the model does not describe. */
final class DocumentWrites {
    private static final BsonInt32 IPV4 = new BsonInt32(1);
    private static final BsonInt32 NO_PRE_EMPTION = new BsonInt32(1);

    /** The first session is the default of a phone that names no DNN, so those for voice come last. */
    private static final Set<String> NEVER_DEFAULT = Set.of("ims", "sos");

    private static final Map<String, Function<Session, Long>> DIRECTIONS =
            Map.of("uplink", Session::uplink, "downlink", Session::downlink);

    private DocumentWrites() {}

    /** The same for each attempt, so that an insert which arrives late cannot make a second document. */
    static BsonValue id(String imsi) {
        return new BsonObjectId(new ObjectId(Secrets.fingerprint(imsi)));
    }

    /** A new document, with the defaults of the WebUI. */
    static WriteModel<BsonDocument> insert(String imsi, Subscriber wanted, Secrets secrets, long sequenceNumber) {
        var document = new BsonDocument("_id", id(imsi))
                .append("schema_version", new BsonInt32(1))
                .append("imsi", name(imsi, wanted))
                .append("msisdn", Fields.texts(secrets.msisdn().isEmpty() ? List.of() : List.of(secrets.msisdn())))
                .append(
                        "security",
                        keys(secrets)
                                .append("amf", new BsonString(wanted.amf()))
                                .append("sqn", new BsonInt64(sequenceNumber)))
                .append("access_restriction_data", new BsonInt32(32))
                .append("subscriber_status", new BsonInt32(0))
                .append("operator_determined_barring", new BsonInt32(0))
                .append("network_access_mode", new BsonInt32(0))
                .append("subscribed_rau_tau_timer", new BsonInt32(12));
        setSessions(document, wanted.sessions());
        return new InsertOneModel<>(document);
    }

    /**
     * Empty if the document has everything. The update matches nothing if somebody has edited the slices since they were read.
     *
     * @param hadMsisdn whether the card had a phone number before this change
     */
    static Optional<WriteModel<BsonDocument>> update(
            SubscriberDocument found, Subscriber held, Subscriber wanted, boolean hadMsisdn) {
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
            Stream<String> second = Fields.texts(document, "msisdn").stream().skip(1);
            set.put(
                    "msisdn",
                    Fields.texts(Stream.concat(Stream.of(secrets.msisdn()), second)
                            .filter(number -> !number.isEmpty())
                            .distinct()
                            .toList()));
        }
        if (!wanted.sessions().equals(held.sessions())) {
            BsonDocument edited = document.clone();
            setSessions(edited, wanted.sessions());
            DIRECTIONS.forEach((direction, rate) -> {
                if (haveSame(rate, held, wanted)) {
                    keepRates(direction, document, edited);
                } else if (ownTotal(found, held, direction) >= highest(rate, wanted.sessions())) {
                    keepRate(direction, document, edited);
                }
            });
            filter.put("slice", new BsonDocument("$eq", document.get("slice", BsonNull.VALUE)));
            set.append("slice", edited.get("slice")).append("ambr", edited.get("ambr"));
        }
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

    /** The total rate that the operator has set above those of the sessions; 0 if it follows them. */
    private static long ownTotal(SubscriberDocument found, Subscriber held, String direction) {
        long total = Rates.read(Fields.document(found.document(), "ambr"), direction);
        return total > highest(Objects.requireNonNull(DIRECTIONS.get(direction)), held.sessions()) ? total : 0;
    }

    /** The operator's own total rates that a session reaches. They follow the sessions from then on. */
    static List<String> lostTotals(SubscriberDocument found, Subscriber held, Subscriber wanted) {
        List<String> lost = new ArrayList<>();
        DIRECTIONS.forEach((direction, rate) -> {
            long total = ownTotal(found, held, direction);
            if (total > 0 && total <= highest(rate, wanted.sessions())) {
                lost.add(direction + " " + total + " bit/s");
            }
        });
        return lost.stream().sorted().toList();
    }

    private static boolean haveSame(Function<Session, Long> rate, Subscriber held, Subscriber wanted) {
        return held.sessions().size() == wanted.sessions().size()
                && wanted.sessions().stream()
                        .allMatch(one -> one.in(held.sessions()).map(rate).equals(Optional.of(rate.apply(one))));
    }

    /** Copies the limits of one direction between documents with the same sessions. The subscriber's own may differ from theirs. */
    private static void keepRates(String direction, BsonDocument from, BsonDocument to) {
        keepRate(direction, from, to);
        for (String list : List.of("slice", "session")) {
            Streams.forEachPair(
                    Fields.array(from, list).stream(),
                    Fields.array(to, list).stream(),
                    (one, other) -> keepRates(direction, one.asDocument(), other.asDocument()));
        }
    }

    private static void keepRate(String direction, BsonDocument from, BsonDocument to) {
        Optional.ofNullable(Fields.document(from, "ambr").get(direction))
                .ifPresent(rate -> Fields.ensure(to, "ambr").put(direction, rate));
    }

    private static long highest(Function<Session, Long> rate, List<Session> sessions) {
        return sessions.stream().mapToLong(rate::apply).max().orElse(0);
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

    private static void setSessions(BsonDocument document, List<Session> sessions) {
        Rates.write(document, highest(Session::uplink, sessions), highest(Session::downlink, sessions));
        Map<Integer, List<Session>> bySlice =
                sessions.stream().collect(Collectors.groupingBy(Session::slice, TreeMap::new, Collectors.toList()));
        BsonArray slices =
                merge(Fields.array(document, "slice"), SubscriberDocument::slice, bySlice, DocumentWrites::setSlice);
        // The UDR aborts for a subscriber without a default slice.
        if (!slices.isEmpty()
                && slices.stream()
                        .noneMatch(slice ->
                                BsonBoolean.TRUE.equals(slice.asDocument().get("default_indicator")))) {
            slices.getFirst().asDocument().put("default_indicator", BsonBoolean.TRUE);
        }
        document.put("slice", slices);
    }

    /**
     * Edits each entry that has a wanted key. Other entries take the remaining keys, so that a renamed slice or DNN keeps the fields that the
     * model does not describe. Only then are entries added or dropped.
     */
    private static <K, V> BsonArray merge(
            List<BsonValue> entries,
            Function<BsonDocument, K> keyOf,
            Map<K, V> wanted,
            BiConsumer<BsonDocument, V> edit) {
        Map<K, V> rest = new LinkedHashMap<>(wanted);
        List<Optional<V>> matches = entries.stream()
                .map(entry -> Optional.ofNullable(rest.remove(keyOf.apply(entry.asDocument()))))
                .toList();
        var unmatched = new ArrayDeque<>(rest.values());
        var merged = new BsonArray();
        for (int i = 0; i < entries.size() || !unmatched.isEmpty(); i++) {
            BsonDocument entry = i < entries.size() ? entries.get(i).asDocument() : new BsonDocument();
            V value = i < entries.size() ? matches.get(i).orElseGet(unmatched::poll) : unmatched.poll();
            if (value != null) {
                edit.accept(entry, value);
                merged.add(entry);
            }
        }
        return merged;
    }

    private static void setSlice(BsonDocument slice, List<Session> sessions) {
        Session first = sessions.getFirst();
        if (slice.isEmpty()) {
            slice.put("default_indicator", BsonBoolean.TRUE);
        }
        if (SubscriberDocument.slice(slice) != first.slice() || !slice.containsKey("sst")) {
            slice.append("sst", new BsonInt32(first.sst())).remove("sd");
            if (first.sd() != Session.NO_SD) {
                slice.put("sd", new BsonString("%06x".formatted(first.sd())));
            }
        }
        Map<String, Session> byDnn = new LinkedHashMap<>();
        sessions.stream()
                .sorted(Comparator.comparing(session -> NEVER_DEFAULT.contains(session.dnn())))
                .forEach(session -> byDnn.put(session.dnn(), session));
        slice.put(
                "session",
                merge(
                        Fields.array(slice, "session"),
                        session -> Fields.text(session, "name"),
                        byDnn,
                        DocumentWrites::setSession));
    }

    /** The UDR aborts for a session without a type or without the two flags of pre-emption. */
    private static void setSession(BsonDocument entry, Session session) {
        entry.put("name", new BsonString(session.dnn()));
        BsonDocument arp =
                Fields.ensure(Fields.ensure(entry, "qos").append("index", new BsonInt32(session.qci())), "arp");
        arp.put("priority_level", new BsonInt32(session.arp()));
        require(entry, "type", IPV4);
        require(arp, "pre_emption_capability", NO_PRE_EMPTION);
        require(arp, "pre_emption_vulnerability", NO_PRE_EMPTION);
        Rates.write(entry, session.uplink(), session.downlink());
        if (session.address().isEmpty()) {
            Fields.document(entry, "ue").remove("ipv4");
        } else {
            Fields.ensure(entry, "ue").put("ipv4", new BsonString(session.address()));
        }
        if (session.networks().isEmpty()) {
            entry.remove("ipv4_framed_routes");
        } else {
            entry.put("ipv4_framed_routes", Fields.texts(session.networks()));
        }
        entry.putIfAbsent("pcc_rule", new BsonArray());
    }

    /** Makes a field an int32, and keeps its value if it has one. */
    private static void require(BsonDocument holder, String field, BsonInt32 otherwise) {
        holder.put(
                field, holder.get(field) instanceof BsonNumber number ? new BsonInt32(number.intValue()) : otherwise);
    }
}
