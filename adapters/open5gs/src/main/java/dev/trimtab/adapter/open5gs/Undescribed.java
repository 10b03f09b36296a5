package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;

/** Names the settings of a document that an import does not take, so that new cards do not get them. */
final class Undescribed {
    private static final String STAYS = "stays in the database only: ";

    private Undescribed() {}

    static List<String> of(BsonDocument document) {
        Set<String> found = new TreeSet<>();
        DocumentWrites.defaults().forEach((field, usual) -> {
            if (document.isInt32(field) && !usual.equals(document.get(field))) {
                found.add(STAYS
                        + field
                        + (field.equals("subscriber_status")
                                ? ", which Open5GS ignores in 4G and 5G (suspend a card to bar it)"
                                : ""));
            }
        });
        if (Fields.texts(document, "msisdn").size() > 1) {
            found.add(STAYS + "a second MSISDN");
        }
        if (Fields.array(document, "slice").stream()
                .anyMatch(one -> one instanceof BsonDocument slice
                        && !BsonBoolean.TRUE.equals(slice.get("default_indicator")))) {
            found.add(STAYS + "that a slice is no default slice");
        }
        SubscriberDocument.sessionEntries(document).forEach(session -> ofSession(session, found));
        return List.copyOf(found);
    }

    private static void ofSession(BsonDocument session, Set<String> found) {
        BsonDocument ue = Fields.document(session, "ue");
        if (ue.isString("addr") && !ue.isString("ipv4")) {
            found.add("a fixed address is imported from ue.addr, which Open5GS ignores from 2.7.0 on");
        }
        if (ue.isString("ipv6")
                || ue.isString("addr6")
                || !Fields.array(session, "ipv6_framed_routes").isEmpty()) {
            found.add(STAYS + "fixed IPv6 addresses and routes");
        }
        if (!Fields.document(session, "smf").isEmpty()) {
            found.add(STAYS + "the address of a session's SMF");
        }
        if (BsonBoolean.TRUE.equals(session.get("lbo_roaming_allowed"))) {
            found.add(STAYS + "lbo_roaming_allowed");
        }
        ObjectNode options = SessionOptions.read(session, 1).json();
        SessionOptions.NAMES.stream()
                .filter(name -> !options.has(name))
                .forEach(name -> found.add(
                        STAYS + "the incomplete or invalid " + (name.equals(SessionOptions.RULES) ? "PCC rules" : name)
                                + " of " + Fields.text(session, "name")));
    }
}
