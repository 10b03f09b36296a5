package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What one system is to hold, as the parts that a change can wait for.
 *
 * @param refusal why the configuration cannot be translated for the system; that is a part too, which never arrives
 * @param byId the same after a restart
 */
record Fingerprints(List<WantedObject> objects, String refusal, Map<String, String> byId) {
    static final Fingerprints NOTHING = new Fingerprints(List.of(), "", Map.of());

    private static final ObjectMapper SORTED =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    static String id(ObjectKey key) {
        return key.kind().name() + " " + key.endpoint() + " " + key.name();
    }

    /** The fingerprints of the next configuration. Only objects that have changed are hashed. */
    Fingerprints next(List<WantedObject> wanted, @Nullable BackendRefusedException refused) {
        String reason = refused == null ? "" : refused.reason();
        if (wanted.equals(objects) && reason.equals(refusal)) {
            return this;
        }
        Map<String, String> now = new HashMap<>();
        for (WantedObject object : wanted) {
            int at = SystemContent.search(objects, object.key());
            String id = id(object.key());
            String known = at >= 0 && objects.get(at).equals(object) ? byId.get(id) : null;
            now.put(id, known == null ? hash(object.body()) : known);
        }
        if (refused != null) {
            now.put("untranslated", hash(TextNode.valueOf(reason)));
        }
        return new Fingerprints(wanted, reason, now);
    }

    private static String hash(JsonNode body) {
        try {
            return UUID.nameUUIDFromBytes(SORTED.writeValueAsBytes(body)).toString();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an object is no JSON", e);
        }
    }
}
