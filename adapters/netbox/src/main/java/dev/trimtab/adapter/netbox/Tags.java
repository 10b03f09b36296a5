package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.netbox.NetBoxApi.Write;
import java.util.List;
import java.util.Map;

/** Makes the target's tag in NetBox, and gives it back to objects that have lost it. */
final class Tags {
    private static final String RETURN = "Trimtab: an import gives the tag back";

    private Tags() {}

    /** @param message for NetBox's change log */
    static void createIfMissing(NetBoxApi api, String message) throws BackendException {
        if (api.list("extras/tags/", "slug", List.of(api.tag())).isEmpty()) {
            ObjectNode tag = body(message)
                    .put("name", api.tag())
                    .put("slug", api.tag())
                    .put("description", "Written by Trimtab");
            api.write("POST", "extras/tags/", List.of(new Write("the tag " + api.tag(), tag)));
        }
    }

    /** Changes nothing else in the objects. */
    static void giveBack(NetBoxApi api, Map<Kind, List<JsonNode>> objects) throws BackendException {
        if (!objects.isEmpty()) {
            createIfMissing(api, RETURN);
        }
        for (var ofKind : objects.entrySet()) {
            Kind kind = ofKind.getKey();
            api.write(
                    "PATCH",
                    kind.path(),
                    ofKind.getValue().stream()
                            .map(object -> tagging(api, kind, object))
                            .toList());
        }
    }

    private static Write tagging(NetBoxApi api, Kind kind, JsonNode object) {
        ObjectNode body = body(RETURN).put("id", NetBoxApi.id(object));
        body.putArray("add_tags").addObject().put("slug", api.tag());
        return new Write(kind + " '" + object.path("display").asText() + "'", body);
    }

    private static ObjectNode body(String message) {
        return JsonNodeFactory.instance.objectNode().put("changelog_message", message);
    }
}
