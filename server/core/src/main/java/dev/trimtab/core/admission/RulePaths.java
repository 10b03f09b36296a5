package dev.trimtab.core.admission;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The paths of one rule, such as a role or a loop.
 *
 * @param name as a message says it, such as {@code role auditor}; the same after a change of the rule
 * @param entry its place in {@code system}
 * @param isFor whether it is about a target that has, or had, a model
 */
public record RulePaths(String name, Path entry, Set<Path> paths, Use use, BiPredicate<TargetId, ModelId> isFor) {
    /** What a rule does with its nodes. */
    public enum Use {
        /** It decides who may read or change them, as a role does. */
        GUARDS,
        /** It guards them by their values, as a loop does. */
        GUARDS_VALUES,
        /** It only shows their values, as a dial does. */
        SHOWS,
        /** It only names them, as a workflow does. */
        NAMES
    }

    /** One that guards its nodes. */
    public RulePaths(String name, Path entry, Set<Path> paths, BiPredicate<TargetId, ModelId> isFor) {
        this(name, entry, paths, Use.GUARDS, isFor);
    }

    public boolean guards() {
        return use == Use.GUARDS || use == Use.GUARDS_VALUES;
    }

    public boolean readsValues() {
        return use == Use.GUARDS_VALUES || use == Use.SHOWS;
    }

    /** Returns those of some paths that one model has, and another lacks. */
    public static List<Path> onlyIn(LoadedModel one, LoadedModel other, Collection<Path> paths) {
        return paths.stream()
                .filter(path -> has(one, path) && !has(other, path))
                .sorted(Comparator.comparing(Path::toString))
                .toList();
    }

    static boolean has(LoadedModel model, Path path) {
        return has(model.root(), path.elements());
    }

    /** Names may have their module or not. A key that is gone, or no longer takes the value, matches nothing. */
    private static boolean has(SchemaNode node, List<PathElement> path) {
        if (path.isEmpty()) {
            return true;
        }
        PathElement first = path.getFirst();
        String name = first.name().substring(first.name().indexOf(':') + 1);
        return Stream.concat(node.children().stream(), node.actions().stream().map(SchemaAction::input))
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
