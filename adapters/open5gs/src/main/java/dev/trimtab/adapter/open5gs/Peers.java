package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.objects.ClientContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Gives a new card the default slices of a card with the same sessions. The model does not describe them. For one thread. */
final class Peers {
    private final TargetClient client;
    private final ClientContext context;
    private final Database database;
    private final Map<Set<String>, List<SessionEntry>> found = new HashMap<>();

    Peers(TargetClient client, ClientContext context, Database database) {
        this.client = client;
        this.context = context;
        this.database = database;
    }

    /** @param fields of a new document. Its first slice stays a default one */
    void copyDefaultSlices(Subscriber wanted, BsonDocument fields) throws BackendException {
        for (BsonValue slice : Fields.array(fields, "slice").stream().skip(1).toList()) {
            if (peer(wanted.sessionKeys()).stream()
                    .anyMatch(entry -> entry.sliceId() == SubscriberDocument.slice(slice.asDocument())
                            && !Baseline.isDefault(entry.slice()))) {
                slice.asDocument().put("default_indicator", BsonBoolean.FALSE);
            }
        }
    }

    private List<SessionEntry> peer(Set<String> sessions) throws BackendException {
        if (!found.containsKey(sessions)) {
            found.put(sessions, read(sessions));
        }
        return found.getOrDefault(sessions, List.of());
    }

    private List<SessionEntry> read(Set<String> sessions) throws BackendException {
        List<String> imsis = context.accepted(Subscriber.KIND, database.address()).entrySet().stream()
                .filter(card -> card.getValue().path("sessions").size() == sessions.size()
                        && Subscriber.of(card.getValue()).sessionKeys().equals(sessions))
                .map(Map.Entry::getKey)
                .filter(imsi -> !client.isOfOthers(database.address(), imsi))
                .limit(Pace.CARDS)
                .toList();
        for (SubscriberDocument peer : database.read(imsis).values()) {
            try {
                if (peer.exists() && peer.read().sessionKeys().equals(sessions)) {
                    return SessionEntry.of(peer.document());
                }
            } catch (SubscriberDocument.UnreadableException _) {
                // The drift check names it, and the next one serves as well.
            }
        }
        return List.of();
    }
}
