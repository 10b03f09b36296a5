package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives the fields of adopted objects back what they had, when the model no longer describes them. Used for one change. */
final class Restoration {
    private static final String VLAN = "untagged_vlan";
    /** No body has it: an interface gets it with its VLAN. */
    private static final String MODE = "mode";

    /** To remove their leaves is to leave the bond or the VRF, and to be of full depth. */
    private static final Set<String> CLEARED = Set.of("lag", "vrf", "is_full_depth");

    private final NetBoxApi api;
    private final ClientContext context;
    private final ReplacedValues replaced;
    private final Map<Kind, Map<String, JsonNode>> settled = new EnumMap<>(Kind.class);
    private final Map<String, ObjectNode> beforeWrites = new HashMap<>();
    private final Map<String, ObjectNode> afterChange = new HashMap<>();

    Restoration(NetBoxApi api, ClientContext context, ReplacedValues replaced) {
        this.api = api;
        this.context = context;
        this.replaced = replaced;
    }

    /**
     * The earlier values of the fields that an object's body lacks now. Notes those of the fields that it gains.
     *
     * @param accepted its body before this change; null if that is in doubt
     */
    ObjectNode of(WantedObject object, @Nullable JsonNode accepted, JsonNode there) throws BackendException {
        Kind kind = Kind.of(object.key());
        ObjectNode restored = fields();
        Optional<Ownership> adoption =
                context.ownership(object.key()).filter(own -> own.provenance() == Provenance.ADOPTED);
        if (adoption.isEmpty()) {
            return restored;
        }
        JsonNode before = accepted == null ? settled(object.key()) : accepted;
        JsonNode original = adoption.get().original().orElseGet(Restoration::fields);
        ObjectNode body = object.body();
        String place = NetBoxApi.place(kind.path(), there);
        ObjectNode kept = replaced.of(place);
        for (var held : Fields.flat(kind, there).properties()) {
            String field = held.getKey();
            if (CLEARED.contains(field)) {
                continue;
            }
            if (body.has(field)) {
                if (!before.has(field)) {
                    kept.putIfAbsent(field, held.getValue());
                }
            } else if (kept.has(field)) {
                restored.set(field, kept.get(field));
            } else if (before.has(field) && original.has(field)) {
                restored.set(field, original.get(field));
            }
        }
        if (body.hasNonNull(VLAN) && !there.hasNonNull(MODE) && kept.has(VLAN)) {
            kept.put(MODE, "");
        } else if (restored.has(VLAN) && kept.has(MODE)) {
            restored.set(MODE, kept.get(MODE));
        }
        beforeWrites.put(place, kept);
        ObjectNode rest = kept.deepCopy();
        restored.fieldNames().forEachRemaining(rest::remove);
        afterChange.put(place, rest);
        return possible(restored, body.path("rack"), there);
    }

    /** The earlier values of an object that is released. */
    ObjectNode ofReleased(Kind kind, JsonNode there) throws BackendException {
        ObjectNode kept = replaced.of(NetBoxApi.place(kind.path(), there));
        forget(kind, there);
        if (there.hasNonNull("position")) {
            kept.remove("face"); // the device stays where it is
        }
        return possible(kept, there.path("rack"), there);
    }

    /** The object is not the target's after this change. */
    void forget(Kind kind, JsonNode there) {
        afterChange.put(NetBoxApi.place(kind.path(), there), fields());
    }

    /** Called before the writes that {@link #of} was asked about. */
    void save() {
        replaced.keep(beforeWrites);
        beforeWrites.clear();
    }

    /** NetBox has accepted the whole change. */
    void finish() {
        replaced.keep(afterChange);
    }

    /** Without what NetBox would refuse by now, or would drop for it. */
    private ObjectNode possible(ObjectNode values, JsonNode rack, JsonNode there) throws BackendException {
        if (values.has("face") && (rack.isNull() || values.path("face").isNull())) {
            values.put("face", "");
        }
        if (values.hasNonNull(VLAN)
                && api.list(Kind.VLAN.path(), "id", List.of(values.path(VLAN).asLong()))
                        .isEmpty()) {
            values.putNull(VLAN);
        }
        if (!there.path("tagged_vlans").isEmpty()) {
            values.remove(MODE);
        }
        return values;
    }

    private JsonNode settled(ObjectKey key) {
        return settled.computeIfAbsent(Kind.of(key), _ -> context.accepted(key.kind(), key.endpoint()))
                .getOrDefault(key.name(), fields());
    }

    private static ObjectNode fields() {
        return JsonNodeFactory.instance.objectNode();
    }
}
