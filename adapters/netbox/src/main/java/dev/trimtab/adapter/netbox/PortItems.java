package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The ports, bonds and virtual interfaces of one device. */
final class PortItems {
    private final URI netbox;
    private final ConfigNode site;
    private final ConfigNode device;
    /** The entry that says what each port is: of the device's type, or its own. */
    private final Map<String, ConfigNode> ports = new TreeMap<>();

    private final Map<String, ConfigNode> settings = new TreeMap<>();

    PortItems(URI netbox, ConfigNode site, ConfigNode device, ConfigNode type) {
        this.netbox = netbox;
        this.site = site;
        this.device = device;
        type.list("interface", "name").forEach(port -> ports.put(port.key("name"), port));
        for (ConfigNode entry : device.list("interface", "name")) {
            settings.put(entry.key("name"), entry);
            if (entry.has("type")) {
                ports.put(entry.key("name"), entry);
            }
        }
    }

    List<Item> all(AddressItems addresses) throws UntranslatableException {
        List<Item> items = new ArrayList<>();
        for (ConfigNode port : ports.values()) {
            items.add(port(port, settings.get(port.key("name"))));
        }
        for (ConfigNode entry : settings.values()) {
            boolean isPort = ports.containsKey(entry.key("name"));
            if (!isPort) {
                items.add(subinterface(entry));
            }
            addresses.ofInterface(
                    device, entry, isPort ? key(entry.key("name")) : key(Kind.SUBINTERFACE, entry.key("name")));
        }
        return items;
    }

    ObjectKey key(String port) {
        return key(kind(ports.get(port)), port);
    }

    private ObjectKey key(Kind kind, String name) {
        return kind.key(netbox, site.key("name"), device.key("name"), name);
    }

    private static Kind kind(@Nullable ConfigNode port) {
        return Port.kindOf(port == null ? "" : port.optionalText("panel-side").orElse(""));
    }

    /** The entries of the ports of one kind. */
    List<ConfigNode> ofKind(Kind kind) {
        return ports.values().stream().filter(port -> kind(port) == kind).toList();
    }

    private JsonNode deviceId() {
        return Kind.DEVICE.key(netbox, site.key("name"), device.key("name")).reference();
    }

    private ObjectKey vlan(String name) {
        return Kind.VLAN.key(netbox, site.key("name"), name);
    }

    private Item port(ConfigNode port, @Nullable ConfigNode entry) throws UntranslatableException {
        Path origin = entry == null ? device.path() : entry.path();
        Item item = new Item(key(port.key("name")), origin, origin.child("name"))
                .fixed("name", port.optionalText("display-name").orElse(port.key("name")))
                .fixed("device", deviceId())
                .fixed("type", port.text("type"));
        if (entry != null) {
            item.displayed(entry).described(entry);
        }
        if (entry != null && entry.has("type")) {
            item.text("type", entry, "type");
        } else {
            item.implied();
        }
        switch (kind(port)) {
            case REAR_PORT -> item.fixed("positions", IntNode.valueOf(port.number("positions", 1)));
            case FRONT_PORT ->
                port.optionalText("rear-port")
                        .ifPresent(rear -> item.fixed("rear_ports", mapping(rear, port.number("rear-position", 1))));
            default -> settings(item, port, entry);
        }
        return item;
    }

    private JsonNode mapping(String rearPort, int position) {
        ArrayNode mappings = JsonNodeFactory.instance.arrayNode();
        mappings.addObject()
                .put("position", 1)
                .put("rear_port_position", position)
                .set("rear_port", key(rearPort).reference());
        return mappings;
    }

    private void settings(Item item, ConfigNode port, @Nullable ConfigNode entry) {
        item.fixed("parent", NullNode.getInstance())
                .fixed(
                        "mgmt_only",
                        BooleanNode.valueOf(port.subtree("management-only").asBoolean()));
        if (entry != null) {
            item.reference("untagged_vlan", entry, "vlan", this::vlan, () -> site.list("vlan", "name"));
            if (entry.has("bond")) { // a port may be in a bond that the model does not have, and must stay there
                item.reference("lag", entry, "bond", this::key, () -> ofKind(Kind.PORT));
            }
        }
    }

    private Item subinterface(ConfigNode entry) {
        ArrayNode vlans = JsonNodeFactory.instance.arrayNode();
        entry.optionalText("vlan").ifPresent(name -> vlans.add(vlan(name).reference()));
        return new Item(key(Kind.SUBINTERFACE, entry.key("name")), entry)
                .displayed(entry)
                .fixed("device", deviceId())
                .fixed("type", "virtual")
                .reference("parent", entry, "parent", this::key, () -> ofKind(Kind.PORT))
                .bound(
                        "tagged_vlans",
                        vlans,
                        entry,
                        "vlan",
                        object -> object.path("tagged_vlans").size() > 1
                                ? null
                                : Names.keyOf(site.list("vlan", "name"), object.at("/tagged_vlans/0")))
                .described(entry);
    }
}
