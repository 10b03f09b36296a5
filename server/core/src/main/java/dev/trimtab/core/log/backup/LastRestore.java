package dev.trimtab.core.log.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The newest restore from a backup or recovery from Git. Source: ADR 131.
 *
 * @param firstTransaction no transaction from this one on is part of what was restored
 * @param paused the names of the background work that waits for a person
 * @param acknowledgedBy who has gone through its report; empty until somebody has
 */
public record LastRestore(
        Instant time,
        boolean isFromGit,
        boolean holds,
        long firstTransaction,
        Set<String> paused,
        String acknowledgedBy) {
    private static final Codec<LastRestore> CODEC = Codec.json(LastRestore::encode, (_, json) -> decode(json));

    public static Table<LastRestore> table(RecordStore store) {
        return new Table<>(store, "last-restore", CODEC);
    }

    public static Optional<LastRestore> of(RecordStore store) {
        return table(store).get(Table.ONLY);
    }

    public static boolean pauses(RecordStore store, String work) {
        return of(store).filter(last -> last.paused.contains(work)).isPresent();
    }

    /** Whether there was a restore after a time. What began then may have gone on in the history that is lost. */
    public static boolean isAfter(RecordStore store, Instant time) {
        return of(store).filter(last -> last.time.isAfter(time)).isPresent();
    }

    public LastRestore resuming(String work) {
        return new LastRestore(
                time, isFromGit, holds, firstTransaction, Sets.difference(paused, Set.of(work)), acknowledgedBy);
    }

    public LastRestore acknowledged(String by) {
        return new LastRestore(time, isFromGit, holds, firstTransaction, paused, by);
    }

    private JsonNode encode() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("time", time.toString())
                .put("from-git", isFromGit)
                .put("holds", holds)
                .put("first-transaction", firstTransaction)
                .put("acknowledged-by", acknowledgedBy);
        paused.stream().sorted().forEach(json.putArray("paused")::add);
        return json;
    }

    private static LastRestore decode(JsonNode json) {
        return new LastRestore(
                Instant.parse(json.path("time").asText()),
                json.path("from-git").asBoolean(),
                json.path("holds").asBoolean(),
                json.path("first-transaction").asLong(),
                json.path("paused").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                json.path("acknowledged-by").asText());
    }
}
