package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to one site of the configuration its racks, VLANs, devices, machines and cables in NetBox. Used once. */
final class SiteImport {
    private final NetBoxApi api;
    private final Finder finder;
    private final ImportKeys keys;
    private final LeftOut leftOut;
    private final Entry site;
    private final List<Long> id;
    private final List<JsonNode> devices;
    private final Set<String> hosts;
    private final Map<Long, String> deviceKeys;
    private final AddressImport addresses;
    private final PortImport ports;

    SiteImport(NetBoxApi api, Finder finder, ImportKeys keys, LeftOut leftOut, Entry site, long id)
            throws BackendException {
        this.api = api;
        this.finder = finder;
        this.keys = keys;
        this.leftOut = leftOut;
        this.site = site;
        this.id = List.of(id);
        this.devices = finder.children(Kind.DEVICE, this.id, "");
        this.hosts = site.keys("device");
        hosts.addAll(site.keys("virtual-machine"));
        this.deviceKeys = keys.of(site, "device", Kind.DEVICE, devices, Names.HOST, hosts);
        this.addresses = new AddressImport(api, leftOut, site, id, object -> !keys.isOwn(object));
        this.ports = new PortImport(finder, keys, leftOut, addresses, devices);
    }

    Entry entry() {
        return site;
    }

    /** The names of the VRFs that its prefixes are in. */
    Set<String> vrfs() {
        return addresses.vrfs();
    }

    private static String key(Map<Long, String> keys, JsonNode object) {
        return keys.getOrDefault(NetBoxApi.id(object), "");
    }

    private boolean isNew(Entry parent, String list, String key, JsonNode object) {
        return !keys.isOwn(object) && parent.find(list, key).isEmpty();
    }

    /** Empty if the object is not new. */
    private Optional<Entry> add(Entry parent, String list, Map<Long, String> ofList, JsonNode object) {
        String key = key(ofList, object);
        return isNew(parent, list, key, object)
                ? Optional.of(parent.add(list, key)
                        .displayed(object.path("name").asText(""))
                        .described(object))
                : Optional.empty();
    }

    /** Tells the slug of each new device's type, and the ports that the device may have from it. */
    void portsOfNewDevices(BiConsumer<String, Set<Port>> each) {
        devices.stream()
                .filter(device -> isNew(site, "device", key(deviceKeys, device), device))
                .forEach(device -> each.accept(device.at("/device_type/slug").asText(), ports.builtIn(device)));
    }

    /** @param root has the organisations and device types */
    void run(Entry root) throws BackendException {
        List<JsonNode> racks = finder.children(Kind.RACK, id, "");
        Map<Long, String> rackKeys = keys.of(site, "rack", Kind.RACK, racks, Names.LABEL, site.keys("rack"));
        racks.forEach(
                rack -> add(site, "rack", rackKeys, rack).ifPresent(entry -> entry.copy("height", rack, "u_height")));
        List<JsonNode> vlans = finder.children(Kind.VLAN, id, "");
        Map<Long, String> vlanKeys = keys.of(site, "vlan", Kind.VLAN, vlans, Names.LABEL, site.keys("vlan"));
        vlans.forEach(vlan -> add(site, "vlan", vlanKeys, vlan).ifPresent(entry -> entry.copy("id", vlan, "vid")));
        addresses.prefixes(root, vlanKeys);
        devices.forEach(device -> device(root, device, rackKeys));
        machines();
        addresses.addresses();
        cables();
    }

