package dev.trimtab.feature.telemetry.dial;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Streams;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of a model, and how each of its instances gets its Prometheus labels.
 *
 * @param labels where the value of each comes from, beside {@code targetLabel}
 * @param targetLabel empty if the series have none
 * @param members the leaf that names the members of an instance; null if each instance has one series
 */
record LabelledLeaf(
        String name,
        String model,
        RulePattern leaves,
        String targetLabel,
        SortedMap<String, RulePattern> labels,
        @Nullable RulePattern members) {
    /** One instance of the leaf, whether it has a value or not, with the labels of each of its series. */
    record Labelled(Path path, Set<Map<String, String>> series) {}

    record Label(String name, RulePattern from) {}

    @Binds
    static LabelledLeaf of(String name, String model, RulePattern path, String targetLabel, List<Label> labels) {
        SortedMap<String, RulePattern> byName = new TreeMap<>();
        labels.forEach(label -> byName.put(label.name(), label.from()));
        return new LabelledLeaf(name, model, path, targetLabel, byName, null);
    }

    LabelledLeaf with(boolean isShared, @Nullable RulePattern sumOver) {
        return new LabelledLeaf(name, model, leaves, isShared ? "" : targetLabel, labels, sumOver);
    }

    boolean isShared() {
        return targetLabel.isEmpty();
    }

    /** The leaf in a target's model; empty if this is not about the target. */
    Optional<SchemaNode> in(LoadedModel other) {
        return other.id().name().equals(model) ? leaves.in(other) : Optional.empty();
    }

    /** The paths that say which instances there are, and which labels those have. */
    Stream<Path> sources(LoadedModel other) {
        return in(other).stream()
                .flatMap(leaf -> Streams.concat(
                        labels.values().stream().map(RulePattern::path),
                        Stream.ofNullable(members).map(RulePattern::path),
                        Stream.iterate(leaf, Objects::nonNull, SchemaNode::parent)
                                .filter(node -> node.kind() == SchemaNode.Kind.LIST)
                                .limit(1)
                                .filter(list -> !list.config())
                                .map(SchemaNode::path)));
    }

    List<String> labelNames() {
        return Stream.concat(isShared() ? Stream.empty() : Stream.of(targetLabel), labels.keySet().stream())
                .toList();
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
                .map(path -> new Labelled(path, seriesOf(target.revealing(), path)))
                .filter(instance -> !instance.series().isEmpty())
                .toList();
    }

    private Set<Map<String, String>> seriesOf(VisibleTarget target, Path instance) {
        if (members == null) {
            return labelsOf(target, instance).map(Set::of).orElse(Set.of());
        }
        String key = members.path().elements().getLast().name();
        return LeafValues.of(members.beside(instance), target).stream()
                .flatMap(member ->
                        labelsOf(target, from -> withKey(from.beside(instance), key, member.text(), target.model()))
                                .stream())
                .collect(Collectors.toSet());
    }

    /** Fills a key wherever the pattern leaves it open. */
    private static RulePattern withKey(RulePattern pattern, String key, String value, LoadedModel model) {
        Path path = Path.ROOT;
        SchemaNode node = model.root();
        for (PathElement element : pattern.path().elements()) {
            node = node == null ? null : node.child(element.name());
            boolean isOpen =
                    node != null && element.keys().isEmpty() && node.keys().equals(List.of(key));
            path = path.child(isOpen ? new PathElement(element.name(), Map.of(key, value)) : element);
        }
        return new RulePattern(path);
    }

    /** A list without keys at the end of a path would be one match. */
    private static Path everyEntry(Path path, SchemaNode list) {
        Map<String, String> keys = new HashMap<>(path.elements().getLast().keys());
        list.keys().forEach(key -> keys.putIfAbsent(key, PathElement.ANY));
        return path.parent().child(new PathElement(path.elements().getLast().name(), keys));
    }

    /** Empty if one of them has no value. */
    Optional<Map<String, String>> labelsOf(VisibleTarget target, Path instance) {
        return labelsOf(target, from -> from.beside(instance));
    }

    private Optional<Map<String, String>> labelsOf(VisibleTarget target, UnaryOperator<RulePattern> place) {
        Map<String, String> values = new TreeMap<>();
        if (!isShared()) {
            values.put(targetLabel, target.view().snapshot().target().value());
        }
        for (Map.Entry<String, RulePattern> label : labels.entrySet()) {
            List<LeafValues.Found> found = LeafValues.of(place.apply(label.getValue()), target);
            if (found.size() != 1) {
                return Optional.empty();
            }
            values.put(label.getKey(), found.getFirst().text());
        }
        return Optional.of(values);
    }
}
