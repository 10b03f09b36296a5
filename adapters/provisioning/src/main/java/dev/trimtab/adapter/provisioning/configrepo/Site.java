package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.engine.type.IpPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A site with its references followed and its names made: the facts that all its files share. Lists are sorted by name. */
final class Site {
    static final String MODULE = "trimtab-provisioning:";

    private final ConfigNode node;
    private final String organisationDomain;
    private final String domain;
    private final Map<String, Prefix> prefixes = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new TreeMap<>();
    private final @Nullable Host managementServer;

    enum Family {
        IPV4,
        IPV6;

        static Family of(String ip) {
            return ip.contains(":") ? IPV6 : IPV4;
        }

        boolean has(String ip) {
            return of(ip) == this;
        }
    }

    /** @param zone the full name of its DNS zone */
    record Prefix(
            String name,
            IpPrefix cidr,
            String role,
            Optional<String> zone,
            Optional<String> gateway,
            Optional<Integer> vlan) {}

    record Address(Prefix prefix, String ip) {
        String withLength() {
            return ip + "/" + prefix.cidr().length();
        }
    }

    record PublicAddress(String ip, int length, Optional<String> gateway) {
        String withLength() {
            return ip + "/" + length;
        }
    }

    /**
     * @param type NetBox's name for its kind; empty for a virtual interface on a port, and for that of a virtual machine
     * @param isBmc whether it, or the port that it is on, belongs to the BMC
     */
    record Interface(
            ConfigNode node,
            String name,
            String type,
            Optional<String> parent,
            Optional<String> mac,
            Optional<Integer> vlan,
            boolean isBmc,
            boolean usesDhcp,
            boolean usesDhcp6,
            List<PublicAddress> publicAddresses,
            List<Address> addresses) {}

    /** @param type empty for a virtual machine */
    record Host(
            ConfigNode node,
            String name,
            String fullName,
            String role,
            Optional<ConfigNode> type,
            List<Interface> interfaces) {
        private static final List<String> PREFERRED_ROLES = List.of("management", "admin", "other", "fabric");

        /** The addresses of the operating system. */
        Stream<Address> addresses() {
            return interfaces.stream().filter(each -> !each.isBmc()).flatMap(each -> each.addresses().stream());
        }

        Optional<Address> mainAddress(Family family) {
            return addresses()
                    .filter(address -> family.has(address.ip()))
                    .min(Comparator.comparingInt((Address address) ->
                                    PREFERRED_ROLES.indexOf(address.prefix().role()))
                            .thenComparing(address -> address.prefix().cidr().first()));
        }

        /** The address of one family behind its full name. */
        Optional<String> ip(Family family) {
            return mainAddress(family)
                    .map(Address::ip)
                    .or(() -> interfaces.stream()
                            .filter(each -> !each.isBmc())
                            .flatMap(each -> each.publicAddresses().stream())
                            .map(PublicAddress::ip)
                            .filter(family::has)
                            .findFirst());
        }

        /** The addresses behind its full name, IPv4 first. */
        List<String> ips() {
            return Stream.of(Family.values())
                    .flatMap(family -> ip(family).stream())
                    .toList();
        }

        Optional<String> ip() {
            return ips().stream().findFirst();
        }

        /** Where an installer logs in. */
        String sshHost() {
            return ip().orElse(fullName);
        }
    }

    Site(ConfigNode root, ConfigNode node) throws UntranslatableException {
        this.node = node;
        this.organisationDomain = root.entry(MODULE + "organisation", "name", node, "organisation")
                .text("domain");
        this.domain = node.key("name") + "." + organisationDomain;
        for (ConfigNode prefix : node.list("prefix", "name")) {
            prefixes.put(
                    prefix.key("name"),
                    new Prefix(
                            prefix.key("name"),
                            cidr(prefix.text("cidr")),
                            prefix.text("role"),
                            prefix.optionalText("zone").map(zone -> fullName(zone, prefix)),
                            prefix.optionalText("gateway"),
                            vlan(prefix)));
        }
        for (ConfigNode device : node.list("device", "name")) {
            addHost(
                    device,
                    device.text("role"),
                    Optional.of(root.entry(MODULE + "device-type", "name", device, "type")));
        }
        for (ConfigNode machine : node.list("virtual-machine", "name")) {
            addHost(machine, "virtual-machine", Optional.empty());
        }
        this.managementServer = hosts.values().stream()
                .filter(host ->
                        host.role().equals("management-server") && host.ip().isPresent())
                .findFirst()
                .orElse(null);
    }

