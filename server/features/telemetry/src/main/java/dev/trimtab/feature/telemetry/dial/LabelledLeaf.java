package dev.trimtab.feature.telemetry.dial;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A leaf of a model, and how each of its instances gets its Prometheus labels.
 *
 * @param labels where the value of each comes from, beside {@code targetLabel}
 */
record LabelledLeaf(
        String name, String model, RulePattern leaves, String targetLabel, SortedMap<String, RulePattern> labels) {
    /** One instance of the leaf, whether it has a value or not. */
    record Labelled(Path path, Map<String, String> labels) {}

    record Label(String name, RulePattern from) {}

    @Binds
    static LabelledLeaf of(String name, String model, RulePattern path, String targetLabel, List<Label> labels) {
        SortedMap<String, RulePattern> byName = new TreeMap<>();
        labels.forEach(label -> byName.put(label.name(), label.from()));
        return new LabelledLeaf(name, model, path, targetLabel, byName);
    }

    /** The leaf in a target's model; empty if this is not about the target. */
    Optional<SchemaNode> in(LoadedModel other) {
        return other.id().name().equals(model) ? leaves.in(other) : Optional.empty();
    }

    List<String> labelNames() {
        return Stream.concat(Stream.of(targetLabel), labels.keySet().stream()).toList();
    }

    /** One for each list entry that can have the leaf, and has a value for each label; only in the entries that lead to {@code near}. */
    List<Labelled> instances(VisibleTarget target, Path near) {
        SchemaNode list = in(target.model()).orElse(null);
        if (list == null) {
            return List.of();
        }
        Path entries = leaves.beside(near).path();
        while (!entries.isRoot() && list.kind() != SchemaNode.Kind.LIST) {
            entries = entries.parent();
            list = requireNonNull(list.parent());
        }
        List<Path> places = entries.isRoot()
                ? List.of(Path.ROOT)
                : target.find(everyEntry(entries, list), list.config() ? Content.CONFIG : Content.STATE, false).stream()
                        .map(match -> match.instance().path())
                        .toList();
        return places.stream()
                .map(entry -> leaves.beside(entry).path())
                .flatMap(path -> labelsOf(target, path).map(values -> new Labelled(path, values)).stream())
                .toList();
    }

    /** A list without keys at the end of a path would be one match. */
    private static Path everyEntry(Path path, SchemaNode list) {
        Map<String, String> keys = new HashMap<>(path.elements().getLast().keys());
        list.keys().forEach(key -> keys.putIfAbsent(key, PathElement.ANY));
        return path.parent().child(new PathElement(path.elements().getLast().name(), keys));
    }

    /** Empty if one of them has no value. */
    Optional<Map<String, String>> labelsOf(VisibleTarget target, Path instance) {
        Map<String, String> values = new TreeMap<>();
        values.put(targetLabel, target.view().snapshot().target().value());
        for (Map.Entry<String, RulePattern> label : labels.entrySet()) {
            List<LeafValues.Found> found = LeafValues.of(label.getValue().beside(instance), target);
            if (found.size() != 1) {
                return Optional.empty();
            }
            values.put(label.getKey(), found.getFirst().text());
        }
        return Optional.of(values);
    }
}
