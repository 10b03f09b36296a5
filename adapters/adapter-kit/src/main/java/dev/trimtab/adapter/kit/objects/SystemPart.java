package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects what one system is to hold. Not thread-safe.
 *
 * @param objects in the order of creation
 * @param served the nodes that the system serves, whether or not something can be made of them
 * @param violations every place that the system has no words for
 */
record SystemPart(SortedMap<ObjectKey, WantedObject> objects, Set<Path> served, List<Violation> violations) {
    SystemPart() {
        this(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
    }
}
