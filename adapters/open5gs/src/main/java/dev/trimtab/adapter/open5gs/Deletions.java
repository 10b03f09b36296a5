package dev.trimtab.adapter.open5gs;

import com.mongodb.client.model.DeleteManyModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.bson.BsonDocument;

/** Remembers who has deleted the document of a card that left the configuration, so that an undo recreates only what the adapter deleted. */
record Deletions(Database database) {
    private static final String BY_OTHERS = "deleted_by_others";

    private static String id(String imsi, Subscriber card) {
        return "deleted-" + Secrets.fingerprint(imsi, card.keys());
    }

    /** For a document that is about to be deleted, or is missing. An earlier attempt may have deleted it, so that note stays. */
    static WriteModel<BsonDocument> note(SubscriberDocument found, Subscriber card) {
        return new UpdateOneModel<>(
                Filters.eq(id(found.imsi(), card)),
                found.exists() ? Updates.set(BY_OTHERS, false) : Updates.setOnInsert(BY_OTHERS, true),
                new UpdateOptions().upsert(true));
    }

    /** Only the document has the keys that others have set, so no undo could give them back. */
    static void requireSameKeys(String imsi, Subscriber held, Subscriber card) throws BackendRefusedException {
        if (!held.keys().equals(card.keys()) || !held.amf().equals(card.amf())) {
            throw new BackendRefusedException(
                    "the subscriber " + imsi
                            + " is not deleted, since somebody has given it other keys, which no undo could restore; undo this change, run 'trimtab import', and repeat the change");
        }
    }

    /** For a card that gets a document again. */
    static WriteModel<BsonDocument> forget(Map<String, Subscriber> cards) {
        return new DeleteManyModel<>(Filters.in("_id", imsisById(cards).keySet()));
    }

    /** The IMSIs of those cards whose documents others have deleted. */
    List<String> byOthers(Map<String, Subscriber> cards) throws BackendException {
        Map<String, String> imsis = imsisById(cards);
        List<String> found = new ArrayList<>();
        for (List<String> ids : Database.portions(List.copyOf(imsis.keySet()))) {
            database.find(Baselines.COLLECTION, Filters.and(Filters.in("_id", ids), Filters.eq(BY_OTHERS, true)))
                    .forEach(note -> found.add(Objects.requireNonNull(imsis.get(Fields.text(note, "_id")))));
        }
        return found;
    }

    private static Map<String, String> imsisById(Map<String, Subscriber> cards) {
        return cards.entrySet().stream()
                .collect(Collectors.toMap(card -> id(card.getKey(), card.getValue()), Map.Entry::getKey));
    }
}
