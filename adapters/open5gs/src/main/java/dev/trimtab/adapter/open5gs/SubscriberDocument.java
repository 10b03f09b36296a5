package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonValue;

/**
 * What a database has under one IMSI, read as the core reads it. Source: {@code lib/dbi/subscription.c} of Open5GS.
 *
 * @param documents the active and the suspended one; only one of them should be there
 * @param leftovers the {@code _id}s of documents without keys and slices. The core makes those for an attached device whose document is gone
 */
record SubscriberDocument(String imsi, List<BsonDocument> documents, List<BsonValue> leftovers) {
    /** Before the IMSI of a suspended card, so that no network function finds it. The 5G core ignores {@code subscriber_status}. */
    static final String SUSPENDED = "suspended-";

    static final Set<String> OF_THE_CORE =
            Set.of("_id", "imsi", "imeisv", "mme_host", "mme_realm", "mme_timestamp", "purge_flag");
    private static final Pattern SD = Pattern.compile("(0x)?[0-9a-fA-F]{1,6}");

    /** The adapter cannot tell what a document means. */
    static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1;

        private UnreadableException(String reason) {
            super(reason, null, false, false);
        }
    }

    static SubscriberDocument of(String imsi, List<BsonDocument> found) {
        Map<Boolean, List<BsonDocument>> isLeftover = found.stream()
                .collect(Collectors.partitioningBy(document -> OF_THE_CORE.containsAll(document.keySet())));
        return new SubscriberDocument(
                imsi,
                isLeftover.getOrDefault(false, List.of()),
                isLeftover.getOrDefault(true, List.of()).stream()
                        .map(document -> document.get("_id"))
                        .toList());
    }

    /** The IMSI of an active or suspended document. */
    static String imsiOf(BsonDocument document) {
        String imsi = Fields.text(document, "imsi");
        return imsi.startsWith(SUSPENDED) ? imsi.substring(SUSPENDED.length()) : imsi;
    }

    boolean exists() {
        return !documents.isEmpty();
    }

    /** Whether the core finds a document. */
    boolean isActive() {
        return documents.stream()
                .anyMatch(document -> Fields.text(document, "imsi").equals(imsi));
    }

    BsonDocument document() {
        return documents.getFirst();
    }

    /** The subscriber of a document that {@link #exists}. */
    Subscriber read() throws UnreadableException {
        if (documents.size() > 1) {
            throw new UnreadableException("there are " + documents.size() + " documents for this IMSI");
        }
        if (!document().isDocument("security")) {
            throw new UnreadableException("it has no field security");
        }
        if (document().containsKey("pdn") && !document().containsKey("slice")) {
            throw new UnreadableException(
                    "it has the field pdn of Open5GS before 2.2.0, which misc/db/python/SchemaUpdater.py of Open5GS converts");
        }
        return Subscriber.of(
                secrets(),
                hex("amf"),
                !isActive(),
                sessions(),
                Rates.read(document(), "ambr"),
                sessionEntries(document())
                        .map(SubscriberDocument::oldAddress)
                        .filter(address -> !address.isEmpty())
                        .toList());
    }

    static Stream<BsonDocument> sessionEntries(BsonDocument document) {
        return Fields.array(document, "slice").stream()
                .filter(BsonValue::isDocument)
                .flatMap(slice -> Fields.array(slice.asDocument(), "session").stream())
                .filter(BsonValue::isDocument)
                .map(BsonValue::asDocument);
    }

    /** The fixed IPv4 address of a session; empty for none. */
    static String address(BsonDocument session) {
        return Fields.text(Fields.document(session, "ue"), "ipv4") + oldAddress(session);
    }

    /** Open5GS 2.7.0 has renamed {@code addr} to {@code ipv4}. Empty if the session has the new field. */
    private static String oldAddress(BsonDocument session) {
        BsonDocument ue = Fields.document(session, "ue");
        return Fields.text(ue, "ipv4").isEmpty() ? Fields.text(ue, "addr") : "";
    }

    /** As {@link #read}, for a change that needs the document. */
    Subscriber readOrRefuse() throws BackendRefusedException {
        try {
            return read();
        } catch (UnreadableException e) {
            throw new BackendRefusedException(describe(e));
        }
    }

    Secrets secrets() {
        boolean hasOpc = Fields.document(document(), "security").isString("opc");
        String msisdn = Fields.texts(document(), "msisdn").stream().findFirst().orElse("");
        return new Secrets(hex("k"), hex("opc"), hasOpc ? "" : hex("op"), msisdn, 0);
    }

    /** The WebUI stores keys with spaces, which the core skips. */
    private String hex(String field) {
        return Fields.text(Fields.document(document(), "security"), field)
                .replace(" ", "")
                .toLowerCase(Locale.ROOT);
    }

    long sequenceNumber() {
        return Fields.document(document(), "security").get("sqn") instanceof BsonNumber number ? number.longValue() : 0;
    }

    private List<Session> sessions() throws UnreadableException {
        List<Session> sessions = new ArrayList<>();
        Set<Integer> slices = new HashSet<>();
        for (BsonDocument slice : entries(document(), "slice")) {
            if (!slice.isInt32("sst") || Fields.number(slice, "sst") >>> 8 != 0) {
                throw new UnreadableException("the sst of a slice is no int32 from 0 to 255");
            }
            if (slice.isString("sd") && !SD.matcher(Fields.text(slice, "sd")).matches()) {
                throw new UnreadableException("the sd of a slice is no hexadecimal number of up to six digits");
            }
            List<BsonDocument> entries = entries(slice, "session");
            if (entries.isEmpty() || !slices.add(slice(slice))) {
                throw new UnreadableException("a slice has no session, or is there twice");
            }
            for (BsonDocument session : entries) {
                sessions.add(session(slice, session, sessions.size() + 1));
            }
        }
        return sessions;
    }

    /** As {@link Session#slice}. */
    static int slice(BsonDocument slice) {
        return Fields.number(slice, "sst") << 24 | sd(slice);
    }

    private static int sd(BsonDocument slice) {
        return slice.isString("sd") ? Integer.parseInt(Fields.text(slice, "sd").replace("0x", ""), 16) : Session.NO_SD;
    }

    private static Session session(BsonDocument slice, BsonDocument session, int position) throws UnreadableException {
        if (Fields.text(session, "name").isEmpty()) {
            throw new UnreadableException("a session has no name");
        }
        BsonDocument qos = Fields.document(session, "qos");
        return new Session(
                Fields.number(slice, "sst"),
                sd(slice),
                Fields.text(session, "name"),
                Fields.number(qos, "index"),
                Fields.number(Fields.document(qos, "arp"), "priority_level"),
                Rates.read(session, "ambr"),
                SessionOptions.read(session, position),
                address(session),
                Fields.texts(session, "ipv4_framed_routes"));
    }

    private static List<BsonDocument> entries(BsonDocument holder, String name) throws UnreadableException {
        List<BsonValue> entries = Fields.array(holder, name);
        if ((holder.containsKey(name) && !holder.isArray(name))
                || !entries.stream().allMatch(BsonValue::isDocument)) {
            throw new UnreadableException("the field " + name + " is no array of documents");
        }
        return entries.stream().map(BsonValue::asDocument).toList();
    }

    /** For people. */
    String describe(UnreadableException problem) {
        return "the document of " + imsi + " cannot be understood and is left alone: " + problem.getMessage()
                + "; repair or delete it in the database";
    }
}
