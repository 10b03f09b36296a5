package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The blocks, prefixes, IP addresses and MAC addresses of one site. Used once. */
final class AddressItems {
    static final List<String> BLOCKS = List.of("block", "ipv6-block");
    private static final JsonNode NULL = NullNode.getInstance();

    private final URI netbox;
    private final ConfigNode organisation;
    private final ConfigNode site;
    private final String name;
    private final String vrf;
    private final List<Item> items;

    /** @param items gets the objects */
    AddressItems(URI netbox, ConfigNode organisation, ConfigNode site, List<Item> items) {
        this.netbox = netbox;
        this.organisation = organisation;
        this.site = site;
        this.name = site.key("name");
        this.vrf = organisation.optionalText("vrf").orElse("").strip();
        this.items = items;
    }

    private Item add(Item item) {
        items.add(item);
        return item;
    }

    void prefixes() throws UntranslatableException {
        Set<String> written = new HashSet<>();
        for (ConfigNode prefix : site.list("prefix", "name")) {
            String cidr = prefix.text("cidr");
            written.add(cidr);
            scoped(new Item(
                            Kind.PREFIX.keyInVrf(netbox, cidr, vrf),
                            prefix.path(),
                            prefix.path().child("cidr")))
                    .text("prefix", prefix, "cidr")
                    .reference(
                            "vlan",
                            prefix,
                            "vlan",
                            vlan -> Kind.VLAN.key(netbox, name, vlan),
                            () -> site.list("vlan", "name"))
                    .described(prefix);
        }
        for (String block : BLOCKS) {
            Path leaf = site.path().child(block);
            site.optionalText(block)
                    .filter(written::add) // NetBox has each prefix once
                    .ifPresent(cidr -> scoped(new Item(Kind.BLOCK.keyInVrf(netbox, cidr, vrf), leaf, leaf))
                            .implied()
                            .text("prefix", site, block)
                            .fixed("status", "container"));
        }
        if (!vrf.isEmpty() && !written.isEmpty()) {
            add(NetBoxTranslation.vocabulary(
                    Kind.VRF.key(netbox, vrf), organisation.path().child("vrf")));
        }
    }

    private Item scoped(Item prefix) {
        return inVrf(add(prefix))
                .fixed("scope_type", "dcim.site")
                .fixed("scope_id", Kind.SITE.key(netbox, name).reference());
    }

    private Item inVrf(Item item) {
        return vrf.isEmpty()
                ? item
                : item.fixed("vrf", Kind.VRF.key(netbox, vrf).reference());
    }

    void reservations() throws UntranslatableException {
        for (ConfigNode reservation : site.list("reservation", "name")) {
            if (reservation.subtree("external").asBoolean()) {
                reservation.notNeeded("It only notes what others use.");
            } else if (reservation.has("last")) {
                reservation.notSent("NetBox gets no IP ranges. Enter the range there, and make this one external.");
            } else {
                inPrefix(reservation, reservation.key("name"))
                        .fixed("assigned_object_type", NULL)
                        .fixed("assigned_object_id", NULL)
                        .described(reservation);
            }
        }
    }

    void ofInterface(ConfigNode host, ConfigNode entry, ObjectKey owner) throws UntranslatableException {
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
            assigned.add(inPrefix(address, host.key("name")));
        }
        for (String family : List.of("public-address", "public-ipv6-address")) {
            if (entry.has(family)) {
                ConfigNode address = entry.container(family);
                assigned.add(address(address, address.text("subnet"), ""));
            }
        }
        assigned.forEach(
                item -> item.fixed("assigned_object_type", isMachine ? "virtualization.vminterface" : "dcim.interface")
                        .fixed("assigned_object_id", owner.reference()));
    }

    private Item inPrefix(ConfigNode node, String host) throws UntranslatableException {
        ConfigNode prefix = site.entry("prefix", "name", node, "prefix");
        Item item = inVrf(address(node, prefix.text("cidr"), vrf));
        if (prefix.has("zone")) {
            String deployment =
                    prefix.optionalText("deployment").map(label -> label + ".").orElse("");
            item.fixed(
                    "dns_name",
                    host + "." + prefix.text("zone") + "." + deployment + name + "." + organisation.text("domain"));
        }
        return item;
    }

    private Item address(ConfigNode node, String subnet, String table) throws UntranslatableException {
        String length = subnet.substring(subnet.indexOf('/'));
        String ip = node.text("ip");
        return add(new Item(
                        Kind.ADDRESS.keyInVrf(netbox, ip, table),
                        node.path(),
                        node.path().child("ip")))
                .bound(
                        "address",
                        TextNode.valueOf(ip + length),
                        node,
                        "ip",
                        object -> object.path("address").asText().endsWith(length)
                                ? TextNode.valueOf(Kind.ADDRESS.localName(object))
                                : null);
    }
}