    private void device(Entry root, JsonNode device, Map<Long, String> rackKeys) {
        String key = key(deviceKeys, device);
        String type = site.find("device", key)
                .map(entry -> entry.text("type"))
                .orElse(device.at("/device_type/slug").asText());
        Map<Port, String> ofType = root.find(NetBoxTranslation.DEVICE_TYPES, type)
                .map(Port::ofType)
                .orElse(Map.of());
        if (isNew(site, "device", key, device) && !ports.hasAll(device, ofType.keySet())) {
            leftOut.add(site.pathOf("device", key), Kind.DEVICE, device, "must", "A device has all ports of its type");
            return;
        }
        add(site, "device", deviceKeys, device).ifPresent(entry -> {
            entry.set("type", device.at("/device_type/slug"))
                    .set("role", device.at("/role/slug"))
                    .copy("status", device, "status")
                    .copy("serial-number", device, "serial")
                    .copy("asset-tag", device, "asset_tag")
                    .set("rack", TextNode.valueOf(key(rackKeys, device.path("rack"))))
                    .copy("position", device, "position");
            if (device.hasNonNull("position")) {
                entry.copy("face", device, "face");
            }
            if (Kind.DEVICE.localName(device).isEmpty()) {
                entry.json().put("unnamed", true);
            }
        });
        site.find("device", key).ifPresent(entry -> ports.add(entry, device, ofType));
    }

    private void machines() throws BackendException {
        List<JsonNode> machines = finder.children(Kind.MACHINE, id, "");
        Map<Long, String> machineKeys = keys.of(site, "virtual-machine", Kind.MACHINE, machines, Names.HOST, hosts);
        Map<Long, List<JsonNode>> interfaces = finder.childrenByParent(Kind.MACHINE_INTERFACE, machines);
        for (JsonNode machine : machines) {
            String server = machine.hasNonNull("device")
                    ? deviceKeys.getOrDefault(NetBoxApi.id(machine.path("device")), "not-of-this-site")
                    : "";
            add(site, "virtual-machine", machineKeys, machine)
                    .ifPresent(entry -> entry.set("device", TextNode.valueOf(server))
                            .copy("status", machine, "status")
                            .copy("cpus", machine, "vcpus")
                            .copy("memory", machine, "memory")
                            .set("disk", SiteItems.gigabytes(machine)));
            site.find("virtual-machine", key(machineKeys, machine))
                    .ifPresent(
                            host -> machineInterfaces(host, interfaces.getOrDefault(NetBoxApi.id(machine), List.of())));
        }
    }

    private void machineInterfaces(Entry host, List<JsonNode> objects) {
        Map<Long, String> ofHost =
                keys.of(host, "interface", Kind.MACHINE_INTERFACE, objects, Names.PORT, host.keys("interface"));
        for (JsonNode object : objects) {
            add(host, "interface", ofHost, object)
                    .ifPresent(entry -> entry.set("vlan", addresses.vlan(object.path("untagged_vlan"))));
            host.find("interface", key(ofHost, object))
                    .ifPresent(entry -> addresses.take(Kind.MACHINE_MAC, object, () -> entry));
        }
    }

    private void cables() throws BackendException {
        Set<JsonNode> cabled = site.list("cable")
                .flatMap(cable -> Stream.of(cable.json().path("a"), cable.json().path("b")))
                .collect(Collectors.toSet());
        Set<String> taken = site.keys("cable");
        for (JsonNode cable : api.list(Kind.CABLE.path(), "site_id", id)) {
            JsonNode a = ports.end(cable, "a");
            JsonNode b = ports.end(cable, "b");
            if (keys.isOwn(cable) || cabled.contains(a)) {
                continue;
            }
            String label = cable.path("label").asText();
            String name =
                    Names.LABEL.isKey(label) && taken.add(label) ? label : CableItems.UNLABELLED + NetBoxApi.id(cable);
            if (a == null || b == null) {
                leftOut.add(
                        site.pathOf("cable", name),
                        Kind.CABLE,
                        cable,
                        "must",
                        "A cable joins two interfaces or patch-panel ports of imported devices of one site");
            } else {
                site.add("cable", name)
                        .set("a", a)
                        .set("b", b)
                        .copy("type", cable, "type")
                        .set("length", CableItems.metres(cable))
                        .copy("colour", cable, "color")
                        .copy("status", cable, "status")
                        .described(cable);
            }
        }
    }
}
