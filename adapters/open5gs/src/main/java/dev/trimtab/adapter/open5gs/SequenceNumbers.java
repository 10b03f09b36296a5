package dev.trimtab.adapter.open5gs;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonNumber;

/**
 * Keeps a card's sequence number from going back when its document is made anew. No edit writes the number.
 *
 * <p>The highest number that was seen is noted in two places. The server's store outlives a lost database. A collection beside the
 * subscribers gets it at a deletion, and outlives a restore of the server. Thread-safe.
 */
final class SequenceNumbers {
    private static final String DELETED = "trimtab_sequence_numbers";

    /** Notes are rounded down to this, so that they seldom change. It is 2,048 authentications. */
    private static final long UNIT = 65_536;

    private static final long MAX = (1L << 48) - 1;

    private final Notes seen;

    SequenceNumbers(Storage storage) throws IOException {
        this.seen = new Notes(storage, "sqn");
    }

    /** Notes the numbers of those documents that exist. */
    void note(Collection<SubscriberDocument> documents) throws BackendException {
        raise(of(documents));
    }

    /** @param numbers by {@link Secrets#card} */
    synchronized void raise(Map<String, Long> numbers) throws BackendException {
        Map<String, String> units = new HashMap<>();
        numbers.forEach((card, number) -> units.put(card, Long.toString(Math.max(number / UNIT, units(card)))));
        seen.putAll(units);
    }

    /** Call it before these documents are deleted. */
    void keep(Database database, Collection<SubscriberDocument> documents) throws BackendException {
        List<WriteModel<BsonDocument>> writes = new ArrayList<>();
        of(documents)
                .forEach((card, number) -> writes.add(new UpdateOneModel<>(
                        Filters.eq(card), Updates.max("sqn", number), new UpdateOptions().upsert(true))));
        if (!writes.isEmpty()) {
            database.write(DELETED, writes);
        }
    }

    /**
     * The numbers for new documents. A card that was seen before starts one to two units higher, since the core may have gone on counting.
     *
     * @param first the lowest number of each card, by {@link Secrets#card}
     */
    Map<String, Long> next(Database database, Map<String, Long> first) throws BackendException {
        Map<String, Long> deleted = new HashMap<>();
        for (BsonDocument kept : database.find(DELETED, Filters.in("_id", first.keySet()))) {
            deleted.put(
                    Fields.text(kept, "_id"), kept.get("sqn") instanceof BsonNumber number ? number.longValue() : 0L);
        }
        raise(deleted);
        Map<String, Long> next = new HashMap<>();
        first.forEach((card, lowest) ->
                next.put(card, units(card) < 0 ? lowest : Math.clamp((units(card) + 2) * UNIT, lowest, MAX)));
        return next;
    }

    /** -1 for a card that was never seen. */
    private long units(String card) {
        return seen.get(card).map(Long::parseLong).orElse(-1L);
    }

    /** The numbers of those documents that exist, by {@link Secrets#card}. */
    static Map<String, Long> of(Collection<SubscriberDocument> documents) {
        return documents.stream()
                .filter(SubscriberDocument::exists)
                .collect(Collectors.toMap(
                        found -> found.secrets().card(found.imsi()),
                        found -> Math.clamp(found.sequenceNumber(), 0, MAX)));
    }
}
