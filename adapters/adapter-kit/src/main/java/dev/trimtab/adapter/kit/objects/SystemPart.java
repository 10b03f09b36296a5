package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one system is to hold of a configuration. Not thread-safe.
 *
 * @param objects in the order of creation
 * @param served the nodes that the system serves, whether or not something can be made of them
 * @param violations every place that the system has no words for
 */
record SystemPart(SortedMap<ObjectKey, WantedObject> objects, Set<Path> served, List<Violation> violations) {
    SystemPart() {
        this(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
    }

    /** Why the system gets nothing of the configuration; null if there are no violations. */
    @Nullable BackendRefusedException refusal() {
        return violations.isEmpty()
                ? null
                : new BackendRefusedException(String.valueOf(new UntranslatableException(violations).getMessage()));
    }

    /** Whether the system serves a node or one above it. */
    boolean serves(Path node) {
        for (Path at = node; !at.isRoot(); at = at.parent()) {
            if (served.contains(at)) {
                return true;
            }
        }
        return served.contains(Path.ROOT);
    }
}
