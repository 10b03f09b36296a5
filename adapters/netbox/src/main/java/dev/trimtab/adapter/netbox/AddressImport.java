package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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

/** Adds to one site of the configuration its block, prefixes, IP addresses and MAC addresses in NetBox. Used once. */
final class AddressImport {
    private static final List<IpPrefix> PRIVATE = Stream.of(
                    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
            .map(AddressImport::range)
            .toList();

    private final NetBoxApi api;
    private final LeftOut leftOut;
    private final Entry site;
    private final Predicate<JsonNode> isNew;
    private final Set<Long> vlans = new HashSet<>();
    /** The entries of the interfaces that are taken, by the kind of their MAC addresses and their ID. A port gets one when it needs it. */
    private final Map<Kind, Map<Long, Supplier<Entry>>> interfaces =
            Map.of(Kind.MAC, new HashMap<>(), Kind.MACHINE_MAC, new HashMap<>());

    /** @param isNew false for an object that is the target's already */
    AddressImport(NetBoxApi api, LeftOut leftOut, Entry site, Predicate<JsonNode> isNew) {
        this.api = api;
        this.leftOut = leftOut;
        this.site = site;
        this.isNew = isNew;
    }

    private static IpPrefix range(String text) {
        return Objects.requireNonNull(IpPrefix.parse(text), text);
    }

    /** The name of a VLAN. One that is not the site's gets a name that no VLAN has, so that what refers to it stays out. */
    JsonNode vlan(JsonNode reference) {
        return !reference.isObject() || vlans.contains(NetBoxApi.id(reference))
                ? reference.path("name")
                : TextNode.valueOf("not-of-this-site-" + NetBoxApi.id(reference));
    }

    void take(Kind macs, JsonNode object, Supplier<Entry> entry) {
        taken(macs).put(NetBoxApi.id(object), entry);
    }

    private Map<Long, Supplier<Entry>> taken(Kind macs) {
        return Objects.requireNonNull(interfaces.get(macs));
    }

    void prefixes(long id, List<JsonNode> ofSite) throws BackendException {
        ofSite.forEach(vlan -> vlans.add(NetBoxApi.id(vlan)));
        List<JsonNode> prefixes = new ArrayList<>();
        for (JsonNode prefix : api.list(Kind.PREFIX.path(), "site_id", List.of(id))) {
            String cidr = prefix.path("prefix").asText();
            if (!isNew.test(prefix)
                    || cidr.equals(site.text("block"))
                    || site.list("prefix").anyMatch(known -> known.text("cidr").equals(cidr))) {
                continue;
            }
            if (isPlain(prefix, cidr)
                    && prefix.path("scope_type").asText().equals("dcim.site")
                    && prefix.path("scope_id").asLong() == id) {
                prefixes.add(prefix);
            } else {
                leftOut.add(
                        site.path(),
                        Kind.PREFIX,
                        prefix,
                        "type",
                        "A prefix is IPv4, in no VRF, and has the site itself as its scope");
            }
        }
        if (!site.json().has("block") && !prefixes.isEmpty()) {
            site.json().put("block", block(prefixes));
        }
        for (JsonNode prefix : leftOut.uniquelyNamed(site, "prefix", Kind.PREFIX, prefixes)) {
            if (!isContainer(prefix) || !prefix.path("prefix").asText().equals(site.text("block"))) {
                site.add("prefix", prefix.path("prefix").asText().replace('/', '-'))
                        .copy("cidr", prefix, "prefix")
                        .set("vlan", vlan(prefix.path("vlan")))
                        .described(prefix);
            }
        }
    }

    private static boolean isPlain(JsonNode object, String address) {
        return !object.hasNonNull("vrf") && !address.contains(":");
    }

    private static boolean isContainer(JsonNode prefix) {
        return prefix.at("/status/value").asText().equals("container");
    }

    /** The container that has most prefixes in it. Without one, the smallest range around the most prefixes with the same first byte. */
    private static String block(List<JsonNode> prefixes) {
        List<IpPrefix> all = prefixes.stream()
                .map(prefix -> range(prefix.path("prefix").asText()))
                .toList();
        Comparator<IpPrefix> bySubnets = Comparator.comparingLong(
                range -> all.stream().filter(range::contains).count());
        Optional<IpPrefix> container = prefixes.stream()
                .filter(AddressImport::isContainer)
                .map(prefix -> range(prefix.path("prefix").asText()))
                .max(bySubnets);
        if (container.isPresent()) {
            return container.get().toString();
        }
        IpPrefix widest = all.stream()
                .map(range -> range.withLength(Math.min(8, range.length())))
                .max(bySubnets)
                .orElseThrow();
        List<IpPrefix> inside = all.stream().filter(widest::contains).toList();
        IpPrefix block = inside.getFirst();
        while (!inside.stream().allMatch(block::contains)) {
            block = block.withLength(block.length() - 1);
        }
        return block.toString();
    }

    /** Called when all interfaces are taken. */
    void addresses() throws BackendException {
        List<String> ranges =
                site.list("prefix").map(prefix -> prefix.text("cidr")).toList();
        Map<Long, JsonNode> all = new TreeMap<>();
        api.list(Kind.ADDRESS.path(), "parent", ranges).stream()
                .filter(address -> !address.hasNonNull("vrf"))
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
        Set<String> configured = new HashSet<>(site.json().findValuesAsText("ip"));
        List<JsonNode> fresh = all.values().stream()
                .filter(address -> isNew.test(address) && !configured.contains(Kind.ADDRESS.localName(address)))
                .toList();
        leftOut.uniquelyNamed(site, "reservation", Kind.ADDRESS, fresh).forEach(this::address);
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

    private void address(JsonNode address) {
        Optional<Entry> owner = owner(address);
        Path path = owner.map(Entry::path).orElse(site.path());
        String text = address.path("address").asText();
        if (!isPlain(address, text)) {
            leftOut.add(path, Kind.ADDRESS, address, "type", "An address is IPv4 and in no VRF");
            return;
        }
        String ip = Kind.ADDRESS.localName(address);
        IpPrefix host = range(ip + "/32");
        IpPrefix subnet = host.withLength(Integer.parseInt(text.substring(ip.length() + 1)));
        Optional<Entry> prefix = site.list("prefix")
                .filter(one -> range(one.text("cidr")).equals(subnet))
                .findFirst();
        if (owner.isEmpty() && address.hasNonNull("assigned_object_id")) {
            leftOut.add(path, Kind.ADDRESS, address, "leafref", "What it is assigned to stays out");
        } else if (prefix.isPresent()) {
            inPrefix(address, prefix.get().text("name"), owner);
        } else if (site.list("prefix").anyMatch(one -> range(one.text("cidr")).contains(host))) {
            leftOut.add(path, Kind.ADDRESS, address, "inside", "An address has the length of its prefix");
        } else if (owner.isPresent()
                && !owner.get().json().has("public-address")
                && PRIVATE.stream().noneMatch(range -> range.contains(host))) {
            owner.get().json().putObject("public-address").put("ip", ip).put("subnet", subnet.toString());
        } else {
            leftOut.add(path, Kind.ADDRESS, address, "inside", "An address lies in a prefix of its site");
        }
    }

    private void inPrefix(JsonNode address, String prefix, Optional<Entry> owner) {
        String ip = Kind.ADDRESS.localName(address);
        if (owner.isEmpty()) {
            String label = address.path("dns_name").asText().replaceFirst("\\..*", "");
            boolean isName = label.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")
                    && site.find("reservation", label).isEmpty();
            site.add("reservation", isName ? label : "ip-" + ip.replace('.', '-'))
                    .described(address)
                    .json()
                    .put("prefix", prefix)
                    .put("ip", ip);
        } else if (owner.get().json().path("address").findValuesAsText("prefix").contains(prefix)) {
            leftOut.add(
                    owner.get().path(), Kind.ADDRESS, address, "unique", "An interface has one address in a prefix");
        } else {
            owner.get()
                    .json()
                    .withArrayProperty("address")
                    .addObject()
                    .put("prefix", prefix)
                    .put("ip", ip);
        }
    }
}
