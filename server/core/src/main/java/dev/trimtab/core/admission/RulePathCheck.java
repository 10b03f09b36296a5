package dev.trimtab.core.admission;

import com.google.common.base.Suppliers;
import dev.trimtab.core.command.Check;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Refuses another model for a target if a rule about it would then name nodes that are not there, and so protect nothing. The rule has to
 * change in the same transaction, or to have paths for the new model already.
 *
 * @param others the rules of all checks in a configuration of {@code system}
 */
record RulePathCheck(Models models, Function<@Nullable NormalizedNode, List<RulePaths>> others)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.RULE_PATHS;
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return RolePaths.in(models.system().model(), system);
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        Supplier<List<RulePaths>> unchanged = Suppliers.memoize(() -> unchanged(write));
        List<Violation> violations = new ArrayList<>();
        write.modelChanges().forEach((target, change) -> {
            LoadedModel from = change.before()
                    .flatMap(models::find)
                    .map(ServedModel::model)
                    .orElse(null);
            LoadedModel to = change.after().flatMap(_ -> write.model(target)).orElse(null);
            if (from != null && to != null) {
                unchanged.get().stream()
                        .filter(rule -> rule.isFor().test(target, from.id()))
                        .forEach(rule -> violations.addAll(violations(rule, target, from, to)));
            }
        });
        return Verdict.ofSettings(violations);
    }

    private List<RulePaths> unchanged(Write write) {
        Set<Map.Entry<String, Set<Path>>> before = others.apply(write.system()).stream()
                .map(rule -> Map.entry(rule.name(), rule.paths()))
                .collect(Collectors.toSet());
        return others.apply(write.systemAfter()).stream()
                .filter(rule -> before.contains(Map.entry(rule.name(), rule.paths())))
                .toList();
    }

    private static List<Violation> violations(RulePaths rule, TargetId target, LoadedModel from, LoadedModel to) {
        List<Path> lost = onlyIn(from, to, rule);
        if (onlyIn(to, from, rule).size() >= lost.size()) {
            return List.of();
        }
        return lost.stream()
                .map(path -> new Violation(
                        rule.entry(),
                        "rule-path",
                        path.toString(),
                        rule.name() + " names " + path + ", which target " + target + " would not have in " + to.id()
                                + "; change its paths in the same transaction",
                        "rule-without-effect"))
                .toList();
    }

    private static List<Path> onlyIn(LoadedModel one, LoadedModel other, RulePaths rule) {
        return rule.paths().stream()
                .filter(path -> has(one, path) && !has(other, path))
                .sorted(Comparator.comparing(Path::toString))
                .toList();
    }

    private static boolean has(LoadedModel model, Path path) {
        return has(model.root(), path.elements());
    }

    /** Names may have their module or not. A key that is gone, or no longer takes the value, matches nothing. */
    private static boolean has(SchemaNode node, List<PathElement> path) {
        if (path.isEmpty()) {
            return true;
        }
        PathElement first = path.getFirst();
        String name = first.name().substring(first.name().indexOf(':') + 1);
        return node.children().stream()
                .filter(child -> child.name().equals(name))
                .filter(child ->
                        first.keys().entrySet().stream().allMatch(key -> takes(child, key.getKey(), key.getValue())))
                .anyMatch(child -> has(child, path.subList(1, path.size())));
    }

    private static boolean takes(SchemaNode list, String name, String value) {
        return list.keyNodes().stream()
                .anyMatch(key -> key.name().equals(name)
                        && (value.equals(PathElement.ANY) || key.type().takes(value)));
    }
}
