package dev.trimtab.queries.reference;

import dev.trimtab.model.Path;
import java.util.List;

/**
 * The references to an object.
 *
 * @param found by their paths
 * @param more whether there are others besides
 */
public record References(List<Reference> found, boolean more) {
    /** A leaf or leaf-list, and the value by which it refers. */
    public record Reference(Path path, String value) {}
}
