package dev.trimtab.adapter.netbox;

import static dev.trimtab.adapter.netbox.UsedAddresses.range;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to one site of the configuration its blocks, prefixes, IP addresses and MAC addresses in NetBox. Used once. */
final class AddressImport {
    private static final String IP_RANGES = "ipam/ip-ranges/";
    private static final List<IpPrefix> PRIVATE = Stream.of(
                    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7", "fe80::/10")
            .map(UsedAddresses::range)
            .toList();

    private final NetBoxApi api;
    private final LeftOut leftOut;
    private final Entry site;
    private final long id;
    private final Predicate<JsonNode> isNew;
    private final List<JsonNode> ofSite;
    private final UsedAddresses used;
    /** The entries of the interfaces that are taken, by the kind of their MAC addresses and their ID. A port gets one when it needs it. */
    private final Map<Kind, Map<Long, Supplier<Entry>>> interfaces =
            Map.of(Kind.MAC, new HashMap<>(), Kind.MACHINE_MAC, new HashMap<>());

    private Map<Long, String> vlans = Map.of();
    private String vrf = "";

    /** @param isNew false for an object that is the target's already */
    AddressImport(NetBoxApi api, LeftOut leftOut, Entry site, long id, Predicate<JsonNode> isNew)
            throws BackendException {
        this.api = api;
        this.leftOut = leftOut;
        this.site = site;
        this.id = id;
        this.isNew = isNew;
        this.ofSite = api.list(Kind.PREFIX.path(), "site_id", List.of(id));
        this.used = new UsedAddresses(site, leftOut);
    }

    Set<String> vrfs() {
        return ofSite.stream().map(Kind::vrfOf).collect(Collectors.toSet());
    }

    private boolean isInVrf(JsonNode object) {
        return Kind.vrfOf(object).equals(vrf);
    }

    /** The key of a VLAN. One that is not the site's gets a name that no VLAN has, so that what refers to it stays out. */
    JsonNode vlan(JsonNode reference) {
        long vlan = NetBoxApi.id(reference);
        return reference.isObject()
                ? TextNode.valueOf(vlans.getOrDefault(vlan, "not-of-this-site-" + vlan))
                : NullNode.getInstance();
    }

    void take(Kind macs, JsonNode object, Supplier<Entry> entry) {
        taken(macs).put(NetBoxApi.id(object), entry);
    }

    private Map<Long, Supplier<Entry>> taken(Kind macs) {
        return Objects.requireNonNull(interfaces.get(macs));
    }

    private List<String> blocks() {
        return AddressItems.BLOCKS.stream()
                .map(site::text)
                .filter(block -> !block.isEmpty())
                .toList();
    }

    /** @param vlanKeys of the site's VLANs, by ID */
    void prefixes(Entry root, Map<Long, String> vlanKeys) throws BackendException {
        vlans = vlanKeys;
        vrf = root.find(NetBoxTranslation.ORGANISATIONS, site.text("organisation"))
                .map(one -> one.text("vrf").strip())
                .orElse("");
        Set<String> configured =
                site.list("prefix").map(prefix -> prefix.text("cidr")).collect(Collectors.toSet());
        List<JsonNode> prefixes = new ArrayList<>();
        for (JsonNode prefix : ofSite) {
            String cidr = Kind.PREFIX.localName(prefix);
            if (!isNew.test(prefix) || (isInVrf(prefix) && (blocks().contains(cidr) || configured.contains(cidr)))) {
                continue;
            }
            if (isInVrf(prefix)
                    && prefix.path("scope_type").asText().equals("dcim.site")
                    && prefix.path("scope_id").asLong() == id) {
                prefixes.add(prefix);
            } else {
                leftOut.add(
                        site.path(),
                        Kind.PREFIX,
                        prefix,
                        "type",
                        "A prefix is in its organisation's VRF, and has the site itself as its scope");
            }
        }
        Blocks.addMissing(root, site, prefixes);
        Map<Long, Path> entries = new HashMap<>();
        Set<String> names = site.keys("prefix");
        for (JsonNode prefix : leftOut.uniquelyNamed(site, "prefix", Kind.PREFIX, prefixes)) {
            String cidr = Kind.PREFIX.localName(prefix);
            if (!Blocks.isContainer(prefix) || !blocks().contains(cidr)) {
                Entry entry = site.add("prefix", Names.LABEL.free(cidr.replaceAll("[/:]", "-"), names))
                        .copy("cidr", prefix, "prefix")
                        .set("vlan", vlan(prefix.path("vlan")))
                        .described(prefix);
                entries.put(NetBoxApi.id(prefix), entry.path());
            }
        }
        List<JsonNode> inBlocks = new ArrayList<>();
        for (String block : blocks()) {
            inBlocks.addAll(
                    api.list(Kind.PREFIX.path(), "within_include", List.of(block))); // the filter takes one value
        }
        for (JsonNode prefix : inBlocks) {
            if (isInVrf(prefix) && !Blocks.isContainer(prefix) && !configured.contains(Kind.PREFIX.localName(prefix))) {
                used.prefix(prefix, Optional.ofNullable(entries.get(NetBoxApi.id(prefix))));
            }
        }
    }

    /** Called when all interfaces are taken. */
    void addresses() throws BackendException {
        List<String> ranges =
                site.list("prefix").map(prefix -> prefix.text("cidr")).toList();
        Map<Long, JsonNode> all = new TreeMap<>();
        api.list(Kind.ADDRESS.path(), "parent", ranges).stream()
                .filter(this::isInVrf)
                .forEach(address -> all.put(NetBoxApi.id(address), address));
        for (Kind kind : List.of(Kind.MAC, Kind.MACHINE_MAC)) {
            String filter = Objects.requireNonNull(kind.parent()).filter();
            api.list(kind.path(), filter, taken(kind).keySet()).stream()
                    .collect(Collectors.groupingBy(
                            mac -> mac.path("assigned_object_id").asLong(), TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(this::macs);
            api.list(Kind.ADDRESS.path(), filter, taken(kind).keySet())
                    .forEach(address -> all.put(NetBoxApi.id(address), address));
        }
        Set<String> configured = site.json().findParents("ip").stream()
                .filter(node -> !node.path("external").asBoolean() && !node.has("last"))
                .map(node -> node.path("ip").asText())
                .collect(Collectors.toSet());
        all.values().removeIf(address -> configured.contains(Kind.ADDRESS.localName(address)));
        Map<Long, Path> entries = new HashMap<>();
        for (JsonNode address : leftOut.uniquelyNamed(
                site,
                "reservation",
                Kind.ADDRESS,
                all.values().stream().filter(isNew).toList())) {
            address(address).ifPresent(entry -> entries.put(NetBoxApi.id(address), entry));
        }
        all.values().stream()
                .filter(this::isInVrf)
                .forEach(address -> used.address(address, Optional.ofNullable(entries.get(NetBoxApi.id(address)))));
        api.list(IP_RANGES, "parent", blocks()).stream()
                .filter(this::isInVrf)
                .forEach(range -> used.ipRange(range, NetBoxApi.place(IP_RANGES, range)));
    }

    private Optional<Entry> owner(JsonNode assigned) {
        Map<Long, Supplier<Entry>> candidates =
                switch (assigned.path("assigned_object_type").asText()) {
                    case "dcim.interface" -> taken(Kind.MAC);
                    case "virtualization.vminterface" -> taken(Kind.MACHINE_MAC);
                    default -> Map.of();
                };
        return Optional.ofNullable(
                        candidates.get(assigned.path("assigned_object_id").asLong()))
                .map(Supplier::get);
    }

    private void macs(List<JsonNode> ofInterface) {
        for (JsonNode mac : ofInterface.stream().filter(isNew).toList()) {
            owner(mac).ifPresent(entry -> {
                if (ofInterface.size() > 1) {
                    leftOut.add(
                            entry.path().child("mac-address"),
                            Kind.MAC,
                            mac,
                            "max-elements",
                            "An interface has one MAC address");
                } else if (!entry.json().has("mac-address")) {
                    entry.set("mac-address", Fields.flat(Kind.MAC, mac).path("mac_address"));
                }
            });
        }
    }

    /** Returns the node that the address has become, unless it stays out. */
    private Optional<Path> address(JsonNode address) {
        Optional<Entry> owner = owner(address);
        Path path = owner.map(Entry::path).orElse(site.path());
        String ip = Kind.ADDRESS.localName(address);
        IpPrefix host = range(ip);
        IpPrefix subnet = range(address.path("address").asText());
        Optional<Entry> prefix = site.list("prefix")
                .filter(one -> range(one.text("cidr")).equals(subnet))
                .findFirst();
        String family = ip.contains(":") ? "public-ipv6-address" : "public-address";
        if (owner.isEmpty() && address.hasNonNull("assigned_object_id")) {
            leftOut.add(path, Kind.ADDRESS, address, "leafref", "What it is assigned to stays out");
        } else if (prefix.isPresent() && isInVrf(address)) {
            return inPrefix(address, prefix.get().text("name"), owner);
        } else if (isInVrf(address)
                && site.list("prefix").anyMatch(one -> range(one.text("cidr")).contains(host))) {
            leftOut.add(path, Kind.ADDRESS, address, "inside", "An address has the length of its prefix");
        } else if (owner.isPresent()
                && !address.hasNonNull("vrf")
                && !owner.get().json().has(family)
                && PRIVATE.stream().noneMatch(range -> range.contains(host))) {
            owner.get().json().putObject(family).put("ip", ip).put("subnet", subnet.toString());
            return Optional.of(path.child(family));
        } else {
            leftOut.add(
                    path, Kind.ADDRESS, address, "inside", "An address lies in a prefix of its site, in the same VRF");
        }
        return Optional.empty();
    }

    private Optional<Path> inPrefix(JsonNode address, String prefix, Optional<Entry> owner) {
        String ip = Kind.ADDRESS.localName(address);
        if (owner.isEmpty()) {
            String label = address.path("dns_name").asText().replaceFirst("\\..*", "");
            boolean isName =
                    Names.HOST.isKey(label) && site.find("reservation", label).isEmpty();
            Entry entry = site.add("reservation", used.name(isName ? label : "ip-" + ip))
                    .described(address);
            entry.json().put("prefix", prefix).put("ip", ip);
            return Optional.of(entry.path());
        }
        if (owner.get().json().path("address").findValuesAsText("prefix").contains(prefix)) {
            leftOut.add(
                    owner.get().path(), Kind.ADDRESS, address, "unique", "An interface has one address in a prefix");
            return Optional.empty();
        }
        owner.get()
                .json()
                .withArrayProperty("address")
                .addObject()
                .put("prefix", prefix)
                .put("ip", ip);
        return Optional.of(owner.get().path().child(new PathElement("address", Map.of("prefix", prefix))));
    }
}
