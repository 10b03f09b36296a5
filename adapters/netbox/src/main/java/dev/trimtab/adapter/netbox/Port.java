package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An interface that is on no other, or a port of a patch panel, in NetBox's names.
 *
 * @param rearPort empty unless it is a front port that leads to one
 * @param position a rear port's number of positions, or a front port's position in its rear port
 */
record Port(Kind kind, String name, String type, boolean isManagementOnly, String rearPort, int position) {
    private static final Set<String> VIRTUAL = Set.of("virtual", "lag", "bridge");

    static boolean isHardware(JsonNode object) {
        return !VIRTUAL.contains(object.at("/type/value").asText()) && !object.hasNonNull("parent");
    }

    /** The kind for a value of the leaf {@code panel-side}. */
    static Kind kindOf(String panelSide) {
        return switch (panelSide) {
            case "front" -> Kind.FRONT_PORT;
            case "rear" -> Kind.REAR_PORT;
            default -> Kind.PORT;
        };
    }

    /** @param rearPorts the names of the device's rear ports, by ID */
    static Port of(Kind kind, JsonNode object, Map<Long, String> rearPorts) {
        JsonNode mapping = object.at("/rear_ports/0");
        boolean isMapped = object.path("rear_ports").size() == 1
                && mapping.path("position").asInt() == 1;
        int position = kind == Kind.REAR_PORT
                ? object.path("positions").asInt(1)
                : isMapped ? mapping.path("rear_port_position").asInt() : 1;
        return new Port(
                kind,
                kind.localName(object),
                object.at("/type/value").asText(),
                object.path("mgmt_only").asBoolean(),
                isMapped ? rearPorts.getOrDefault(mapping.path("rear_port").asLong(), "") : "",
                position);
    }

    /** The ports of a device type, with their keys. */
    static Map<Port, String> ofType(Entry type) {
        Map<String, String> names = type.list("interface")
                .collect(Collectors.toMap(port -> port.text("name"), port -> Names.inNetBox(port.json())));
        return type.list("interface")
                .collect(Collectors.toMap(
                        port -> new Port(
                                kindOf(port.text("panel-side")),
                                Names.inNetBox(port.json()),
                                port.json().path("type").asText("1000base-t"),
                                port.json().path("management-only").asBoolean(),
                                names.getOrDefault(port.text("rear-port"), ""),
                                port.json()
                                        .path("positions")
                                        .asInt(port.json().path("rear-position").asInt(1))),
                        port -> port.text("name"),
                        (first, _) -> first));
    }

    /**
     * Adds ports to the list {@code interface} of a device or its type.
     *
     * @param taken keys that they cannot have; gets theirs
     * @return the new entries
     */
    static Map<Port, Entry> addAll(Entry owner, Collection<Port> ports, Set<String> taken) {
        Map<Port, Entry> added = new HashMap<>();
        Map<String, String> rearKeys = new HashMap<>();
        Comparator<Port> order =
                Comparator.comparing((Port port) -> port.kind).thenComparing(port -> !Names.PORT.isKey(port.name()));
        for (Port port : ports.stream().sorted(order).toList()) { // rear ports come before front ports
            boolean isRear = port.kind == Kind.REAR_PORT;
            String key = Names.PORT.free(isRear ? Names.PORT.derive(port.name, "-rear") : port.name, taken);
            Entry entry = owner.add("interface", key).displayed(port.name);
            ObjectNode json = entry.json().put("type", port.type);
            if (port.kind == Kind.PORT) {
                json.put("management-only", port.isManagementOnly);
            } else if (isRear) {
                json.put("panel-side", "rear").put("positions", port.position);
                rearKeys.put(port.name, key);
            } else {
                json.put("panel-side", "front");
                Optional.ofNullable(rearKeys.get(port.rearPort))
                        .ifPresent(rear -> json.put("rear-port", rear).put("rear-position", port.position));
            }
            added.put(port, entry);
        }
        return added;
    }
}
