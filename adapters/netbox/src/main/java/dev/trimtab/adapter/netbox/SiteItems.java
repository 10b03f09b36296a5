package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The objects of one site. Used once. */
final class SiteItems {
    static final int MEGABYTES_IN_GIGABYTE = 1000;
    /** An imported cable is called so, with its ID, if its label is no name. Its label in NetBox then stays as it is. */
    static final String UNLABELLED = "netbox-";

    private static final JsonNode NULL = NullNode.getInstance();

    private final URI netbox;
    private final ConfigNode root;
    private final ConfigNode site;
    private final String name;
    private final List<Item> items = new ArrayList<>();

    SiteItems(URI netbox, ConfigNode root, ConfigNode site) {
        this.netbox = netbox;
        this.root = root;
        this.site = site;
        this.name = site.key("name");
    }

    List<Item> all() throws UntranslatableException {
        site();
        for (ConfigNode rack : site.list("rack", "name")) {
            inSite(Kind.RACK, rack).nullable("u_height", rack, "height");
        }
        for (ConfigNode vlan : site.list("vlan", "name")) {
            inSite(Kind.VLAN, vlan).nullable("vid", vlan, "id");
        }
        prefixes();
        for (ConfigNode reservation : site.list("reservation", "name")) {
            addressInPrefix(reservation, reservation.key("name"))
                    .fixed("assigned_object_type", NULL)
                    .fixed("assigned_object_id", NULL)
                    .described(reservation);
        }
        for (ConfigNode device : site.list("device", "name")) {
            device(device);
        }
        for (ConfigNode machine : site.list("virtual-machine", "name")) {
            machine(machine);
        }
        for (ConfigNode cable : site.list("cable", "name")) {
            cable(cable);
        }
        return items;
    }

    private Item add(Item item) {
        items.add(item);
        return item;
    }

    private JsonNode siteId() {
        return Kind.SITE.key(netbox, name).reference();
    }

    private Function<String, ObjectKey> keys(Kind kind) {
        return local -> kind.key(netbox, name, local);
    }

    private Item inSite(Kind kind, ConfigNode entry) {
        return add(new Item(keys(kind).apply(entry.key("name")), entry))
                .fixed("site", siteId())
                .described(entry);
    }

    private void site() throws UntranslatableException {
        String organisation = site.text("organisation");
        JsonNode tenant = organisation.equals(NetBoxTranslation.NO_TENANT)
                ? NULL
                : Kind.TENANT.key(netbox, organisation).reference();
        Item item = add(NetBoxTranslation.named(Kind.SITE.key(netbox, name), site))
                .bound(
                        "tenant",
                        tenant,
                        site,
                        "organisation",
                        object -> TextNode.valueOf(object.at("/tenant/slug").asText(NetBoxTranslation.NO_TENANT)));
        if (site.has("location")) { // an address of several lines is no location, and must stay
            item.text("physical_address", site, "location");
        }
    }

    private void prefixes() throws UntranslatableException {
        Optional<String> block = site.optionalText("block");
        for (ConfigNode prefix : site.list("prefix", "name")) {
            String cidr = prefix.text("cidr");
            block = block.filter(whole -> !whole.equals(cidr)); // NetBox has each prefix once
            scoped(new Item(
                            Kind.PREFIX.key(netbox, cidr),
                            prefix.path(),
                            prefix.path().child("cidr")))
                    .text("prefix", prefix, "cidr")
                    .reference("vlan", prefix, "vlan", keys(Kind.VLAN), "name")
                    .described(prefix);
        }
        Path leaf = site.path().child("block");
        block.ifPresent(cidr -> scoped(new Item(Kind.BLOCK.key(netbox, cidr), leaf, leaf))
                .implied()
                .text("prefix", site, "block")
                .fixed("status", "container"));
    }

    private Item scoped(Item prefix) {
        return add(prefix).fixed("scope_type", "dcim.site").fixed("scope_id", siteId());
    }

