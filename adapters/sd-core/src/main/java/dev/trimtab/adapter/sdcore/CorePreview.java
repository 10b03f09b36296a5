package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says what a change writes at a core, and whether that restarts its address pools. */
final class CorePreview {
    private static final String RESTART =
            "This restarts the address pools of all slices of the core: a device that attaches"
                    + " afterwards can get the address of one that is still attached.\n";

    private CorePreview() {}

    static String of(CoreObjects objects, URI core, List<WantedObject> puts, List<ObjectKey> deletes) {
        Map<ObjectKind, Map<String, JsonNode>> accepted = new HashMap<>();
        var text = new StringBuilder();
        boolean restarts = deletes.stream().anyMatch(key -> key.kind().isReadable());
        for (WantedObject object : puts) {
            ObjectKey key = object.key();
            JsonNode was = accepted.computeIfAbsent(key.kind(), kind -> objects.accepted(core, kind))
                    .get(key.name());
            text.append(was == null ? "create " : "update ").append(key).append('\n');
            restarts |= key.kind().isReadable()
                    && (was == null || !ofSmf(key.kind(), was).equals(ofSmf(key.kind(), object.body())));
        }
        deletes.forEach(key -> text.append("delete ").append(key).append('\n'));
        return (restarts ? RESTART : "") + text;
    }

    /** What the SMF is told of an object. It starts anew whenever any of that changes. */
    private static String ofSmf(ObjectKind kind, JsonNode body) {
        return kind.equals(Kinds.DEVICE_GROUP)
                ? Bodies.network(body, "dnn") + Bodies.pool(body)
                : Bodies.snssai(body) + Bodies.groups(body) + body.path("site-info");
    }
}
