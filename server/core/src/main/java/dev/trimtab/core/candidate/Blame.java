package dev.trimtab.core.candidate;

import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.Map;

/** Finds out which operation on a target a broken rule comes from. Not thread-safe. */
final class Blame {
    private static final int NOBODY = 0;

    private final Map<Path, Integer> written = new HashMap<>();
    private final Map<Path, Integer> writtenBelow = new HashMap<>();

    /** Adds an operation, in the order in which they are carried out. */
    void add(Path path, int operation) {
        written.put(path, operation);
        for (Path above = path; !above.isRoot(); ) {
            above = above.parent();
            writtenBelow.merge(above, operation, (one, other) -> one.equals(other) ? one : NOBODY);
        }
    }

    /** The last operation that wrote the node, or the nearest one above it; or else the only one that wrote below it; or 0. */
    int operation(Path node) {
        for (Path at = node; ; at = at.parent()) {
            Integer operation = written.get(at);
            if (operation != null) {
                return operation;
            }
            if (at.isRoot()) {
                return writtenBelow.getOrDefault(node, NOBODY);
            }
        }
    }
}
