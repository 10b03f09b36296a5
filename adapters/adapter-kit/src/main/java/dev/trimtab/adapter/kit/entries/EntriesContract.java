package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the functions of one list against their system, for an adapter's tests. It needs no server, and calls the functions for the target
 * {@code contract}. It compares as the server does, but the system must show each write at once.
 */
public final class EntriesContract {
    private final Entries entries;
    private final SchemaNode list;
    private final Call call;

    /** @param parents for a nested list, the keys of each existing entry above it as a JSON object, the outermost first */
    public EntriesContract(LoadedModel model, Entries entries, String... parents) {
        this.entries = entries;
        this.list = model.root()
                .descendant(Path.parse(entries.path))
                .filter(node -> node.kind() == SchemaNode.Kind.LIST)
                .orElseThrow(() -> new IllegalArgumentException("the model has no list " + entries.path));
        this.call = new Call(
                new TargetId("contract"),
                Stream.of(parents).map(EntriesContract::object).toList(),
                object("{}"));
    }

    /**
     * Writes to the system, and deletes its two entries in the end. Each argument is a JSON object.
     *
     * @param entry an entry that the system does not have
     * @param changed the same keys with other values
     * @param other an entry with other keys, which the system does not have either
     * @throws AssertionError that names the first broken rule
     */
    public void check(String entry, String changed, String other) throws BackendException {
        List<String> mine = identity(stored(object(entry)));
        List<String> theirs = identity(stored(object(other)));
        require(
                mine.equals(identity(stored(object(changed))))
                        && !mine.equals(theirs)
                        && !object(entry).equals(object(changed)),
                "'changed' needs the keys of 'entry' and other values, and 'other' needs other keys");
        Map<List<String>, JsonNode> before = configurations();
        require(!before.containsKey(mine) && !before.containsKey(theirs), "the system has one of the entries already");
        try {
            play(object(entry), object(changed), object(other));
        } finally {
            delete(mine);
            delete(theirs);
        }
        require(configurations().equals(before), "the entries that the system had before must stay as they are");
    }

    private void play(ObjectNode entry, ObjectNode changed, ObjectNode other) throws BackendException {
        write(other, "write must create an entry");
        write(entry, "write must create an entry");
        write(changed, "write must change an entry");
        write(changed, "write must take the same entry again");
        ObjectNode stored = stored(entry);
        delete(identity(stored));
        require(!read().containsKey(identity(stored)), "delete must delete its entry");
        require(readOne(stored).isEmpty(), "the read of one entry must be empty for a missing entry");
        write(entry, "write must create a deleted entry again");
        expect(stored(other), "other entries must stay");
    }

    private void write(ObjectNode entry, String rule) throws BackendException {
        entries.write.send(call, entry.deepCopy());
        expect(stored(entry), rule);
    }

    private void delete(List<String> identity) throws BackendException {
        if (read().get(identity) instanceof ObjectNode entry) {
            entries.delete.send(call, entry.deepCopy());
        }
    }

    private void expect(ObjectNode wanted, String rule) throws BackendException {
        expect(wanted, Optional.ofNullable(read().get(identity(wanted))), rule);
        if (entries.readOne != null) {
            expect(wanted, readOne(wanted), "the read of one entry must agree with the read of all");
        }
    }

    private void expect(ObjectNode wanted, Optional<? extends JsonNode> found, String rule) {
        boolean isHeld = found.isPresent()
                && EntryValues.deviations(list, wanted, EntryValues.part(list, found.get(), true), false).stream()
                        .allMatch(one -> one.schema().isSecret());
        require(
                isHeld,
                rule + ": the read gives " + found.map(JsonNode::toString).orElse("nothing") + " for " + wanted);
    }

    /** What a read must show after a write of this entry. */
    private ObjectNode stored(ObjectNode entry) throws BackendException {
        Entries.Normalize function = entries.normalize;
        JsonNode normalized = function == null
                ? entry
                : function.all(call, List.of(entry.deepCopy())).getFirst();
        return EntryValues.part(list, normalized, true);
    }

    private Map<List<String>, JsonNode> read() throws BackendException {
        Map<List<String>, JsonNode> all = new HashMap<>();
        for (JsonNode entry : entries.read.all(call)) {
            all.put(identity(entry), entry);
        }
        return all;
    }

    /** The entries without their state, which may change by itself. */
    private Map<List<String>, JsonNode> configurations() throws BackendException {
        Map<List<String>, JsonNode> all = read();
        all.replaceAll((_, entry) -> EntryValues.part(list, entry, true));
        return all;
    }

    private Optional<? extends JsonNode> readOne(ObjectNode entry) throws BackendException {
        Entries.ReadOne function = entries.readOne;
        return function == null
                ? Optional.empty()
                : function.one(call, entry.deepCopy().retain(list.keys()));
    }

    private List<String> identity(JsonNode entry) {
        require(
                list.keys().stream().allMatch(entry::hasNonNull),
                "each entry needs its keys " + list.keys() + ", but one is " + entry);
        return EntryValues.identity(list, entry);
    }

    private static ObjectNode object(String json) {
        try {
            return JSON.readValue(json, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("this is not a JSON object: " + json, e);
        }
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new AssertionError(rule);
        }
    }
}
