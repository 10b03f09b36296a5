package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the groups that a write harms in passing. A subscriber who leaves a group loses his service, also if a stored group of another
 * target has him too. {@link Membership} sees only the groups of one target.
 */
final class Bystanders {
    private Bystanders() {}

    /**
     * The groups that have to be written again after an object is.
     *
     * @param now a missing node if the object is deleted
     */
    static List<ObjectKey> of(CoreObjects objects, ObjectKey key, JsonNode now) {
        if (!key.kind().isReadable()) {
            return List.of();
        }
        Map<String, JsonNode> groups = new TreeMap<>(objects.accepted(key.endpoint(), Kinds.DEVICE_GROUP));
        Set<String> dismissed = new HashSet<>();
        for (String name : key.kind().equals(Kinds.DEVICE_GROUP) ? List.of(key.name()) : lost(objects, key, now)) {
            Optional.ofNullable(groups.remove(name)).map(Bodies::imsis).ifPresent(dismissed::addAll);
        }
        dismissed.removeAll(Bodies.imsis(now));
        return groups.entrySet().stream()
                .filter(group ->
                        !dismissed.isEmpty() && !Collections.disjoint(dismissed, Bodies.imsis(group.getValue())))
                .map(group -> new ObjectKey(Kinds.DEVICE_GROUP, key.endpoint(), group.getKey()))
                .toList();
    }

    private static List<String> lost(CoreObjects objects, ObjectKey slice, JsonNode now) {
        JsonNode before =
                objects.accepted(slice.endpoint(), slice.kind()).getOrDefault(slice.name(), MissingNode.getInstance());
        List<String> kept = Bodies.groups(now);
        return Bodies.groups(before).stream()
                .filter(group -> !kept.contains(group))
                .toList();
    }
}
