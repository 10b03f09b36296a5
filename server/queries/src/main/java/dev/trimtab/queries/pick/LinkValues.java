package dev.trimtab.queries.pick;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.validation.Link;
import dev.trimtab.engine.validation.Links;
import dev.trimtab.model.PickedValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The values for the leaves of a reference to another target.
 *
 * @param all the targets as the same principal sees them
 */
record LinkValues(VisibleTarget visible, Supplier<List<VisibleTarget>> all) {

    /** Names of targets, or keys of entries in one; none for a leaf that is no part of such a reference. */
    List<PickedValue> of(Instance leaf) {
        TargetSnapshot snapshot = visible.view().snapshot();
        Links links = snapshot.served().validator().links();
        return links
                .choices(snapshot.root(), leaf)
                .map(this::keys)
                .or(() -> links.modelOfTarget(leaf.schema())
                        .map(model ->
                                ofModel(model).map(LinkValues::name).sorted().toList()))
                .orElse(List.of())
                .stream()
                .map(value -> new PickedValue(value, ""))
                .toList();
    }

    /** Empty also where the principal may not see those entries. */
    Optional<PickList.Source> source(Instance leaf) {
        TargetSnapshot snapshot = visible.view().snapshot();
        return snapshot.served()
                .validator()
                .links()
                .choices(snapshot.root(), leaf)
                .filter(choices -> ofModel(choices.model())
                        .anyMatch(other -> name(other).equals(choices.target())
                                && other.visibility().visible(choices.entry())))
                .map(choices -> new PickList.Source(choices.target(), choices.entry()));
    }

    private List<String> keys(Link choices) {
        return ofModel(choices.model())
                .filter(other -> name(other).equals(choices.target()))
                .flatMap(other -> matches(other, choices).stream())
                .filter(match -> !match.isSecret())
                .map(match ->
                        match.instance().schema().type().canonical(match.node().body()))
                .sorted()
                .toList();
    }

    private static List<Match> matches(VisibleTarget other, Link choices) {
        try {
            return other.find(choices.entry(), Content.CONFIG, false);
        } catch (FailureException _) {
            return List.of(); // this version of the model has no such list, or a key on the way does not fit
        }
    }

    private Stream<VisibleTarget> ofModel(String model) {
        return all.get().stream().filter(other -> other.model().id().name().equals(model));
    }

    private static String name(VisibleTarget target) {
        return target.view().snapshot().target().value();
    }
}
