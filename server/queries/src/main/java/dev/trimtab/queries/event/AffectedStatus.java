package dev.trimtab.queries.event;

import dev.trimtab.core.feed.Change;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The targets and models whose status some changes may have affected. Not thread-safe. */
final class AffectedStatus {
    private static final int ENTRY = 3;

    /** The subtrees that decide who sees which targets. */
    private static final Set<String> RIGHTS = Set.of("roles", "bindings", "loops");

    private final Set<TargetId> targets = new HashSet<>();
    private final Set<ModelId> models = new HashSet<>();
    private boolean everything;

    AffectedStatus(List<Change> changes) {
        for (Change change : changes) {
            if (change.target().equals(TargetId.SYSTEM)) {
                change.edits().stream().map(Edit::path).forEach(this::add);
            } else if (change.comparable().isEmpty()) {
                targets.add(change.target());
            }
        }
    }

    /** @param path in the tree of {@code system}, such as {@code /system/targets/target[name=acme]/state/sync} */
    private void add(Path path) {
        if (path.elements().size() < ENTRY
                || RIGHTS.contains(path.elements().get(1).name())) {
            everything = true;
            return;
        }
        PathElement entry = path.elements().get(ENTRY - 1);
        if (entry.keys().isEmpty()) {
            return;
        }
        if (entry.name().equals("target")) {
            targets.add(new TargetId(entry.keys().getOrDefault("name", "")));
        } else if (entry.name().equals("model")) {
            models.add(new ModelId(
                    entry.keys().getOrDefault("name", ""), entry.keys().getOrDefault("version", "")));
        }
    }

    /** Whether it is not known which. */
    boolean everything() {
        return everything;
    }

    Set<TargetId> targets() {
        return targets;
    }

    Set<ModelId> models() {
        return models;
    }
}
