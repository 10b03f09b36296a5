package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import dev.trimtab.adapter.kit.BackendException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The functions for the entries of one list of the model. Never changed: each method returns a copy with one more ability.
 *
 * <p>An entry is a JSON object in the form of RFC 7951. It lacks the model's defaults, and the nested lists that have functions of their own.
 * A function may change the entry that it gets.
 *
 * <p>A function throws {@link dev.trimtab.adapter.kit.BackendRefusedException} if the system does not take an entry, and {@link
 * dev.trimtab.adapter.kit.BackendUnavailableException} if the same call may succeed later.
 */
public final class Entries {
    private static final Pattern LIST = Pattern.compile("/[\\w.-]+:[\\w.-]+(/([\\w.-]+:)?[\\w.-]+)*+");

    final String path;
    final Read read;
    final Write write;
    final Write delete;
    boolean isRestorable;

    @Nullable ReadOne readOne;

    @Nullable Normalize normalize;

    @Nullable Order order;

    Map<String, Action> actions = Map.of();

    /** Reads a list. */
    @FunctionalInterface
    public interface Read {
        /** Returns all entries that the system has now, whoever has made them. They may have leaves of state. */
        Collection<? extends JsonNode> all(Call call) throws BackendException;
    }

    /** Reads one entry. */
    @FunctionalInterface
    public interface ReadOne {
        /** Returns empty if the system has no entry with these keys. */
        Optional<? extends JsonNode> one(Call call, ObjectNode keys) throws BackendException;
    }

    /** Writes or deletes one entry. */
    @FunctionalInterface
    public interface Write {
        /** Returns when the system has accepted the request. */
        void send(Call call, ObjectNode entry) throws BackendException;
    }

    /** Sorts a list. */
    @FunctionalInterface
    public interface Order {
        /** Puts these entries into this order. They are all that the target has in the list. */
        void sort(Call call, List<ObjectNode> entries) throws BackendException;
    }

    /** Carries out a YANG action of an entry. */
    @FunctionalInterface
    public interface Action {
        /** Returns the members of the output, or an empty object. */
        JsonNode run(Call call, ObjectNode entry, JsonNode input, String caller) throws BackendException;
    }

    /** Gives each entry as the system would store it. */
    @FunctionalInterface
    interface Normalize {
        List<? extends JsonNode> all(Call call, List<ObjectNode> entries) throws BackendException;
    }

    private Entries(String path, Read read, Write write, Write delete) {
        this.path = path;
        this.read = read;
        this.write = write;
        this.delete = delete;
    }

    /**
     * The three functions that each list needs.
     *
     * @param path of the list, with its module and without keys, such as {@code /dns:zone/record}
     * @param write creates an entry, or changes it. It keeps what the model does not describe
     * @param delete gets the entry as a read has returned it. It is called only for an entry that the adapter has created
     */
    public static Entries of(String path, Read read, Write write, Write delete) {
        if (!LIST.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "'" + path + "' is not the path of a list with its module, such as '/hosts:host'");
        }
        return new Entries(path, read, write, delete);
    }

    /** Declares that an undo brings a deleted entry back whole, so that its deletion needs no consent. Not for an entry that holds data. */
    public Entries restorable() {
        Entries copy = copy();
        copy.isRestorable = true;
        return copy;
    }

    /** With a read of one entry, a change does not read the whole list. */
    public Entries withReadOfOne(ReadOne function) {
        Entries copy = copy();
        copy.readOne = function;
        return copy;
    }

    /** The function returns a configured entry in the spelling in which the system stores it. It must not call the system. */
    public Entries withNormalizer(UnaryOperator<ObjectNode> function) {
        return normalizing((_, entries) -> entries.stream().map(function).toList());
    }

    Entries normalizing(Normalize function) {
        Entries copy = copy();
        copy.normalize = function;
        return copy;
    }

    /** Declares that the order of a list with {@code ordered-by user} matters. A read must then return the entries in the system's order. */
    public Entries withOrder(Order function) {
        Entries copy = copy();
        copy.order = function;
        return copy;
    }

    /** Carries out the list's YANG action of this name. */
    public Entries withAction(String name, Action function) {
        Entries copy = copy();
        copy.actions = ImmutableMap.<String, Action>builder()
                .putAll(actions)
                .put(name, function)
                .buildOrThrow();
        return copy;
    }

    private Entries copy() {
        var copy = new Entries(path, read, write, delete);
        copy.isRestorable = isRestorable;
        copy.readOne = readOne;
        copy.normalize = normalize;
        copy.order = order;
        copy.actions = actions;
        return copy;
    }
}
