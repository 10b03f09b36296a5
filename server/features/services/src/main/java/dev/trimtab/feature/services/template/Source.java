package dev.trimtab.feature.services.template;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Where the values of a leaf of the instances come from. It follows from how the template uses the leaf. */
public sealed interface Source {
    Template.Selector target();

    /** The leaf names a target. */
    record Names(Template.Selector target) implements Source {}

    /** It is the value of a label that chooses targets. */
    record Labels(Template.Selector target, String label) implements Source {}

    /**
     * It is a key of an entry that has to exist.
     *
     * @param name of the target, if the rule or the target has one
     * @param way from the root to that entry
     */
    record Keys(Template.Selector target, @Nullable Text name, List<Shape.Inner> way, String key) implements Source {}

    /** It is the value at {@code index} of an item that the offer lists. */
    record Listed(Template.Selector target, Rule.Offered offered, int index) implements Source {}

    /** By the leaf, each in the order of the rules. A leaf whose values the offer lists has no other source. */
    static SetMultimap<SchemaNode, Source> of(Template template) {
        SetMultimap<SchemaNode, Source> all = LinkedHashMultimap.create();
        BiConsumer<Text, Source> add = (text, source) -> leafOf(text)
                .filter(leaf -> Schemas.isWithin(leaf, template.instances().node()))
                .ifPresent(leaf -> all.put(leaf, source));
        for (Rule rule : template.rules()) {
            Template.Selector target = rule.target().selector();
            for (Rule.Offered offered : Iterables.filter(rule.steps(), Rule.Offered.class)) {
                for (int i = 0; i < offered.values().size(); i++) {
                    add.accept(offered.values().get(i), new Listed(target, offered, i));
                }
            }
            Text name =
                    rule.target().name() == null ? target.name() : rule.target().name();
            if (name != null) {
                add.accept(name, new Names(target));
            }
            Optional.ofNullable(target.labels())
                    .orElse(Map.of())
                    .forEach((label, text) -> add.accept(text, new Labels(target, label)));
            List<Shape.Inner> way = new ArrayList<>();
            for (List<Shape> at = rule.output().shapes();
                    at.size() == 1 && at.getFirst() instanceof Shape.Inner inner && !inner.isClaimed();
                    at = inner.children()) {
                way.add(inner);
                for (int i = 0; i < inner.keys().size(); i++) {
                    if (template.rules().stream()
                            .noneMatch(other -> other.writes().contains(inner.schema()))) {
                        add.accept(
                                inner.keys().get(i),
                                new Keys(
                                        target,
                                        name,
                                        List.copyOf(way),
                                        inner.schema().keys().get(i)));
                    }
                }
            }
        }
        Multimaps.asMap(all).values().forEach(sources -> {
            if (sources.stream().anyMatch(Listed.class::isInstance)) {
                sources.removeIf(source -> !(source instanceof Listed));
            }
        });
        return all;
    }

    /** The leaf or leaf-list whose value a text is, and nothing more. */
    static Optional<SchemaNode> leafOf(Text text) {
        if (!text.literals().equals(List.of("", ""))
                || !text.expressions().getFirst().givesNodes()) {
            return Optional.empty();
        }
        List<SchemaNode> leaves = text.expressions().getFirst().results().stream()
                .map(place -> place.schema().node())
                .distinct()
                .toList();
        return leaves.size() == 1 ? Optional.of(leaves.getFirst()) : Optional.empty();
    }
}