    private void device(ConfigNode device) throws UntranslatableException {
        ConfigNode type = root.entry(NetBoxTranslation.DEVICE_TYPES, "name", device, "type");
        add(NetBoxTranslation.vocabulary(
                Kind.ROLE.key(netbox, device.text("role")), device.path().child("role")));
        Item item = inSite(Kind.DEVICE, device)
                .reference("device_type", device, "type", slug -> Kind.DEVICE_TYPE.key(netbox, slug), "slug")
                .reference("role", device, "role", slug -> Kind.ROLE.key(netbox, slug), "slug")
                .text("status", device, "status")
                .text("serial", device, "serial-number")
                .nullable("asset_tag", device, "asset-tag")
                .reference("rack", device, "rack", keys(Kind.RACK), "name");
        boolean takesUnits = type.number("height") > 0;
        if (takesUnits) {
            item.nullable("position", device, "position");
        } else {
            item.fixed("position", NULL);
            device.notSent("position", "NetBox gives no position to a device that takes no rack unit.");
        }
        if (takesUnits && device.has("position")) {
            item.text("face", device, "face");
        } else {
            device.subtree("face"); // it means nothing without a position
        }

        Map<String, ConfigNode> settings = new TreeMap<>();
        device.list("interface", "name").forEach(entry -> settings.put(entry.key("name"), entry));
        for (ConfigNode port : type.list("interface", "name")) {
            port(device, port, settings.remove(port.key("name")));
        }
        for (ConfigNode entry : settings.values()) {
            subinterface(device, entry);
        }
    }

    private void port(ConfigNode device, ConfigNode port, @Nullable ConfigNode settings)
            throws UntranslatableException {
        ObjectKey key = Kind.PORT.key(netbox, name, device.key("name"), port.key("name"));
        Path origin = settings == null ? device.path() : settings.path();
        Item item = add(new Item(key, origin, origin.child("name")))
                .implied()
                .fixed("name", port.key("name"))
                .fixed("device", keys(Kind.DEVICE).apply(device.key("name")).reference())
                .fixed("type", port.text("type"))
                .fixed("parent", NULL)
                .fixed("mgmt_only", port.subtree("management-only"));
        if (settings != null) {
            item.reference("untagged_vlan", settings, "vlan", keys(Kind.VLAN), "name")
                    .described(settings);
            addressing(device, settings, key);
        }
    }

    private void subinterface(ConfigNode device, ConfigNode entry) throws UntranslatableException {
        String host = device.key("name");
        ArrayNode vlans = JsonNodeFactory.instance.arrayNode();
        entry.optionalText("vlan")
                .ifPresent(vlan -> vlans.add(keys(Kind.VLAN).apply(vlan).reference()));
        ObjectKey key = Kind.SUBINTERFACE.key(netbox, name, host, entry.key("name"));
        add(new Item(key, entry))
                .fixed("device", keys(Kind.DEVICE).apply(host).reference())
                .fixed("type", "virtual")
                .reference("parent", entry, "parent", port -> Kind.PORT.key(netbox, name, host, port), "name")
                .bound(
                        "tagged_vlans",
                        vlans,
                        entry,
                        "vlan",
                        object -> object.path("tagged_vlans").size() > 1 ? null : object.at("/tagged_vlans/0/name"))
                .described(entry);
        addressing(device, entry, key);
    }

    private void machine(ConfigNode machine) throws UntranslatableException {
        Item item = inSite(Kind.MACHINE, machine)
                .reference("device", machine, "device", keys(Kind.DEVICE), "name")
                .text("status", machine, "status")
                .nullable("vcpus", machine, "cpus")
                .nullable("memory", machine, "memory");
        if (machine.has("disk")) { // a size that is not whole gigabytes has no value here, and must stay
            long megabytes = machine.subtree("disk").asLong() * MEGABYTES_IN_GIGABYTE;
            item.bound("disk", LongNode.valueOf(megabytes), machine, "disk", SiteItems::gigabytes);
        }
        for (ConfigNode entry : machine.list("interface", "name")) {
            ObjectKey key = Kind.MACHINE_INTERFACE.key(netbox, name, machine.key("name"), entry.key("name"));
            add(new Item(key, entry))
                    .fixed("virtual_machine", item.key().reference())
                    .reference("untagged_vlan", entry, "vlan", keys(Kind.VLAN), "name")
                    .described(entry);
            addressing(machine, entry, key);
        }
    }

    static @Nullable JsonNode gigabytes(JsonNode machine) {
        long megabytes = machine.path("disk").asLong();
        if (megabytes % MEGABYTES_IN_GIGABYTE != 0) {
            return null;
        }
        return megabytes == 0 ? NULL : LongNode.valueOf(megabytes / MEGABYTES_IN_GIGABYTE);
    }

