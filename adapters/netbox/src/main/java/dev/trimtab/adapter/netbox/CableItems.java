package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The cables of one site. */
final class CableItems {
    /** An imported cable is called so, with its ID, if its label is no name. Its label in NetBox then stays as it is. */
    static final String UNLABELLED = "netbox-";

    private final URI netbox;
    private final ConfigNode site;
    private final Map<String, PortItems> devices;

    CableItems(URI netbox, ConfigNode site, Map<String, PortItems> devices) {
        this.netbox = netbox;
        this.site = site;
        this.devices = devices;
    }

    Item of(ConfigNode cable) throws UntranslatableException {
        ConfigNode a = cable.container("a");
        ConfigNode b = cable.container("b");
        ObjectKey key = Kind.CABLE.key(
                netbox, site.key("name"), a.text("device"), a.text("interface"), b.text("device"), b.text("interface"));
        Item item = new Item(key, cable.path(), cable.path().child("name"))
                .text("type", cable, "type")
                .text("color", cable, "colour")
                .text("status", cable, "status")
                .described(cable);
        for (String side : List.of("a", "b")) {
            ConfigNode end = cable.container(side);
            ObjectKey port =
                    Objects.requireNonNull(devices.get(end.text("device"))).key(end.text("interface"));
            JsonNode terminations = JsonNodeFactory.instance
                    .arrayNode()
                    .add(Fields.termination(Kind.of(port).objectType(), port.reference()));
            item.bound(side + "_terminations", terminations, cable, side, object -> end(object, side));
        }
        if (!cable.key("name").matches(UNLABELLED + "\\d+")) {
            item.fixed("label", cable.key("name"));
        }
        if (cable.has("length")) { // a length in another unit has no value here, and must stay
            item.bound(
                            "length",
                            DoubleNode.valueOf(Double.parseDouble(cable.text("length"))),
                            cable,
                            "length",
                            CableItems::metres)
                    .fixed("length_unit", "m");
        }
        return item;
    }

    /** One end of a cable as the model has it; null unless it is one port. */
    private @Nullable JsonNode end(JsonNode cable, String side) {
        JsonNode object = cable.at("/" + side + "_terminations/0/object");
        JsonNode device = Names.keyOf(site.list("device", "name"), object.path("device"));
        PortItems ports = device == null ? null : devices.get(device.asText());
        for (Kind kind : Kind.CABLED) {
            if (ports != null && place(cable, side).equals(place(kind, object))) {
                JsonNode port = Names.keyOf(ports.ofKind(kind), object);
                return port == null
                        ? null
                        : JsonNodeFactory.instance
                                .objectNode()
                                .<ObjectNode>set("device", device)
                                .set("interface", port);
            }
        }
        return null;
    }

    /** Identifies the port at one end of a cable; empty unless the end has exactly one. */
    static String place(JsonNode cable, String side) {
        JsonNode terminations = cable.path(side + "_terminations");
        return terminations.size() == 1 ? place(terminations.path(0)) : "";
    }

    static String place(JsonNode termination) {
        return termination.path("object_type").asText() + "/"
                + termination.path("object_id").asLong();
    }

    static String place(Kind kind, JsonNode port) {
        return kind.objectType() + "/" + NetBoxApi.id(port);
    }

    static @Nullable JsonNode metres(JsonNode cable) {
        if (!cable.hasNonNull("length")) {
            return NullNode.getInstance();
        }
        return cable.at("/length_unit/value").asText().equals("m")
                ? TextNode.valueOf(cable.path("length").decimalValue().toPlainString())
                : null;
    }
}
