package dev.trimtab.adapter.open5gs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * One session of a document with all its fields, and those of its slice. Neither is ever changed.
 *
 * @param slice with an empty array of sessions
 */
record SessionEntry(BsonDocument slice, BsonDocument session) {
    /** IPv4 as a type, and disabled as a flag of pre-emption. */
    private static final BsonInt32 DEFAULT = new BsonInt32(1);

    /** What a new session is made from. */
    static final SessionEntry EMPTY =
            new SessionEntry(new BsonDocument("default_indicator", BsonBoolean.TRUE), new BsonDocument());

    /** In the order of a document that can be read. */
    static List<SessionEntry> of(BsonDocument document) {
        List<SessionEntry> entries = new ArrayList<>();
        for (BsonValue slice : Fields.array(document, "slice")) {
            BsonDocument bare = slice.asDocument().clone().append("session", new BsonArray());
            Fields.array(slice.asDocument(), "session")
                    .forEach(session -> entries.add(new SessionEntry(bare, session.asDocument())));
        }
        return entries;
    }

    /** A slice with only this session. */
    BsonDocument alone() {
        return slice.clone().append("session", new BsonArray(List.of(session)));
    }

    static String key(Session session) {
        return session.slice() + "/" + session.dnn();
    }

    String key() {
        return sliceId() + "/" + dnn();
    }

    int sliceId() {
        return SubscriberDocument.slice(slice);
    }

    String dnn() {
        return Fields.text(session, "name");
    }

    /** Without what only one session of a document may have. */
    SessionEntry copy() {
        BsonDocument copy = session.clone();
        List.of("_id", "ue", "ipv6_framed_routes").forEach(copy::remove);
        return new SessionEntry(slice, copy);
    }

    /** Its slice, renamed to that of a session. */
    BsonDocument sliceOf(Session wanted) {
        BsonDocument edited = slice.clone();
        if (sliceId() != wanted.slice() || !slice.containsKey("sst")) {
            edited.append("sst", new BsonInt32(wanted.sst())).remove("sd");
            if (wanted.sd() != Session.NO_SD) {
                edited.put("sd", new BsonString("%06x".formatted(wanted.sd())));
            }
        }
        return edited;
    }

    /**
     * Its session, with only those fields set that differ.
     *
     * @param imported the fixed addresses that may be removed from the field of older versions
     */
    BsonDocument edited(Session wanted, Set<String> imported) {
        BsonDocument entry = session.clone().append("name", new BsonString(wanted.dnn()));
        BsonDocument arp = Fields.ensure(setNumber(Fields.ensure(entry, "qos"), "index", wanted.qci()), "arp");
        wanted.options().write(entry, setNumber(arp, "priority_level", wanted.arp()));
        Rates.write(entry, "ambr", wanted.rate());
        setAddresses(entry, wanted, imported);
        if (!entry.equals(session)) {
            // The UDR aborts for a session without a type or without the two flags of pre-emption.
            require(entry, "type");
            SessionOptions.FLAGS.forEach(flag -> require(arp, SessionOptions.field(flag)));
            entry.putIfAbsent("pcc_rule", new BsonArray());
        }
        return entry;
    }

    private static BsonDocument setNumber(BsonDocument holder, String field, int value) {
        return Fields.number(holder, field) == value ? holder : holder.append(field, new BsonInt32(value));
    }

    private static void setAddresses(BsonDocument entry, Session wanted, Set<String> imported) {
        if (!SubscriberDocument.address(entry).equals(wanted.address())) {
            BsonDocument ue = Fields.ensure(entry, "ue");
            if (wanted.address().isEmpty()) {
                if (ue.remove("ipv4") != null || imported.contains(Fields.text(ue, "addr"))) {
                    ue.remove("addr");
                }
            } else {
                ue.put("ipv4", new BsonString(wanted.address()));
                ue.replace("addr", new BsonString(wanted.address()));
            }
        }
        if (Fields.texts(entry, "ipv4_framed_routes").stream().sorted().toList().equals(wanted.networks())) {
            return;
        }
        if (wanted.networks().isEmpty()) {
            entry.remove("ipv4_framed_routes");
        } else {
            entry.put("ipv4_framed_routes", Fields.texts(wanted.networks()));
        }
    }

    /** Makes a field an int32, and keeps its value if it has one. */
    private static void require(BsonDocument holder, String field) {
        holder.put(field, holder.get(field) instanceof BsonNumber number ? new BsonInt32(number.intValue()) : DEFAULT);
    }
}
