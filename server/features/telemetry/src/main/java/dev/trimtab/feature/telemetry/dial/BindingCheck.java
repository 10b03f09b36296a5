package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Refuses a new or changed dial or scrape that no version of its model could ever give a value. */
record BindingCheck(SystemSection<Bindings> section, Models models) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    /** The dials of a model count as one rule, since each version may need dials of its own. */
    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        Bindings all = section.in(system);
        Map<String, Set<Path>> dials = new TreeMap<>();
        all.dials()
                .forEach(dial -> add(
                        dial.leaf(),
                        Stream.concat(
                                        others(dial).stream(),
                                        Stream.ofNullable(dial.leaf().members()))
                                .toList(),
                        dials));
        Map<String, Set<Path>> scrapes = new TreeMap<>();
        all.scrapes().forEach(scrape -> add(scrape.leaf(), List.of(), scrapes));
        return Stream.concat(rules("dial", dials), rules("scrape", scrapes)).toList();
    }

    private static List<RulePattern> others(Dial dial) {
        return Stream.concat(Stream.ofNullable(dial.setting()), Stream.ofNullable(dial.prometheusFrom()))
                .toList();
    }

    private static void add(LabelledLeaf leaf, List<RulePattern> others, Map<String, Set<Path>> byModel) {
        Stream.of(Stream.of(leaf.leaves()), leaf.labels().values().stream(), others.stream())
                .flatMap(some -> some)
                .forEach(pattern -> byModel.computeIfAbsent(leaf.model(), _ -> new HashSet<>())
                        .add(pattern.path()));
    }

    private static Stream<RulePaths> rules(String list, Map<String, Set<Path>> byModel) {
        return byModel.entrySet().stream()
                .map(one -> new RulePaths(
                        "a " + list + " of model " + one.getKey(),
                        Path.parse("/system/telemetry").child(list),
                        one.getValue(),
                        RulePaths.Use.SHOWS,
                        (_, model) -> model.name().equals(one.getKey())));
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        Bindings before = section.in(write.system());
        Bindings after = section.in(write.systemAfter());
        List<Violation> violations = new ArrayList<>();
        after.dials().stream()
                .filter(dial -> !before.dials().contains(dial))
                .forEach(dial -> problem(
                                dial.leaf(),
                                leaf -> Dial.canShow(leaf) && isOpen(leaf),
                                "a config false number or boolean",
                                others(dial))
                        .ifPresent(problem -> violations.add(violation("dial", dial.leaf(), problem))));
        after.scrapes().stream()
                .filter(scrape -> !before.scrapes().contains(scrape))
                .forEach(scrape -> problem(scrape.leaf(), BindingCheck::isOpen, "a leaf that is not secret", List.of())
                        .ifPresent(problem -> violations.add(violation("scrape", scrape.leaf(), problem))));
        return Verdict.ofSettings(violations);
    }

    private Optional<String> problem(
            LabelledLeaf bound, Predicate<SchemaNode> fits, String wanted, List<RulePattern> others) {
        List<LoadedModel> versions = models.all().stream()
                .map(ServedModel::model)
                .filter(model -> !model.id().equals(SystemModel.ID)
                        && bound.in(model).filter(fits).isPresent())
                .toList();
        if (versions.isEmpty()) {
            return Optional.of("no version of model " + bound.model() + " has " + wanted + " at " + bound.leaves());
        }
        RulePattern members = bound.members();
        if (members != null
                && versions.stream().noneMatch(model -> members.in(model).isPresent())) {
            return Optional.of(members + " is no leaf of model " + bound.model());
        }
        String memberKey =
                members == null ? "" : members.path().elements().getLast().name();
        return Stream.concat(
                        unfit(bound, versions, bound.labels().values(), memberKey), unfit(bound, versions, others, ""))
                .findFirst()
                .map(other -> other + " is no leaf of the list entries that " + bound.leaves() + " is in, or is secret")
                .or(() -> bound.labels().values().stream()
                        .filter(from -> bound.isShared()
                                && versions.stream()
                                        .anyMatch(model -> from.in(model)
                                                .filter(SchemaNode::config)
                                                .isPresent()))
                        .findFirst()
                        .map(from -> "users can write " + from + "; the labels of a shared dial must be state"));
    }

    private static Stream<RulePattern> unfit(
            LabelledLeaf bound, List<LoadedModel> versions, Collection<RulePattern> others, String memberKey) {
        return others.stream()
                .filter(other -> versions.stream()
                        .noneMatch(model -> other.in(model)
                                .filter(leaf -> isOpen(leaf)
                                        && isBeside(leaf, bound.in(model).orElseThrow(), memberKey))
                                .isPresent()));
    }

    private static boolean isOpen(SchemaNode leaf) {
        return !leaf.isSecret() && !leaf.isInSecretList();
    }

    /** Whether each instance of {@code bound}, or each of its members, has one instance of {@code other}. */
    private static boolean isBeside(SchemaNode other, SchemaNode bound, String memberKey) {
        return Stream.iterate(other, Objects::nonNull, SchemaNode::parent)
                .filter(node -> node.kind() == SchemaNode.Kind.LIST)
                .allMatch(list ->
                        list.path().contains(bound.path()) || list.keys().equals(List.of(memberKey)));
    }

    private static Violation violation(String list, LabelledLeaf bound, String message) {
        Path entry = Path.parse("/system/telemetry").child(new PathElement(list, Map.of("name", bound.name())));
        return new Violation(entry, "binding", null, message, null);
    }
}
