package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The objects of one site. Used once. */
final class SiteItems {
    static final int MEGABYTES_IN_GIGABYTE = 1000;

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
        var addresses = new AddressItems(
                netbox, root.entry(NetBoxTranslation.ORGANISATIONS, "name", site, "organisation"), site, items);
        addresses.prefixes();
        addresses.reservations();
        Map<String, PortItems> ports = new HashMap<>();
        for (ConfigNode device : site.list("device", "name")) {
            ConfigNode type = root.entry(NetBoxTranslation.DEVICE_TYPES, "name", device, "type");
            device(device, type);
            var its = new PortItems(netbox, site, device, type);
            items.addAll(its.all(addresses));
            ports.put(device.key("name"), its);
        }
        for (ConfigNode machine : site.list("virtual-machine", "name")) {
            machine(machine, addresses);
        }
        var cables = new CableItems(netbox, site, ports);
        for (ConfigNode cable : site.list("cable", "name")) {
            items.add(cables.of(cable));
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
                .displayed(entry)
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
        if (site.has("slug")) {
            item.text("slug", site, "slug");
        }
        if (site.has("location")) { // an address of several lines is no location, and must stay
            item.text("physical_address", site, "location");
        }
    }

    private void device(ConfigNode device, ConfigNode type) throws UntranslatableException {
        add(NetBoxTranslation.vocabulary(
                Kind.ROLE.key(netbox, device.text("role")), device.path().child("role")));
        Item item = inSite(Kind.DEVICE, device)
                .reference("device_type", device, "type", slug -> Kind.DEVICE_TYPE.key(netbox, slug), "slug")
                .reference("role", device, "role", slug -> Kind.ROLE.key(netbox, slug), "slug")
                .text("status", device, "status")
                .text("serial", device, "serial-number")
                .nullable("asset_tag", device, "asset-tag")
                .reference("rack", device, "rack", keys(Kind.RACK), () -> site.list("rack", "name"));
        if (device.subtree("unnamed").asBoolean()) {
            item.fixed("name", NULL);
        }
        boolean takesUnits = type.subtree("height").asDouble() > 0;
        if (takesUnits) {
            item.units("position", device, "position");
        } else {
            item.fixed("position", NULL);
            device.notSent("position", "NetBox gives no position to a device that takes no rack unit.");
        }
        if (takesUnits && device.has("position")) {
            item.text("face", device, "face");
        } else {
            device.subtree("face"); // it means nothing without a position
        }
    }

    private void machine(ConfigNode machine, AddressItems addresses) throws UntranslatableException {
        Item item = inSite(Kind.MACHINE, machine)
                .reference("device", machine, "device", keys(Kind.DEVICE), () -> site.list("device", "name"))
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
                    .displayed(entry)
                    .fixed("virtual_machine", item.key().reference())
                    .reference("untagged_vlan", entry, "vlan", keys(Kind.VLAN), () -> site.list("vlan", "name"))
                    .described(entry);
            addresses.ofInterface(machine, entry, key);
        }
    }

    static @Nullable JsonNode gigabytes(JsonNode machine) {
        long megabytes = machine.path("disk").asLong();
        if (megabytes % MEGABYTES_IN_GIGABYTE != 0) {
            return null;
        }
        return megabytes == 0 ? NULL : LongNode.valueOf(megabytes / MEGABYTES_IN_GIGABYTE);
    }
}
