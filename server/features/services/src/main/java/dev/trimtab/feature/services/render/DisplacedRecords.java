package dev.trimtab.feature.services.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.hash.Hashing;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores what people had in each list that a service owns: the members in their order, and the JSON of those that were removed. Such a list has
 * no secrets. Thread-safe.
 */
final class DisplacedRecords {
    private final Table<Map<NodeKey, String>> table;
    private final TargetId target;

    DisplacedRecords(RecordStore store, TargetId target) {
        this.table = new Table<>(
                store, "services/displaced/", Codec.json(DisplacedRecords::encode, (_, json) -> decode(json)));
        this.target = target;
    }

    /** The record of one list, as it was read. */
    record Read(Table<Map<NodeKey, String>> table, String id, Optional<Table.Row<Map<NodeKey, String>>> row) {
        Map<NodeKey, String> members() {
            return row.map(Table.Row::value).orElse(Map.of());
        }

        /** The store refuses it if another change of the record was on its way, and the command is built again. */
        RecordChange change(Optional<Map<NodeKey, String>> next) {
            return table.change(id, row, next);
        }
    }

    Read read(NodeKey list) {
        String id = target + "/" + Hashing.sha256().hashString(list.toString(), StandardCharsets.UTF_8);
        return new Read(table, id, table.find(id));
    }

    private static JsonNode encode(Map<NodeKey, String> members) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        members.forEach(
                (member, value) -> json.addArray().add(member.toString()).add(value));
        return json;
    }

    private static Map<NodeKey, String> decode(JsonNode json) {
        Map<NodeKey, String> members = new LinkedHashMap<>();
        json.forEach(one -> members.put(
                NodeKey.of(Path.parse(one.path(0).asText())), one.path(1).asText()));
        return members;
    }
}
