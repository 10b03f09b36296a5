package dev.trimtab.core.log.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest restore from a backup or recovery from Git. Source: ADR 131.
 *
 * @param firstTransaction no transaction from this one on is part of what was restored
 * @param acknowledgedBy who has gone through its report; empty until somebody has
 */
public record LastRestore(
        Instant time,
        boolean isFromGit,
        boolean holds,
        long firstTransaction,
        Set<Work> paused,
        String acknowledgedBy) {
    private static final Codec<LastRestore> CODEC = Codec.json(LastRestore::encode, (_, json) -> decode(json));

    /** Background work that a hold pauses. The names are stored. */
    public enum Work {
        GIT("git", "following Git, and writing to it"),
        TRIGGERS("workflows", "the schedules and triggers of workflows"),
        LOOPS("loops", "the changes of closed loops"),
        OVERRIDES("services", "the expiry of overrides of services' values"),
        REMOVALS("", "deleting the objects of removed targets");

        private final String section;
        private final String description;

        Work(String section, String description) {
            this.section = section;
            this.description = description;
        }

        /** Those for which a container below {@code /system} is configured. */
        public static Set<Work> configured(Predicate<String> hasSection) {
            return Stream.of(values())
                    .filter(work -> !work.section.isEmpty() && hasSection.test(work.section))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String description() {
            return description;
        }
    }

    public static Table<LastRestore> table(RecordStore store) {
        return new Table<>(store, "last-restore", CODEC);
    }

    public static Optional<LastRestore> of(RecordStore store) {
        return table(store).get(Table.ONLY);
    }

    public static boolean pauses(RecordStore store, Work work) {
        return of(store).filter(last -> last.paused.contains(work)).isPresent();
    }

    public LastRestore resuming(Work work) {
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
                .put("git", isFromGit)
                .put("holds", holds)
                .put("first-transaction", firstTransaction)
                .put("acknowledged-by", acknowledgedBy);
        paused.stream().sorted().map(Work::name).forEach(json.putArray("paused")::add);
        return json;
    }

    private static LastRestore decode(JsonNode json) {
        return new LastRestore(
                Instant.parse(json.path("time").asText()),
                json.path("git").asBoolean(),
                json.path("holds").asBoolean(),
                json.path("first-transaction").asLong(),
                json.path("paused")
                        .valueStream()
                        .map(name -> Work.valueOf(name.asText()))
                        .collect(Collectors.toSet()),
                json.path("acknowledged-by").asText());
    }
}
