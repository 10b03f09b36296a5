package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The objects that get another key because a leaf of their node has changed. See {@link SystemClient#movesInPlace}.
 *
 * @param to the new key of each, by its present one
 * @param displaced the objects that do not move, and whose keys others take. They are deleted
 */
record Moves(Map<ObjectKey, ObjectKey> to, Set<ObjectKey> displaced) {
    private record Node(ObjectKind kind, URI endpoint, Path origin) {
        Node(ObjectKey key, Path origin) {
            this(key.kind(), key.endpoint(), origin);
        }
    }

    /**
     * The moves from one set of objects to another.
     *
     * @param present the origins of the objects that can move
     */
    static Moves of(Map<ObjectKey, Path> present, List<WantedObject> wanted) {
        Map<Node, ObjectKey> byNode = new HashMap<>();
        present.forEach((key, origin) -> byNode.put(new Node(key, origin), key));
        Map<ObjectKey, ObjectKey> to = new HashMap<>();
        for (WantedObject object : present.isEmpty() ? List.<WantedObject>of() : wanted) {
            ObjectKey from = byNode.get(new Node(object.key(), object.origin()));
            if (from != null && !object.origin().equals(present.get(object.key()))) {
                to.put(from, object.key());
            }
        }
        Set<ObjectKey> displaced = new TreeSet<>(to.values());
        displaced.removeIf(key -> !present.containsKey(key) || to.containsKey(key));
        return new Moves(to, displaced);
    }
}
