package dev.trimtab.core.admission;

import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Refuses another model for a target if a rule about it would then name nodes that are not there, and so protect nothing. The rule has to
 * change in the same transaction, or to have paths for the new model already.
 *
 * @param others the rules of all checks in a configuration of {@code system}
 * @param broken as {@link AdmissionCheck#brokenBy}, for all checks
 */
record RulePathCheck(
        Models models,
        RolePaths roles,
        Function<@Nullable NormalizedNode, List<RulePaths>> others,
        BiFunction<Write, Set<TargetId>, List<Violation>> broken)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.RULE_PATHS;
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return roles.in(system);
    }

    @Override
    public Map<Path, String> warnings(@Nullable NormalizedNode system) {
        return roles.withoutAllow(system);
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        SortedMap<TargetId, Write.ModelChange> changes = write.modelChanges();
        changes.values()
                .removeIf(change -> change.before().isEmpty() || change.after().isEmpty());
        if (changes.isEmpty()) {
            return Verdict.ALLOW;
        }
        Map<String, Set<Path>> before = new HashMap<>();
        others.apply(write.system()).forEach(rule -> before.put(rule.name(), rule.paths()));
        List<Violation> violations = new ArrayList<>(broken.apply(write, changes.keySet()));
        for (RulePaths rule : others.apply(write.systemAfter())) {
            Set<Path> old = before.getOrDefault(rule.name(), Set.of());
            if (write.command().is(Trait.UNDO) && !rule.guards()) {
                continue; // an undo cannot change a rule, and loses only what the migration has brought
            }
            if (old.equals(rule.paths())) {
                changes.forEach((target, change) -> violations.addAll(ofUnchanged(rule, target, change, write)));
            } else {
                violations.addAll(ofChanged(rule, Sets.difference(old, rule.paths()), changes.keySet(), write));
            }
        }
        return Verdict.ofSettings(violations);
    }

    private List<Violation> ofUnchanged(RulePaths rule, TargetId target, Write.ModelChange change, Write write) {
        LoadedModel from =
                change.before().flatMap(models::find).map(ServedModel::model).orElse(null);
        LoadedModel to = write.model(target).orElse(null);
        return from != null && to != null && rule.isFor().test(target, from.id())
                ? violations(rule, target, from, to)
                : List.of();
    }

    /** A rule that is changed for the new model must keep its paths for the targets that stay with the old one. */
    private static List<Violation> ofChanged(RulePaths rule, Set<Path> dropped, Set<TargetId> migrated, Write write) {
        List<LoadedModel> next = migrated.stream()
                .flatMap(target -> write.model(target).stream())
                .distinct()
                .toList();
        List<Violation> violations = new ArrayList<>();
        for (Path path : dropped) {
            if (next.stream().noneMatch(model -> RulePaths.has(model, path))) {
                write.targets().all().stream()
                        .filter(view -> !migrated.contains(view.snapshot().target())
                                && rule.isFor()
                                        .test(
                                                view.snapshot().target(),
                                                view.model().id())
                                && RulePaths.has(view.model(), path))
                        .findFirst()
                        .ifPresent(view -> violations.add(violation(
                                rule,
                                path,
                                "is for target " + view.snapshot().target() + " too, which stays with "
                                        + view.model().id() + "; keep " + path + " beside the new path")));
            }
        }
        return violations;
    }

    private static Violation violation(RulePaths rule, Path path, String problem) {
        return new Violation(
                rule.entry(), "rule-path", path.toString(), rule.name() + " " + problem, "rule-without-effect");
    }

    private static List<Violation> violations(RulePaths rule, TargetId target, LoadedModel from, LoadedModel to) {
        List<Path> lost = RulePaths.onlyIn(from, to, rule.paths());
        if (RulePaths.onlyIn(to, from, rule.paths()).size() >= lost.size()) {
            return List.of();
        }
        return lost.stream()
                .map(path -> violation(
                        rule,
                        path,
                        "names " + path + ", which target " + target + " would not have in " + to.id()
                                + "; give it the paths of that version first, or in the same transaction"))
                .toList();
    }
}
