package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to one site of the configuration its racks, VLANs, devices, machines and cables in NetBox. Used once. */
final class SiteImport {
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}";

    private final NetBoxApi api;
    private final Finder finder;
    private final LeftOut leftOut;
    private final Entry site;
    private final List<Long> id;
    private final boolean wasConfigured;
    private final List<JsonNode> devices;
    private final Map<Long, List<JsonNode>> interfaces;
    private final AddressImport addresses;

    /** @param wasConfigured whether the target has the site. What has the tag there is then the target's already, whatever its name */
    SiteImport(NetBoxApi api, Finder finder, LeftOut leftOut, Entry site, long id, boolean wasConfigured)
            throws BackendException {
        this.api = api;
        this.finder = finder;
        this.leftOut = leftOut;
        this.site = site;
        this.id = List.of(id);
        this.wasConfigured = wasConfigured;
        this.devices = named("device", Kind.DEVICE);
        this.interfaces = children(Kind.PORT, devices);
        this.addresses = new AddressImport(api, leftOut, site, object -> !(wasConfigured && api.isTagged(object)));
    }

    private List<JsonNode> named(String list, Kind kind) throws BackendException {
        return leftOut.uniquelyNamed(site, list, kind, finder.children(kind, id, ""));
    }

    private Map<Long, List<JsonNode>> children(Kind kind, List<JsonNode> parents) throws BackendException {
        String pointer = Objects.requireNonNull(kind.parent()).pointer();
        return finder.children(kind, parents.stream().map(NetBoxApi::id).toList(), "").stream()
                .collect(Collectors.groupingBy(child -> child.at(pointer).asLong()));
    }

    private boolean isNew(Entry parent, String list, JsonNode object) {
        return !(wasConfigured && api.isTagged(object))
                && parent.find(list, object.path("name").asText()).isEmpty();
    }

    private static Entry add(Entry parent, String list, JsonNode object) {
        return parent.add(list, object.path("name").asText()).described(object);
    }

    /** Tells the slug of each new device's type, and its ports. */
    void portsOfNewDevices(BiConsumer<String, Set<Port>> each) {
        devices.stream()
                .filter(device -> isNew(site, "device", device))
                .forEach(device -> each.accept(device.at("/device_type/slug").asText(), ports(device)));
    }

    private Set<Port> ports(JsonNode device) {
        return interfaces.getOrDefault(NetBoxApi.id(device), List.of()).stream()
                .flatMap(object -> Port.of(object).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** @param root has the device types */
    void run(Entry root) throws BackendException {
        for (JsonNode rack : named("rack", Kind.RACK)) {
            if (isNew(site, "rack", rack)) {
                add(site, "rack", rack).copy("height", rack, "u_height");
            }
        }
        List<JsonNode> vlans = named("vlan", Kind.VLAN);
        for (JsonNode vlan : vlans) {
            if (isNew(site, "vlan", vlan)) {
                add(site, "vlan", vlan).copy("id", vlan, "vid");
            }
        }
        addresses.prefixes(id.getFirst(), vlans);
        for (JsonNode device : devices) {
            device(root, device);
        }
        List<JsonNode> machines = named("virtual-machine", Kind.MACHINE);
        Map<Long, List<JsonNode>> ofMachines = children(Kind.MACHINE_INTERFACE, machines);
        for (JsonNode machine : machines) {
            machine(machine, ofMachines.getOrDefault(NetBoxApi.id(machine), List.of()));
        }
        addresses.addresses();
        cables();
    }

    private void device(Entry root, JsonNode device) {
        String name = device.path("name").asText();
        Set<Port> ports = root
                .find(
                        NetBoxTranslation.DEVICE_TYPES,
                        device.at("/device_type/slug").asText())
                .stream()
                .flatMap(type -> type.list("interface"))
                .map(Port::of)
                .collect(Collectors.toSet());
        if (isNew(site, "device", device)) {
            if (!ports(device).containsAll(ports)) {
                leftOut.add(
                        site.pathOf("device", name), Kind.DEVICE, device, "must", "A device has all ports of its type");
                return;
            }
            Entry entry = add(site, "device", device)
                    .set("type", device.at("/device_type/slug"))
                    .set("role", device.at("/role/slug"))
                    .copy("status", device, "status")
                    .copy("serial-number", device, "serial")
                    .copy("asset-tag", device, "asset_tag")
                    .set("rack", device.at("/rack/name"))
                    .copy("position", device, "position");
            if (device.hasNonNull("position")) {
                entry.copy("face", device, "face");
            }
        }
        site.find("device", name)
                .ifPresent(entry -> interfaces
                        .getOrDefault(NetBoxApi.id(device), List.of())
                        .forEach(object -> deviceInterface(entry, ports, object)));
    }

    private void deviceInterface(Entry device, Set<Port> ports, JsonNode object) {
        String name = object.path("name").asText();
        if (Port.of(object).filter(ports::contains).isPresent()) {
            Supplier<Entry> settings = () -> device.find("interface", name)
                    .orElseGet(() ->
                            add(device, "interface", object).set("vlan", addresses.vlan(object.path("untagged_vlan"))));
            boolean hasSettings = object.hasNonNull("untagged_vlan") || !Fields.isEmpty(object.path("description"));
            if (hasSettings && isNew(device, "interface", object)) {
                Objects.requireNonNull(settings.get());
            }
            addresses.take(Kind.MAC, object, settings);
        } else if (object.at("/type/value").asText().equals("virtual")
                && object.hasNonNull("parent")
                && object.path("tagged_vlans").size() <= 1) {
            if (isNew(device, "interface", object)) {
                add(device, "interface", object)
                        .set("parent", object.at("/parent/name"))
                        .set("vlan", addresses.vlan(object.at("/tagged_vlans/0")));
            }
            device.find("interface", name).ifPresent(entry -> addresses.take(Kind.MAC, object, () -> entry));
        } else {
            leftOut.add(
                    device.pathOf("interface", name),
                    Kind.PORT,
                    object,
                    "must",
                    "An interface is a port that all devices of the type have, or a virtual interface on a port with at most one VLAN");
        }
    }

    private void machine(JsonNode machine, List<JsonNode> its) {
        if (isNew(site, "virtual-machine", machine)) {
            add(site, "virtual-machine", machine)
                    .set("device", machine.at("/device/name"))
                    .copy("status", machine, "status")
                    .copy("cpus", machine, "vcpus")
                    .copy("memory", machine, "memory")
                    .set("disk", SiteItems.gigabytes(machine));
        }
        site.find("virtual-machine", machine.path("name").asText()).ifPresent(host -> {
            for (JsonNode object : its) {
                if (isNew(host, "interface", object)) {
                    add(host, "interface", object).set("vlan", addresses.vlan(object.path("untagged_vlan")));
                }
                host.find("interface", object.path("name").asText())
                        .ifPresent(entry -> addresses.take(Kind.MACHINE_MAC, object, () -> entry));
            }
        });
    }

    private void cables() throws BackendException {
        Set<Long> own = devices.stream().map(NetBoxApi::id).collect(Collectors.toSet());
        for (JsonNode cable : api.list(Kind.CABLE.path(), "site_id", id)) {
            JsonNode a = SiteItems.end(cable, "a");
            JsonNode b = SiteItems.end(cable, "b");
            if ((wasConfigured && api.isTagged(cable))
                    || site.list("cable")
                            .anyMatch(known -> known.json().path("a").equals(a))) {
                continue;
            }
            String label = cable.path("label").asText();
            String name = label.matches(NAME) && site.find("cable", label).isEmpty()
                    ? label
                    : SiteItems.UNLABELLED + NetBoxApi.id(cable);
            if (a == null
                    || b == null
                    || !Stream.of("a", "b")
                            .allMatch(side -> own.contains(cable.at("/" + side + "_terminations/0/object/device/id")
                                    .asLong()))) {
                leftOut.add(
                        site.pathOf("cable", name),
                        Kind.CABLE,
                        cable,
                        "must",
                        "A cable joins two ports of devices of one site");
                continue;
            }
            site.add("cable", name)
                    .set("a", a)
                    .set("b", b)
                    .copy("type", cable, "type")
                    .set("length", SiteItems.metres(cable))
                    .copy("colour", cable, "color")
                    .copy("status", cable, "status")
                    .described(cable);
        }
    }
}
