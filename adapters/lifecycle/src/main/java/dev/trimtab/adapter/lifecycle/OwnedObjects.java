package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One owner's objects of one kind during one pass: writes those that differ, and deletes those that it is told to. */
final class OwnedObjects {
    private static final Logger log = LoggerFactory.getLogger(OwnedObjects.class);
    private static final List<String> CONTENT = List.of("spec", "data");

    private final KubeClient client;
    private final KubeKind kind;
    private final boolean repairsDrift;
    private final Fence fence;
    private final Map<String, ObjectNode> unclaimed = new HashMap<>();

    /** An object as the server holds it, and whether somebody else's change is in it, or it has just been written. */
    record Held(ObjectNode object, boolean isDrifted, boolean isNew) {}

    OwnedObjects(KubeClient client, KubeKind kind, String namespace, String selector, boolean repairsDrift, Fence fence)
            throws BackendException {
        this.client = client;
        this.kind = kind;
        this.repairsDrift = repairsDrift;
        this.fence = fence;
        client.list(kind, namespace, selector).forEach(object -> unclaimed.put(name(object), object));
    }

    /** The names of those that have been neither put nor deleted in this pass. */
    Set<String> rest() {
        return Set.copyOf(unclaimed.keySet());
    }

    /** One of {@link #rest}. */
    Optional<ObjectNode> find(String name) {
        return Optional.ofNullable(unclaimed.get(name));
    }

    /** Edits one of {@link #rest}, if it exists. It loses its digest, so that the next {@link #put} takes the edit back. */
    void amend(String name, Consumer<ObjectNode> edit) throws BackendException {
        ObjectNode held = unclaimed.get(name);
        if (held != null) {
            ObjectNode next = kind.object(held.at("/metadata/namespace").asText(), name, Map.of());
            next.setAll(held.deepCopy().retain(CONTENT));
            next.withObject("/metadata/labels").setAll(held.withObject("/metadata/labels"));
            next.withObject("/metadata/labels").remove(Owner.DIGEST);
            edit.accept(next);
            fence.check();
            unclaimed.put(name, client.apply(kind, next));
        }
    }

    /** Whether one of {@link #rest} was last written as this. */
    boolean wasPut(ObjectNode wanted) {
        return find(name(wanted))
                .filter(held ->
                        held.at("/metadata/labels").path(Owner.DIGEST).asText().equals(Owner.digest(wanted.toString())))
                .isPresent();
    }

    Held put(ObjectNode wanted) throws BackendException {
        return put(wanted, Map.of());
    }

    /** @param annotations go with a write, but cause none */
    Held put(ObjectNode wanted, Map<String, String> annotations) throws BackendException {
        boolean wasPut = wasPut(wanted);
        String digest = Owner.digest(wanted.toString());
        wanted.withObject("/metadata/labels").put(Owner.DIGEST, digest);
        ObjectNode held = unclaimed.remove(name(wanted));
        if (held != null && wasPut) {
            if (CONTENT.stream().allMatch(member -> contains(held.path(member), wanted.path(member)))) {
                return new Held(held, false, false);
            }
            if (!repairsDrift) {
                return new Held(held, true, false);
            }
            log.atWarn()
                    .addKeyValue("kind", kind.kind())
                    .addKeyValue("object", name(held))
                    .log("drift found, repairing it");
        }
        annotations.forEach(
                (key, value) -> wanted.withObject("/metadata/annotations").put(key, value));
        fence.check();
        return new Held(client.apply(kind, wanted), false, true);
    }

    /** The server adds defaults. It may turn an emptied map into null, which is not the same to Helm. */
    static boolean contains(JsonNode held, JsonNode wanted) {
        return wanted.isObject()
                ? !held.isNull()
                        && wanted.propertyStream()
                                .allMatch(member -> contains(held.path(member.getKey()), member.getValue()))
                : wanted.isMissingNode() || Values.areSame(held, wanted);
    }

    /** Deletes those with these names, unless they have been put in this pass. */
    void delete(Collection<String> names) throws BackendException {
        for (String name : names) {
            ObjectNode object = unclaimed.remove(name);
            if (object != null) {
                fence.check();
                client.delete(kind, object.at("/metadata/namespace").asText(), name);
            }
        }
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
