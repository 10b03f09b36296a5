package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds to the devices of one site their ports, bonds and virtual interfaces in NetBox. Used once. */
final class PortImport {
    private final ImportKeys keys;
    private final LeftOut leftOut;
    private final AddressImport addresses;
    /** What is on no other interface, by the ID of its device. */
    private final Map<Long, Map<Port, JsonNode>> ports = new HashMap<>();

    private final Map<Long, List<JsonNode>> interfaces;
    /** The ports that are taken, as a cable names them, by their {@link CableItems#place}. */
    private final Map<String, JsonNode> ends = new HashMap<>();

    PortImport(Finder finder, ImportKeys keys, LeftOut leftOut, AddressImport addresses, List<JsonNode> devices)
            throws BackendException {
        this.keys = keys;
        this.leftOut = leftOut;
        this.addresses = addresses;
        this.interfaces = finder.childrenByParent(Kind.PORT, devices);
        List<JsonNode> panels = devices.stream()
                .filter(device -> device.path("front_port_count").asLong()
                                + device.path("rear_port_count").asLong()
                        > 0)
                .toList();
        Map<Long, List<JsonNode>> rear = finder.childrenByParent(Kind.REAR_PORT, panels);
        Map<Long, String> rearNames = rear.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(NetBoxApi::id, Kind.REAR_PORT::localName));
        note(Kind.PORT, interfaces, rearNames);
        note(Kind.REAR_PORT, rear, rearNames);
        note(Kind.FRONT_PORT, finder.childrenByParent(Kind.FRONT_PORT, panels), rearNames);
    }

    private void note(Kind kind, Map<Long, List<JsonNode>> byDevice, Map<Long, String> rearNames) {
        byDevice.forEach((device, objects) -> objects.stream()
                .filter(object -> !object.hasNonNull("parent"))
                .forEach(object -> ports.computeIfAbsent(device, _ -> new LinkedHashMap<>())
                        .put(Port.of(kind, object, rearNames), object)));
    }

    private Map<Port, JsonNode> of(JsonNode device) {
        return ports.getOrDefault(NetBoxApi.id(device), Map.of());
    }

    /** A device's hardware ports, but those of its modules. */
    Set<Port> builtIn(JsonNode device) {
        return of(device).entrySet().stream()
                .filter(port ->
                        Port.isHardware(port.getValue()) && !port.getValue().hasNonNull("module"))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    boolean hasAll(JsonNode device, Set<Port> ofType) {
        return of(device).keySet().containsAll(ofType);
    }

    /** One end of a cable as the model has it; null unless it is one port that is taken. */
    @Nullable JsonNode end(JsonNode cable, String side) {
        return ends.get(CableItems.place(cable, side));
    }

    /** @param ofType the ports of the device's type, with their keys */
    void add(Entry device, JsonNode object, Map<Port, String> ofType) {
        Set<String> taken = device.keys("interface");
        taken.addAll(ofType.values());
        Map<Port, String> found = configured(device, of(object), ofType);
        List<Port> own = of(object).entrySet().stream()
                .filter(port -> !found.containsKey(port.getKey()) && !keys.isOwn(port.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        Set<Long> added = new HashSet<>();
        Map<Port, Entry> entries = Port.addAll(device, own, taken);
        entries.forEach((port, entry) -> found.put(port, entry.text("name")));
        Map<Long, String> interfaceKeys = new HashMap<>();
        of(object).forEach((port, there) -> {
            if (port.kind() == Kind.PORT && found.containsKey(port)) {
                interfaceKeys.put(NetBoxApi.id(there), found.get(port));
            }
            if (port.kind() == Kind.PORT && entries.containsKey(port)) {
                added.add(NetBoxApi.id(there));
            }
        });
        of(object).forEach((port, there) -> {
            String key = found.get(port);
            if (key == null) {
                return;
            }
            Optional.ofNullable(entries.get(port)).ifPresent(entry -> describe(entry, there));
            Supplier<Entry> settings =
                    () -> device.find("interface", key).orElseGet(() -> describe(device.add("interface", key), there));
            take(port.kind(), there, settings);
            long bond = NetBoxApi.id(there.path("lag"));
            if (interfaceKeys.containsKey(bond)
                    && !port.type().equals("lag")
                    && (added.contains(bond) || !keys.isOwn(there))) {
                settings.get().json().putIfAbsent("bond", TextNode.valueOf(interfaceKeys.get(bond)));
            }
            ends.put(
                    CableItems.place(port.kind(), there),
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("device", device.text("name"))
                            .put("interface", key));
        });
        subinterfaces(device, object, interfaceKeys, taken);
    }

    /** The keys of the ports that the device or its type has already. A port that differs from its entry is still that port. */
    private Map<Port, String> configured(Entry device, Map<Port, JsonNode> there, Map<Port, String> ofType) {
        Map<String, String> byName = new HashMap<>();
        ofType.forEach((port, key) -> byName.put(port.kind() + port.name(), key));
        device.list("interface")
                .filter(entry -> !ofType.containsValue(entry.text("name")))
                .forEach(entry -> byName.put(
                        Port.kindOf(entry.text("panel-side")) + Names.inNetBox(entry.json()), entry.text("name")));
        Map<Port, String> found = new HashMap<>();
        there.forEach((port, object) -> keys.inLedger(port.kind(), object)
                .filter(byName::containsValue)
                .or(() -> Optional.ofNullable(byName.get(port.kind() + port.name())))
                .ifPresent(key -> found.put(port, key)));
        return found;
    }

    private Entry describe(Entry entry, JsonNode object) {
        return entry.described(object).set("vlan", addresses.vlan(object.path("untagged_vlan")));
    }

    /** A port of the type gets an entry only when it has settings. */
    private void take(Kind kind, JsonNode object, Supplier<Entry> settings) {
        if (!keys.isOwn(object)
                && (object.hasNonNull("untagged_vlan") || !Fields.isEmpty(object.path("description")))) {
            Objects.requireNonNull(settings.get());
        }
        if (kind == Kind.PORT) {
            addresses.take(Kind.MAC, object, settings);
        }
    }

    private void subinterfaces(Entry device, JsonNode of, Map<Long, String> parents, Set<String> taken) {
        List<JsonNode> objects = interfaces.getOrDefault(NetBoxApi.id(of), List.of()).stream()
                .filter(object -> object.hasNonNull("parent"))
                .toList();
        Map<Long, String> names = keys.of(device, "interface", Kind.SUBINTERFACE, objects, Names.PORT, taken);
        for (JsonNode object : objects) {
            String key = Objects.requireNonNull(names.get(NetBoxApi.id(object)));
            if (!keys.isOwn(object) && device.find("interface", key).isEmpty()) {
                String parent = parents.get(NetBoxApi.id(object.path("parent")));
                JsonNode vlan = addresses.vlan(object.at("/tagged_vlans/0"));
                if (parent == null
                        || !object.at("/type/value").asText().equals("virtual")
                        || object.path("tagged_vlans").size() > 1) {
                    leftOut.add(
                            device.pathOf("interface", key),
                            Kind.PORT,
                            object,
                            "must",
                            "An interface on another is virtual, has at most one VLAN, and is on a port or bond of its device");
                } else if (vlan.isTextual()
                        && device.list("interface")
                                .anyMatch(other -> other.text("parent").equals(parent)
                                        && other.text("vlan").equals(vlan.asText()))) {
                    leftOut.add(
                            device.pathOf("interface", key),
                            Kind.PORT,
                            object,
                            "exclusive",
                            "A port has one virtual interface for each VLAN");
                } else {
                    device.add("interface", key)
                            .displayed(Kind.PORT.localName(object))
                            .described(object)
                            .set("parent", TextNode.valueOf(parent))
                            .set("vlan", vlan);
                }
            }
            device.find("interface", key).ifPresent(entry -> addresses.take(Kind.MAC, object, () -> entry));
        }
    }
}
