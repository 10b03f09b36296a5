package dev.trimtab.feature.services.rest;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.services.catalog.LabelledTarget;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Shape;
import dev.trimtab.feature.services.template.Source;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.feature.services.template.Text;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that somebody can pick for a leaf of an instance. It gives only what the offer lists, or what they may read.
 *
 * @param given the values that the instance has so far; they narrow the targets and entries
 */
record Choices(Offer offer, Targets targets, VisibleServices visible, Function<SchemaNode, Optional<String>> given) {
    private static final int VALUES_MAX = 200;

    /** Those with a text in them, from the first source that has any. */
    List<String> of(Collection<Source> sources, String text) {
        String sought = text.toLowerCase(Locale.ROOT);
        return Multimaps.index(sources, source -> source.target().alias()).asMap().values().stream()
                .map(ofOneTarget -> ofOneTarget.stream()
                        .flatMap(this::values)
                        .filter(value -> value.toLowerCase(Locale.ROOT).contains(sought))
                        .distinct()
                        .limit(VALUES_MAX)
                        .sorted()
                        .toList())
                .filter(values -> !values.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Whether there are none to pick, and missing rights may be why. */
    boolean areHidden(Collection<Source> sources) {
        return sources.stream().noneMatch(Source.Listed.class::isInstance)
                && of(sources, "").isEmpty()
                && offer.reachable().values().stream()
                        .filter(target -> sources.stream()
                                .anyMatch(source -> source.target().accepts(target.model())))
                        .anyMatch(target -> !visible.authorizer()
                                .decide(visible.principal(), Action.READ, target.id())
                                .allows(Path.ROOT));
    }

    private Stream<String> values(Source source) {
        Stream<LabelledTarget> usable = offer.reachable().values().stream()
                .filter(target -> source.target().accepts(target.model()) && visible.sees(target.id()));
        return switch (source) {
            case Source.Listed(var _, var offered, int index) ->
                offered.items(offer.home().labels())
                        .filter(offered::isComplete)
                        .filter(item -> IntStream.range(0, index)
                                .allMatch(i -> allows(offered.values().get(i), item.get(i))))
                        .map(item -> item.get(index));
            case Source.Names(var selector) ->
                usable.filter(target -> hasLabels(target, selector))
                        .map(target -> target.id().value());
            case Source.Labels(var _, String label) ->
                usable.flatMap(target -> Stream.ofNullable(target.labels().get(label)));
            case Source.Keys keys ->
                usable.filter(target -> hasLabels(target, keys.target())
                                && allows(keys.name(), target.id().value()))
                        .flatMap(target -> targets.find(target.id()).stream())
                        .flatMap(view -> keys(keys, view.snapshot()));
        };
    }

    private boolean hasLabels(LabelledTarget target, Template.Selector selector) {
        Map<String, Text> labels = selector.labels();
        return labels == null
                || labels.entrySet().stream()
                        .allMatch(label -> target.labels().containsKey(label.getKey())
                                && allows(label.getValue(), target.labels().getOrDefault(label.getKey(), "")));
    }

    /** A text that is not known yet allows any value. */
    private boolean allows(@Nullable Text text, String value) {
        return text == null || known(text).map(value::equals).orElse(true);
    }

    private Optional<String> known(Text text) {
        return text.expressions().isEmpty()
                ? Optional.of(text.literals().getFirst())
                : Source.leafOf(text).flatMap(given);
    }

    private Stream<String> keys(Source.Keys source, TargetSnapshot snapshot) {
        if (!snapshot.model().equals(source.target().model().model())) {
            return Stream.empty(); // another variant of the rule is for it
        }
        Path pattern = Path.ROOT;
        for (Shape.Inner step : source.way()) {
            Map<String, String> any = Maps.toMap(step.schema().keys(), _ -> PathElement.ANY);
            pattern = pattern.child(new PathElement(PathResolver.pathName(step.schema()), any));
        }
        PolicyDecision reader = visible.authorizer().decide(visible.principal(), Action.READ, snapshot.target());
        return PathResolver.expand(snapshot.model(), pattern, snapshot.root()).stream()
                .map(match -> match.instance().path())
                .filter(entry -> isOnTheWay(entry, source.way()) && reader.access(entry) != PolicyDecision.Access.NONE)
                .map(entry -> requireNonNull(entry.elements().getLast().keys().get(source.key())));
    }

    private boolean isOnTheWay(Path entry, List<Shape.Inner> way) {
        return Streams.zip(
                        entry.elements().stream(),
                        way.stream(),
                        (element, step) -> IntStream.range(0, step.keys().size())
                                .allMatch(i -> allows(
                                        step.keys().get(i),
                                        requireNonNull(element.keys()
                                                .get(step.schema().keys().get(i))))))
                .allMatch(Boolean::booleanValue);
    }
}
