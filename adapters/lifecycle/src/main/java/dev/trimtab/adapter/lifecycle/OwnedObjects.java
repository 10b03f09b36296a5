package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One owner's objects of one kind during one pass: writes those that differ, and deletes those that were not asked for. */
final class OwnedObjects {
    private static final Logger log = LoggerFactory.getLogger(OwnedObjects.class);
    private static final List<String> CONTENT = List.of("spec", "data");

    private final KubeClient client;
    private final KubeKind kind;
    private final boolean repairsDrift;
    private final Map<String, ObjectNode> unclaimed = new HashMap<>();

    /** An object as the server holds it, and whether somebody else's change is in it. */
    record Held(ObjectNode object, boolean isDrifted) {}

    /** @param namespace empty for all */
    OwnedObjects(KubeClient client, KubeKind kind, String namespace, String selector, boolean repairsDrift)
            throws BackendException {
        this.client = client;
        this.kind = kind;
        this.repairsDrift = repairsDrift;
        client.list(kind, namespace, selector).forEach(object -> unclaimed.put(key(object), object));
    }

    /** Leaves an object as it is. */
    void keep(String namespace, String name) {
        unclaimed.remove(namespace + "/" + name);
    }

    Held put(ObjectNode wanted) throws BackendException {
        String digest = Owner.digest(wanted.toString());
        wanted.withObject("/metadata/labels").put(Owner.DIGEST, digest);
        ObjectNode held = unclaimed.remove(key(wanted));
        if (held != null
                && held.at("/metadata/labels").path(Owner.DIGEST).asText().equals(digest)) {
            if (CONTENT.stream().allMatch(member -> contains(held.path(member), wanted.path(member)))) {
                return new Held(held, false);
            }
            if (!repairsDrift) {
                return new Held(held, true);
            }
            log.atWarn()
                    .addKeyValue("kind", kind.kind())
                    .addKeyValue("object", key(held))
                    .log("drift found, repairing it");
        }
        return new Held(client.apply(kind, wanted), false);
    }

    /** The server adds defaults. */
    static boolean contains(JsonNode held, JsonNode wanted) {
        return wanted.isObject()
                ? wanted.propertyStream().allMatch(member -> contains(held.path(member.getKey()), member.getValue()))
                : wanted.isMissingNode() || Values.areSame(held, wanted);
    }

    void deleteRest() throws BackendException {
        for (ObjectNode object : unclaimed.values()) {
            client.delete(
                    kind,
                    object.at("/metadata/namespace").asText(),
                    object.at("/metadata/name").asText());
        }
    }

    private static String key(JsonNode object) {
        return object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
    }
}
