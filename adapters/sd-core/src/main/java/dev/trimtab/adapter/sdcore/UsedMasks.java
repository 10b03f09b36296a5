package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the shapes of all rules that each user plane has been given. A user plane frees no mask until it restarts, and does not tell
 * when it has. Thread-safe. Source: ADR 151.
 */
final class UsedMasks {
    private static final String WARNING =
            "Restart the slice's user plane after this change, or denied traffic may pass."
                    + " Over time it has been given more than " + RuleShape.AT_USER_PLANE_MAX
                    + " kinds of filtering rules, and only a restart frees the room of removed ones.";

    private final StoredJson stored;
    private final CoreObjects objects;

    UsedMasks(Storage storage, CoreObjects objects) {
        this.stored = new StoredJson(storage, "client/masks/");
        this.objects = objects;
    }

    /** Called before slices are written. */
    synchronized void note(URI core) {
        ObjectNode used = stored.get(core).deepCopy();
        RuleShape.byUserPlane(objects.accepted(core, Kinds.NETWORK_SLICE).values())
                .forEach((userPlane, shapes) -> shapes.forEach(
                        shape -> used.withObjectProperty(userPlane).put(shape.toString(), true)));
        stored.put(core, used);
    }

    /** Warns of a change that fits only into a user plane that has been restarted. */
    List<String> warnings(List<ObjectChange> changes) {
        return changes.stream().anyMatch(this::needsRestart) ? List.of(WARNING) : List.of();
    }

    private boolean needsRestart(ObjectChange change) {
        return switch (change) {
            case ObjectChange.Added(WantedObject object) -> needsRestart(object);
            case ObjectChange.Updated(WantedObject _, WantedObject object) -> needsRestart(object);
            case ObjectChange.Deleted _, ObjectChange.Released _ -> false;
        };
    }

    private boolean needsRestart(WantedObject slice) {
        if (!slice.key().kind().equals(Kinds.NETWORK_SLICE)) {
            return false;
        }
        URI core = slice.key().endpoint();
        Map<String, JsonNode> slices = new HashMap<>(objects.accepted(core, Kinds.NETWORK_SLICE));
        Set<RuleShape> present = RuleShape.beside(slice.body(), slices.values());
        slices.put(slice.key().name(), slice.body());
        if (RuleShape.beside(slice.body(), slices.values()).size() > RuleShape.AT_USER_PLANE_MAX) {
            return false; // no restart helps
        }
        Set<RuleShape> wanted = RuleShape.ofSlice(slice.body());
        Set<String> used = Sets.newHashSet(
                stored.get(core).path(SharedInventory.upfName(slice.body())).fieldNames());
        Sets.union(present, wanted).forEach(shape -> used.add(shape.toString()));
        return !present.containsAll(wanted) && used.size() > RuleShape.AT_USER_PLANE_MAX;
    }
}
