package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one system is to hold of a whole configuration. Never changed.
 *
 * @param objects in the order of creation; the same list as long as none of them changes
 * @param served says whether the system serves exactly this node, whether or not something can be made of it
 * @param violations every place that the system cannot represent
 */
record SystemContent(List<WantedObject> objects, Predicate<Path> served, List<Violation> violations) {
    static final SystemContent NOTHING = new SystemContent(List.of(), _ -> false, List.of());

    static SystemContent of(SystemPart part) {
        return new SystemContent(List.copyOf(part.objects().values()), part.served()::contains, part.violations());
    }

    /** As {@link java.util.Collections#binarySearch}, in objects that are in the order of creation. */
    static int search(List<WantedObject> objects, ObjectKey key) {
        int low = 0;
        int high = objects.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = objects.get(middle).key().compareTo(key);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -low - 1;
    }

    /** Says whether the object with a key and an origin is among these. The origin counts only for a kind that moves in place. */
    static BiPredicate<ObjectKey, Path> having(List<WantedObject> objects, Predicate<ObjectKind> isMovable) {
        return (key, origin) -> {
            int at = search(objects, key);
            return at >= 0
                    && (!isMovable.test(key.kind()) || objects.get(at).origin().equals(origin));
        };
    }

    boolean has(ObjectKey key) {
        return search(objects, key) >= 0;
    }

    /** Why the system gets nothing of the configuration; null if there are no violations. */
    @Nullable BackendRefusedException refusal() {
        return violations.isEmpty()
                ? null
                : new BackendRefusedException(String.valueOf(new UntranslatableException(violations).getMessage()));
    }

    /** Whether the system serves a node or one above it. */
    boolean serves(Path node) {
        return served.test(node) || (!node.isRoot() && serves(node.parent()));
    }
}