    private void addHost(ConfigNode host, String role, Optional<ConfigNode> type) throws UntranslatableException {
        Map<String, ConfigNode> ports = new HashMap<>();
        type.ifPresent(each -> each.entries("interface", "name").forEach(port -> ports.put(port.key("name"), port)));
        List<Interface> interfaces = new ArrayList<>();
        for (ConfigNode each : host.list("interface", "name")) {
            ConfigNode kind = ports.getOrDefault(each.key("name"), each);
            if (kind.has("panel-side")) {
                each.notNeeded("It is a port of a patch panel.");
                continue;
            }
            List<Address> addresses = new ArrayList<>();
            for (ConfigNode address : each.list("address", "prefix")) {
                addresses.add(new Address(prefix(address), address.text("ip")));
            }
            Optional<String> parent = each.optionalText("parent");
            interfaces.add(new Interface(
                    each,
                    each.key("name"),
                    kind.optionalText("type").orElse(""),
                    parent,
                    each.optionalText("mac-address").map(mac -> mac.toLowerCase(Locale.ROOT)),
                    vlan(each),
                    Optional.ofNullable(ports.get(parent.orElse(each.key("name"))))
                            .filter(port -> port.isOn("bmc"))
                            .isPresent(),
                    each.isOn("dhcp"),
                    each.subtree("dhcp6").asBoolean(),
                    publicAddresses(each),
                    addresses));
        }
        String name = host.key("name");
        hosts.put(name, new Host(host, name, fullName(name, host), role, type, interfaces));
    }

    private static List<PublicAddress> publicAddresses(ConfigNode owner) throws UntranslatableException {
        List<PublicAddress> addresses = new ArrayList<>();
        for (String family : List.of("public-address", "public-ipv6-address")) {
            ConfigNode address = owner.container(family);
            if (address.has("ip")) {
                Optional<String> gateway = address.optionalText("gateway");
                if (gateway.equals(address.optionalText("ip"))) { // an earlier release accepted that
                    address.notSent("gateway", "It is the interface's own address.");
                    gateway = Optional.empty();
                }
                addresses.add(new PublicAddress(
                        address.text("ip"), cidr(address.text("subnet")).length(), gateway));
            }
        }
        return addresses;
    }

    private Optional<Integer> vlan(ConfigNode user) throws UntranslatableException {
        return user.has("vlan")
                ? Optional.of(node.entry("vlan", "name", user, "vlan").number("id"))
                : Optional.empty();
    }

    private String fullName(String label, ConfigNode owner) {
        return label + "."
                + owner.optionalText("deployment").map(name -> name + ".").orElse("") + domain;
    }

    static IpPrefix cidr(String text) {
        return Objects.requireNonNull(IpPrefix.parse(text), text);
    }

    ConfigNode node() {
        return node;
    }

    ConfigNode services() {
        return node.container("services");
    }

    String organisationDomain() {
        return organisationDomain;
    }

    /** {@code SITE.DOMAIN}. */
    String domain() {
        return domain;
    }

    Collection<Prefix> prefixes() {
        return prefixes.values();
    }

    /** The prefix that an address or a reservation names. */
    Prefix prefix(ConfigNode user) {
        return prefixNamed(user.key("prefix"));
    }

    Prefix prefixNamed(String name) {
        return Objects.requireNonNull(prefixes.get(name));
    }

    Collection<Host> hosts() {
        return hosts.values();
    }

    /** The machine that is this node of a cluster. */
    Host host(ConfigNode clusterNode) {
        return Objects.requireNonNull(hosts.get(clusterNode.key("name")));
    }

    List<ConfigNode> clusters() {
        return node.list("cluster", "name");
    }

    /** The first one that has an address. */
    Optional<Host> managementServer() {
        return Optional.ofNullable(managementServer);
    }

    /** The DNS servers for the hosts of a prefix: the management server, or without one the forwarders. */
    List<String> nameServers(Prefix prefix) {
        return managementAddress(prefix)
                .map(List::of)
                .orElseGet(() -> services().texts("dns-forwarder"));
    }

    /** Where the hosts of a prefix reach the management server. */
    Optional<String> managementAddress(Prefix prefix) {
        return managementServer()
                .flatMap(server -> server.addresses()
                        .filter(address -> address.prefix().equals(prefix))
                        .map(Address::ip)
                        .findFirst()
                        .or(() -> server.ip(Family.of(prefix.cidr().address())))
                        .or(server::ip));
    }
}
