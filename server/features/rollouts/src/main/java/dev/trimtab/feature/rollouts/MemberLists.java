package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import dev.trimtab.core.log.RecordStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps long lists of members out of an instance. It has the first entries of such a list, and under the list's name with {@code Stored} the
 * hash of a record with all of them. Records never change, so the instance alone says where a rollout stands. Thread-safe.
 */
final class MemberLists {
    private static final List<String> LISTS =
            List.of("waves", "failed", "skipped", "joined", "previous", "absent", "transactions", "undone", "unready");
    private static final String STORED = "Stored";
    private static final int CHARS_MAX = 2000;
    private static final int EXCERPT = 10;

    /** Edited copies of the workflow may read the names of clusters, so those stay in the instance as long as they fit. */
    private static final int CLUSTER_CHARS_MAX = 52_000;

    private final SideRecords<JsonNode> records;

    MemberLists(RecordStore store) {
        records = new SideRecords<>(store, "members", JsonNode.class);
    }

    /** Shortens the lists in an answer or a memo of a rollout. */
    void shorten(ObjectNode node, Rollout rollout, boolean isDryRun) {
        boolean keepsNames = rollout.goal().kind() == null
                && Rollout.JSON
                                .valueToTree(rollout.position().waves())
                                .toString()
                                .length()
                        <= CLUSTER_CHARS_MAX;
        for (String name : (keepsNames ? List.of("unready") : LISTS)
                .stream().filter(node::has).toList()) {
            JsonNode list = node.path(name);
            String text = list.toString();
            String hash = null;
            if (text.length() > CHARS_MAX) {
                hash = Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
                records.put(hash, list, isDryRun);
                node.set(name, name.equals("waves") ? withoutMembers(list) : excerpt(list));
            }
            node.put(name + STORED, hash);
        }
    }

    private static JsonNode withoutMembers(JsonNode waves) {
        return Rollout.JSON.valueToTree(waves.valueStream()
                .map(wave -> new Rollout.Wave(wave.path("name").asText(), List.of()))
                .toList());
    }

    private static JsonNode excerpt(JsonNode list) {
        return list.isArray()
                ? Rollout.JSON
                        .createArrayNode()
                        .addAll(list.valueStream().limit(EXCERPT).toList())
                : Rollout.JSON
                        .createObjectNode()
                        .setAll(ImmutableMap.copyOf(Iterables.limit(list.properties(), EXCERPT)));
    }

    /** A context or a memo with its whole lists. */
    JsonNode whole(JsonNode node) {
        if (!(node instanceof ObjectNode shortened)) {
            return node;
        }
        ObjectNode whole = Rollout.JSON.createObjectNode().setAll(shortened);
        for (String name : LISTS) {
            String hash = node.path(name + STORED).textValue();
            if (hash != null) {
                whole.set(
                        name,
                        records.find(hash)
                                .orElseThrow(() ->
                                        Planner.refusal("the rollout's list '" + name + "' is no longer stored")));
            }
        }
        return whole;
    }

    /** Removes the records that none of these contexts and memos refers to. */
    void retain(Stream<JsonNode> nodes) {
        records.retain(nodes.flatMap(node ->
                        LISTS.stream().map(name -> node.path(name + STORED).asText()))
                .collect(Collectors.toSet()));
    }
}
