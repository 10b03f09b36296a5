package dev.trimtab.core.southbound.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.BackendUnavailableException;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.core.store.Codec;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.Table;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored record of what a shared device had where services came to write. Each node has its JSON, or the empty text if a service
 * only shares it: an entry, a container with presence, or a value of a leaf-list. Calls block. Source: ADR 112.
 */
public final class PriorValues {
    private static final Codec<Map<NodeKey, String>> CODEC = Codec.json(PriorValues::encode, (_, json) -> decode(json));

    private final Table<Map<NodeKey, String>> table;
    private final String id;

    public PriorValues(RecordStore store, BackendId backend) {
        this.table = table(store);
        this.id = backend.toString();
    }

    /**
     * What a change is planned with.
     *
     * @param sent every configuration of which the device may have something
     * @param isFirst whether the device has confirmed none. It may then have the output of an earlier server, as after a recovery.
     */
    public record Basis(PriorValues prior, List<TargetSnapshot> sent, boolean isFirst, Claims claims) {}

    /** Those of all backends of a target. */
    public static Map<NodeKey, String> of(RecordStore store, TargetId target) {
        Map<NodeKey, String> all = new LinkedHashMap<>();
        rows(table(store), target).forEach(row -> all.putAll(row.value()));
        return all;
    }

    /** Deletes those of a removed target. */
    public static void remove(RecordStore store, TargetId target) {
        Table<Map<NodeKey, String>> table = table(store);
        rows(table, target).forEach(row -> table.remove(row.id()));
    }

    Map<NodeKey, String> read() {
        return table.get(id).orElse(Map.of());
    }

    void write(Map<NodeKey, String> values) throws BackendRefusedException, BackendUnavailableException {
        try {
            table.update(id, _ -> Optional.of(values).filter(all -> !all.isEmpty()));
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown) {
                throw BackendUnavailableException.unfinished(e.failure().message());
            }
            throw new BackendRefusedException("the device has " + values.size()
                    + " values where services want to write, and they cannot be saved ("
                    + e.failure().message() + "). Undo the change, and import the device first");
        }
    }

    private static Table<Map<NodeKey, String>> table(RecordStore store) {
        return new Table<>(store, "services/prior/", CODEC);
    }

    private static Stream<Table.Row<Map<NodeKey, String>>> rows(Table<Map<NodeKey, String>> table, TargetId target) {
        return Stream.concat(table.find(target.value()).stream(), table.rows(target + "/").stream());
    }

    /** In their order, which is that of the entries of ordered lists. */
    private static JsonNode encode(Map<NodeKey, String> values) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        values.forEach((node, value) ->
                json.addArray().add(node.parent()).add(node.name()).add(value));
        return json;
    }

    private static Map<NodeKey, String> decode(JsonNode json) {
        Map<NodeKey, String> values = new LinkedHashMap<>();
        json.forEach(one -> values.put(
                new NodeKey(one.path(0).asText(), one.path(1).asText()),
                one.path(2).asText()));
        return values;
    }
}
