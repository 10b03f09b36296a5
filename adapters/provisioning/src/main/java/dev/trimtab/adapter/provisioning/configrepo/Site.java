package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.engine.type.IpPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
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

    /** @param isBmc whether it, or the port that it is on, belongs to the BMC */
    record Interface(
            ConfigNode node,
            String name,
            Optional<String> parent,
            Optional<String> mac,
            Optional<Integer> vlan,
            boolean isBmc,
            boolean usesDhcp,
            Optional<PublicAddress> publicAddress,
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

        Optional<Address> mainAddress() {
            return addresses()
                    .min(Comparator.comparingInt((Address address) ->
                                    PREFERRED_ROLES.indexOf(address.prefix().role()))
                            .thenComparing(address -> address.prefix().cidr().first()));
        }

        /** The address behind its full name. */
        Optional<String> ip() {
            return mainAddress()
                    .map(Address::ip)
                    .or(() -> interfaces.stream()
                            .filter(each -> !each.isBmc())
                            .flatMap(each -> each.publicAddress().stream())
                            .map(PublicAddress::ip)
                            .findFirst());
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
        Set<String> bmcPorts = type.stream()
                .flatMap(each -> each.entries("interface", "name").stream())
                .filter(port -> port.isOn("bmc"))
                .map(port -> port.key("name"))
                .collect(Collectors.toSet());
        List<Interface> interfaces = new ArrayList<>();
        for (ConfigNode each : host.list("interface", "name")) {
            List<Address> addresses = new ArrayList<>();
            for (ConfigNode address : each.list("address", "prefix")) {
                addresses.add(new Address(prefix(address), address.text("ip")));
            }
            Optional<String> parent = each.optionalText("parent");
            interfaces.add(new Interface(
                    each,
                    each.key("name"),
                    parent,
                    each.optionalText("mac-address").map(mac -> mac.toLowerCase(Locale.ROOT)),
                    vlan(each),
                    bmcPorts.contains(parent.orElse(each.key("name"))),
                    each.isOn("dhcp"),
                    publicAddress(each.container("public-address")),
                    addresses));
        }
        String name = host.key("name");
        hosts.put(name, new Host(host, name, fullName(name, host), role, type, interfaces));
    }

    private static Optional<PublicAddress> publicAddress(ConfigNode address) throws UntranslatableException {
        return address.has("ip")
                ? Optional.of(new PublicAddress(
                        address.text("ip"), cidr(address.text("subnet")).length(), address.optionalText("gateway")))
                : Optional.empty();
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
        return Objects.requireNonNull(prefixes.get(user.key("prefix")));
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
        return managementServer()
                .flatMap(server -> server.addresses()
                        .filter(address -> address.prefix().equals(prefix))
                        .map(Address::ip)
                        .findFirst()
                        .or(server::ip))
                .map(List::of)
                .orElseGet(() -> services().texts("dns-forwarder"));
    }
}
