package dev.trimtab.feature.alarms.compliance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Since when each violation is there. A target has one record: {@code {RULE: {PATH: SECONDS}}}, with digests for rules and paths.
 *
 * <p>Reads are thread-safe. One thread writes.
 */
public final class Violations {
    private static final int OF_TARGET_MAX = 5000;
    private static final int ALL_MAX = 1_000_000;
    private static final int WRITTEN_AT_ONCE = 25;

    private final RecordStore store;
    private final Table<JsonNode> table;
    private final List<RecordChange> unwritten = new ArrayList<>();
    private int count;

    public Violations(RecordStore store) {
        this.store = store;
        this.table = new Table<>(store, "alarms/compliance/", Codec.json(json -> json, (_, json) -> json));
    }

    static String digest(String text) {
        return Long.toUnsignedString(
                Hashing.farmHashFingerprint64()
                        .hashString(text, StandardCharsets.UTF_8)
                        .asLong(),
                Character.MAX_RADIX);
    }

    /** The record of a target; an empty one if it has no violations. */
    JsonNode of(TargetId target) {
        return table.get(target.value()).orElseGet(Json::object);
    }

    static Optional<Instant> since(JsonNode record, ComplianceRule rule, String path) {
        return Optional.ofNullable(record.path(rule.digest()).get(digest(path)))
                .map(seconds -> Instant.ofEpochSecond(seconds.asLong()));
    }

    /** Starts from what is stored, and removes the records of all targets but these. */
    void begin(Predicate<String> isChecked) {
        unwritten.clear();
        table.removeIf(row -> !isChecked.test(row.id()));
        count = table.rows().stream().mapToInt(row -> size(row.value())).sum();
    }

    private static int size(JsonNode record) {
        return record.valueStream().mapToInt(JsonNode::size).sum();
    }

    /**
     * Notes the violations that a target has now, and returns the digests of the rules that it violates.
     *
     * @param results by the digests of the rules. Where one has a gap, the earlier violations stay.
     */
    Set<String> update(TargetId target, Map<String, RowQuestion.Result> results, Instant now) {
        Optional<Table.Row<JsonNode>> row = table.find(target.value());
        JsonNode before = row.map(Table.Row::value).orElseGet(Json::object);
        ObjectNode after = Json.object();
        int room = Math.min(OF_TARGET_MAX - size(before), ALL_MAX - count);
        for (var result : new TreeMap<>(results).entrySet()) {
            JsonNode known = before.path(result.getKey());
            if (!result.getValue().gap().isEmpty() && known.isObject()) {
                after.set(result.getKey(), known);
            }
            for (String path : result.getValue().rows().stream()
                    .map(one -> digest(one.path()))
                    .sorted()
                    .toList()) {
                ObjectNode times = after.withObjectProperty(result.getKey());
                if (known.has(path) || room-- > 0) {
                    times.put(path, known.path(path).asLong(now.getEpochSecond()));
                }
            }
        }
        if (!row.map(stored -> stored.holds(after)).orElse(after.isEmpty())) {
            count += size(after) - size(before);
            unwritten.add(table.change(
                    target.value(), row, Optional.<JsonNode>of(after).filter(json -> !json.isEmpty())));
        }
        if (unwritten.size() >= WRITTEN_AT_ONCE) {
            flush();
        }
        return ImmutableSet.copyOf(after.fieldNames());
    }

    /** If it fails, {@link #begin} again. */
    void flush() {
        if (!unwritten.isEmpty() && !store.change(List.copyOf(unwritten))) {
            throw new Failure.Unavailable("the list of violations", Duration.ofSeconds(1)).asException();
        }
        unwritten.clear();
    }
}