    private void addressing(ConfigNode host, ConfigNode entry, ObjectKey owner) throws UntranslatableException {
        boolean isMachine = Kind.of(owner) == Kind.MACHINE_INTERFACE;
        List<Item> assigned = new ArrayList<>();
        if (entry.has("mac-address")) {
            Path leaf = entry.path().child("mac-address");
            JsonNode mac = TextNode.valueOf(entry.text("mac-address").toLowerCase(Locale.ROOT));
            assigned.add(add(new Item((isMachine ? Kind.MACHINE_MAC : Kind.MAC).key(netbox, owner.name()), leaf, leaf))
                    .bound(
                            "mac_address",
                            mac,
                            entry,
                            "mac-address",
                            object -> Fields.flat(Kind.MAC, object).path("mac_address")));
        }
        for (ConfigNode address : entry.list("address", "prefix")) {
            assigned.add(addressInPrefix(address, host.key("name")));
        }
        if (entry.has("public-address")) {
            ConfigNode address = entry.container("public-address");
            assigned.add(address(address, address.text("subnet")));
        }
        assigned.forEach(
                item -> item.fixed("assigned_object_type", isMachine ? "virtualization.vminterface" : "dcim.interface")
                        .fixed("assigned_object_id", owner.reference()));
    }

    private Item addressInPrefix(ConfigNode node, String host) throws UntranslatableException {
        ConfigNode prefix = site.entry("prefix", "name", node, "prefix");
        Item item = address(node, prefix.text("cidr"));
        if (prefix.has("zone")) {
            String domain = root.entry(NetBoxTranslation.ORGANISATIONS, "name", site, "organisation")
                    .text("domain");
            String deployment =
                    prefix.optionalText("deployment").map(label -> label + ".").orElse("");
            item.fixed("dns_name", host + "." + prefix.text("zone") + "." + deployment + name + "." + domain);
        }
        return item;
    }

    private Item address(ConfigNode node, String subnet) throws UntranslatableException {
        String length = subnet.substring(subnet.indexOf('/'));
        String ip = node.text("ip");
        return add(new Item(
                        Kind.ADDRESS.key(netbox, ip), node.path(), node.path().child("ip")))
                .bound(
                        "address",
                        TextNode.valueOf(ip + length),
                        node,
                        "ip",
                        object -> object.path("address").asText().endsWith(length)
                                ? TextNode.valueOf(Kind.ADDRESS.localName(object))
                                : null);
    }

    private void cable(ConfigNode cable) throws UntranslatableException {
        ConfigNode a = cable.container("a");
        ConfigNode b = cable.container("b");
        ObjectKey key = Kind.CABLE.key(
                netbox, name, a.text("device"), a.text("interface"), b.text("device"), b.text("interface"));
        Item item = add(new Item(key, cable.path(), cable.path().child("name")))
                .text("type", cable, "type")
                .text("color", cable, "colour")
                .text("status", cable, "status")
                .described(cable);
        for (String side : List.of("a", "b")) {
            ConfigNode end = cable.container(side);
            JsonNode port = Kind.PORT
                    .key(netbox, name, end.text("device"), end.text("interface"))
                    .reference();
            JsonNode terminations =
                    JsonNodeFactory.instance.arrayNode().add(Fields.termination("dcim.interface", port));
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
                            SiteItems::metres)
                    .fixed("length_unit", "m");
        }
    }

    /** One end of a cable as the model has it; null unless it is one interface. */
    static @Nullable JsonNode end(JsonNode cable, String side) {
        JsonNode terminations = cable.path(side + "_terminations");
        if (terminations.size() != 1
                || !terminations.at("/0/object_type").asText().equals("dcim.interface")) {
            return null;
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("device", terminations.at("/0/object/device/name").asText(""))
                .put("interface", terminations.at("/0/object/name").asText());
    }

    static @Nullable JsonNode metres(JsonNode cable) {
        if (!cable.hasNonNull("length")) {
            return NULL;
        }
        return cable.at("/length_unit/value").asText().equals("m")
                ? TextNode.valueOf(cable.path("length").decimalValue().toPlainString())
                : null;
    }
}
