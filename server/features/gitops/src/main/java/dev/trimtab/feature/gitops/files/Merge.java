package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.Maps;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes from their value into ours what a rule says, node by node. All values are in normal form, and null where a node is absent. */
public final class Merge {
    /** What becomes of a node that differs. */
    public enum Choice {
        THEIRS,
        OURS,
        /** Ours, but the rule is asked about what is below it. */
        DESCEND
    }

    /**
     * A leaf whose values differ, an entry or presence container that only one side has, or the order of a list.
     *
     * @param base what their side had before
     */
    public record Place(
            Path path,
            boolean isLeaf,
            @Nullable JsonNode ours,
            @Nullable JsonNode base,
            @Nullable JsonNode theirs) {}

    private final Function<Place, Choice> rule;
    private final Function<Place, @Nullable JsonNode> taken;

    public Merge(Function<Place, Choice> rule) {
        this(rule, Place::theirs);
    }

    /** @param taken the value of a leaf for which the rule chooses theirs */
    Merge(Function<Place, Choice> rule, Function<Place, @Nullable JsonNode> taken) {
        this.rule = rule;
        this.taken = taken;
    }

    static boolean isMask(@Nullable JsonNode value) {
        return value != null
                && (value.isArray() && value.size() == 1 ? value.path(0) : value)
                        .asText()
                        .equals(Mask.TEXT);
    }

    /** The merged value of the node at {@code path}. */
    public @Nullable JsonNode of(
            SchemaNode schema, Path path, @Nullable JsonNode ours, @Nullable JsonNode base, @Nullable JsonNode theirs) {
        if (Values.same(ours, theirs)) {
            return ours;
        }
        if (Values.isLeaf(schema)) {
            return ours != null && isMask(theirs) && LiveFiles.isSecret(schema, path, ours)
                    ? ours
                    : leaf(path, ours, base, theirs);
        }
        if (schema.kind() == Kind.LIST && path.elements().getLast().keys().isEmpty()) {
            return list(schema, path, ours, base, theirs);
        }
        boolean hasExistence = schema.kind() == Kind.LIST || schema.presence();
        Choice choice = hasExistence && (ours == null || theirs == null)
                ? rule.apply(new Place(path, false, ours, base, theirs))
                : Choice.DESCEND;
        if (choice != Choice.DESCEND) {
            return choice == Choice.THEIRS ? theirs : ours;
        }
        ObjectNode merged = members(schema, path, ours, base, theirs);
        boolean isThere =
                merged.size() > schema.keys().size() || schema.kind() == Kind.ROOT || (hasExistence && ours != null);
        return isThere ? merged : null;
    }

    private @Nullable JsonNode leaf(
            Path path, @Nullable JsonNode ours, @Nullable JsonNode base, @Nullable JsonNode theirs) {
        var place = new Place(path, true, ours, base, theirs);
        return !Values.same(ours, theirs) && rule.apply(place) == Choice.THEIRS ? taken.apply(place) : ours;
    }

    private ObjectNode members(
            SchemaNode schema, Path path, @Nullable JsonNode ours, @Nullable JsonNode base, @Nullable JsonNode theirs) {
        ObjectNode merged = Values.object();
        for (String name : names(ours, theirs)) {
            JsonNode our = member(ours, name);
            JsonNode their = member(theirs, name);
            JsonNode value;
            if (name.startsWith("@")) {
                value = leaf(
                        (name.length() == 1 ? path : path.child(name.substring(1))).child("@"),
                        our,
                        member(base, name),
                        their);
            } else {
                SchemaNode child = Objects.requireNonNull(schema.child(name));
                value = child.isKey()
                        ? Objects.requireNonNullElse(our, their)
                        : of(child, path.child(name), our, member(base, name), their);
            }
            if (value != null) {
                merged.set(name, value);
            }
        }
        return Values.members(schema, merged);
    }

    private @Nullable JsonNode list(
            SchemaNode schema, Path path, @Nullable JsonNode ours, @Nullable JsonNode base, @Nullable JsonNode theirs) {
        Map<Path, JsonNode> our = Values.entries(schema, path, ours);
        Map<Path, JsonNode> their = Values.entries(schema, path, theirs);
        Map<Path, JsonNode> before = Values.entries(schema, path, base);
        if (schema.isSecretList() && their.keySet().removeIf(SecretEntries::isPlaceholder)) {
            // An entry that stood beside the placeholder before was taken out on purpose.
            Set<Path> known =
                    before.keySet().stream().anyMatch(SecretEntries::isPlaceholder) ? before.keySet() : Set.of();
            Maps.filterKeys(our, entry -> !known.contains(entry)).forEach(their::putIfAbsent);
        }
        boolean inTheirOrder = schema.orderedByUser()
                && !our.isEmpty()
                && !their.isEmpty()
                && !Values.same(order(our), leaf(path, order(our), base == null ? null : order(before), order(their)));
        Set<Path> entries = inTheirOrder ? reordered(our.keySet(), their.keySet()) : new LinkedHashSet<>(our.keySet());
        entries.addAll(their.keySet());
        List<JsonNode> merged = entries.stream()
                .map(entry -> of(schema, entry, our.get(entry), before.get(entry), their.get(entry)))
                .filter(Objects::nonNull)
                .toList();
        return merged.isEmpty() ? null : Values.array(merged);
    }

    /** Their order. An entry that they do not have stays behind the one that it follows in ours. */
    private static Set<Path> reordered(Set<Path> our, Set<Path> their) {
        Map<Path, List<Path>> behind = new HashMap<>();
        Path last = Path.ROOT;
        for (Path entry : our) {
            if (their.contains(entry)) {
                last = entry;
            } else {
                behind.computeIfAbsent(last, _ -> new ArrayList<>()).add(entry);
            }
        }
        Set<Path> entries = new LinkedHashSet<>(behind.getOrDefault(Path.ROOT, List.of()));
        for (Path entry : their) {
            entries.add(entry);
            entries.addAll(behind.getOrDefault(entry, List.of()));
        }
        return entries;
    }

    private static JsonNode order(Map<Path, JsonNode> entries) {
        return Values.array(entries.keySet().stream()
                .map(path -> TextNode.valueOf(path.toString()))
                .toList());
    }

    static Set<String> names(@Nullable JsonNode one, @Nullable JsonNode other) {
        Set<String> names = new LinkedHashSet<>();
        Stream.of(one, other)
                .filter(Objects::nonNull)
                .forEach(object -> object.fieldNames().forEachRemaining(names::add));
        return names;
    }

    static @Nullable JsonNode member(@Nullable JsonNode object, String name) {
        return object == null ? null : object.get(name);
    }
}
