package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says what a change writes at a core, and whether that restarts its address pools. */
final class CorePreview {
    private static final String RESTART =
            "This restarts the address pools of all slices of the core: a device that attaches"
                    + " afterwards can get the address of one that is still attached.";

    private static final String RESTART_IF_MOVED =
            "Nothing changes if the new address is the same core. If it is another one, this restarts the address pools of both.";

    private CorePreview() {}

    /** @param takeover gives the lines for an object that another program has left at the core */
    static String of(
            CoreObjects objects,
            URI core,
            List<WantedObject> puts,
            List<ObjectKey> deletes,
            Function<WantedObject, Optional<String>> takeover) {
        Map<ObjectKind, Map<String, JsonNode>> accepted = new HashMap<>();
        var text = new StringBuilder();
        List<ObjectKey> removed = deletes.stream().filter(key -> !isKeys(key)).toList();

        text.append(ofKeys(
                "register the SIM keys of %s at %s, unless others have put keys there\n",
                puts.stream().map(WantedObject::key), core));
        for (WantedObject object :
                puts.stream().filter(put -> !isKeys(put.key())).toList()) {
            ObjectKey key = object.key();
            JsonNode was = accepted.computeIfAbsent(key.kind(), kind -> objects.accepted(core, kind))
                    .get(key.name());
            text.append(takeover.apply(object).orElse((was == null ? "create " : "update ") + key + "\n"));
        }
        removed.forEach(key -> text.append("delete ").append(key).append('\n'));
        text.append(ofKeys(
                "delete the SIM keys of %s at %s, with the sequence numbers, if Trimtab put them there\n",
                deletes.stream(), core));
        return text.toString();
    }

    static List<String> warnings(List<ObjectChange> changes) {
        Set<List<Object>> added = new HashSet<>();
        Set<List<Object>> deleted = new HashSet<>();
        for (ObjectChange change :
                changes.stream().filter(CorePreview::restarts).toList()) {
            switch (change) {
                case ObjectChange.Added(WantedObject object) -> added.add(List.of(object.origin(), ofSmf(object)));
                case ObjectChange.Deleted(WantedObject object, var _) ->
                    deleted.add(List.of(object.origin(), ofSmf(object)));
                default -> {
                    return List.of(RESTART);
                }
            }
        }
        // The same objects at a new address: the core may only have another name.
        return added.isEmpty() && deleted.isEmpty()
                ? List.of()
                : List.of(added.equals(deleted) ? RESTART_IF_MOVED : RESTART);
    }

    private static boolean restarts(ObjectChange change) {
        return switch (change) {
            case ObjectChange.Added(WantedObject object) -> isOfSmf(object);
            case ObjectChange.Deleted(WantedObject object, var _) -> isOfSmf(object);
            case ObjectChange.Updated(WantedObject before, WantedObject after) ->
                isOfSmf(after) && !ofSmf(before).equals(ofSmf(after));
            case ObjectChange.Released _ -> false;
        };
    }

    private static boolean isOfSmf(WantedObject object) {
        return Takeover.isSliceOrGroup(object.key());
    }

    private static boolean isKeys(ObjectKey key) {
        return key.kind().equals(Kinds.SIM_KEYS);
    }

    /** Returns one line of the preview for any number of cards. */
    private static String ofKeys(String line, Stream<ObjectKey> keys, URI core) {
        List<String> imsis =
                keys.filter(CorePreview::isKeys).map(ObjectKey::name).toList();
        return imsis.isEmpty()
                ? ""
                : line.formatted(imsis.size() == 1 ? "IMSI " + imsis.getFirst() : imsis.size() + " cards", core);
    }

    /** What the SMF is told of an object. It starts anew whenever any of that changes. */
    private static String ofSmf(WantedObject object) {
        JsonNode body = object.body();
        return object.key().kind().equals(Kinds.DEVICE_GROUP)
                ? Bodies.network(body, "dnn") + Bodies.pool(body)
                : Bodies.snssai(body) + Bodies.groups(body) + body.path("site-info");
    }
}
