package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.StateFormat;
import java.util.List;
import java.util.Optional;

/**
 * The changes of objects that came while an instance was busy with the same object. Each object has one record, in which its changes are
 * merged. Not thread-safe.
 */
final class MissedChanges {
    /** The records share their room with the instances. */
    static final int BYTES_MAX = 16 << 20;

    private final Table<Missed> table;
    private long bytes;

    /**
     * The start that is still owed for an object.
     *
     * @param id of the instance to start
     * @param place of the trigger
     * @param key that the instance needs for itself
     * @param blocker the id of the instance that had this key
     * @param event with the object before the first of the changes, and after the last one
     */
    record Missed(
            String id,
            String workflow,
            EventFilter.Place place,
            String key,
            String blocker,
            String by,
            Cause cause,
            JsonNode event) {
        /** Merges a later change of the object. The instance will act for its author. */
        Missed then(String laterId, String laterBy, Cause laterCause, JsonNode later) {
            ObjectNode merged = later.<ObjectNode>deepCopy().set("before", event.get("before"));
            return new Missed(laterId, workflow, place, key, blocker, laterBy, laterCause, merged);
        }

        /** Merges a later change that the workflow has made itself. */
        Missed thenOwn(JsonNode later) {
            ObjectNode merged = event.<ObjectNode>deepCopy().set("after", later.get("after"));
            return new Missed(id, workflow, place, key, blocker, by, cause, merged);
        }

        /** Whether it has a change already. After a crash, the last transactions are handled again. */
        boolean includes(JsonNode change) {
            return change.path("transaction").asLong()
                    <= event.path("transaction").asLong();
        }

        /** Whether the object is as it was before the changes. */
        boolean isVoid() {
            return event.path("before").equals(event.path("after"));
        }
    }

    MissedChanges(ConfigStore store) {
        table = new Table<>(store, "workflows/missed/", Codec.json(StateFormat.mapper(), Missed.class));
    }

    private static String id(String workflow, JsonNode event) {
        return Instances.key(workflow, Triggers.object(event));
    }

    Optional<Table.Row<Missed>> find(String workflow, JsonNode event) {
        return table.find(id(workflow, event));
    }

    List<Table.Row<Missed>> all() {
        List<Table.Row<Missed>> rows = table.rows();
        bytes = rows.stream().mapToLong(row -> row.record().value().length).sum();
        return rows;
    }

    /** Stores the record of an object. Returns false if the object is a new one, and there is no room for it. */
    boolean put(Missed missed) {
        if (find(missed.workflow(), missed.event()).isEmpty()) {
            int more = missed.event().toString().length();
            if (bytes + more > BYTES_MAX) {
                return false;
            }
            bytes += more;
        }
        table.put(id(missed.workflow(), missed.event()), missed);
        return true;
    }
}
