package dev.trimtab.core.read;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Path;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A reader's view of {@code system}. Some leaves of a target's status name nodes of its configuration or quote its backend, and are for those who may read all
 * of that.
 *
 * @param readsAll by the name of a target
 */
record TargetStatusVisibility(Visibility ofSystem, Predicate<String> readsAll) implements Visibility {
    private static final Set<String> NAMING_NODES = Set.of(
            "about",
            "left-behind",
            "set-aside",
            "last-error",
            "reason",
            "text",
            "not-imported",
            "subscription-error",
            "unsaved",
            "no-events");
    private static final RulePattern STATUS = new RulePattern(TargetCatalog.TARGETS.child("state"));

    @Override
    public boolean visible(Path path) {
        return ofSystem.visible(path)
                && !(STATUS.covers(path)
                        && NAMING_NODES.contains(path.elements().getLast().name())
                        && !readsTargetOf(path));
    }

    @Override
    public boolean seesAllOf(Path path) {
        return ofSystem.seesAllOf(path) && (!STATUS.touches(path) || readsTargetOf(path));
    }

    private boolean readsTargetOf(Path path) {
        int depth = TargetCatalog.TARGETS.elements().size();
        String name = path.elements().size() < depth
                ? null
                : path.elements().get(depth - 1).keys().get("name");
        return name != null && readsAll.test(name);
    }

    @Override
    public boolean reveals(Path leaf) {
        return ofSystem.reveals(leaf);
    }

    @Override
    public Visibility withWriteOnly() {
        return new TargetStatusVisibility(ofSystem.withWriteOnly(), readsAll);
    }
}
