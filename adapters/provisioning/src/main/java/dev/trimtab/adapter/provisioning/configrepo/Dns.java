package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.Site.Address;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import dev.trimtab.adapter.provisioning.configrepo.Site.Interface;
import dev.trimtab.adapter.provisioning.configrepo.Site.Prefix;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A site's zones: its own, one for each prefix that names one, and a reverse zone for each /24 and /64 with named addresses. */
final class Dns {
    private static final int NAME_LENGTH_MAX = 253;

    /** The records of each zone, by its name. */
    private final Map<String, Set<String>> zones = new TreeMap<>();

    private final Set<String> names = new HashSet<>();

    private Dns() {}

    static void write(Site site, boolean countsSerials, Output output) throws UntranslatableException {
        if (site.hosts().isEmpty() && site.prefixes().isEmpty()) {
            return;
        }
        var dns = new Dns();
        String server = site.managementServer().map(Host::fullName).orElse("localhost");
        dns.addZones(site, server);
        for (Host host : site.hosts()) {
            host.ips().forEach(ip -> dns.add(host.fullName(), type(ip), ip));
            host.interfaces().stream()
                    .sorted(Comparator.comparing(Interface::isBmc))
                    .forEach(each -> dns.addInterface(host, each));
        }
        for (ConfigNode reservation : site.node().list("reservation", "name")) {
            if (reservation.subtree("external").asBoolean() || reservation.has("last")) {
                continue;
            }
            Optional<String> zone = site.prefix(reservation).zone();
            if (zone.isPresent()
                    && !dns.addAddress(reservation.key("name") + "." + zone.get(), reservation.text("ip"))) {
                reservation.notSent("It has no DNS name: a host has the same name in this zone.");
            }
        }
        var index = new StringBuilder();
        for (Map.Entry<String, Set<String>> zone : dns.zones.entrySet()) {
            String file = zone.getKey() + ZoneFile.SUFFIX;
            String contact = "hostmaster." + site.organisationDomain();
            output.part("dns/" + file, ZoneFile.part(zone.getKey(), server, contact, zone.getValue(), countsSerials));
            index.append("zone \"" + zone.getKey() + "\" { type primary; file \"" + file + "\"; };\n");
        }
        List<String> forwarders = site.services().texts("dns-forwarder");
        if (!forwarders.isEmpty()) {
            index.append("zone \".\" { type forward; forward only; forwarders { " + String.join("; ", forwarders)
                    + "; }; };\n");
        }
        output.commented("dns/named.conf", index.toString());
    }

    private void addZones(Site site, String server) {
        List<String> children = site.prefixes().stream()
                .map(Prefix::zone)
                .flatMap(Optional::stream)
                .toList();
        zones.put(site.domain(), new TreeSet<>());
        children.forEach(zone -> zones.put(zone, new TreeSet<>()));
        for (String child : children) {
            String parent = zoneOf(parent(child));
            addTo(parent, child, "NS", server + ".");
            if (("." + server).endsWith("." + child)) {
                site.managementServer()
                        .map(Host::ips)
                        .orElse(List.of())
                        .forEach(ip -> addTo(parent, server, type(ip), ip)); // glue
            }
        }
    }

    /** A host's first address in a prefix has the host's name. Further ones have the interface's name in front of it. */
    private void addInterface(Host host, Interface each) {
        for (Address address : each.addresses()) {
            if (address.prefix().zone().isEmpty()) {
                if (host.ips().contains(address.ip())) {
                    addPointer(address.ip(), host.fullName());
                }
                continue;
            }
            String name = host.name() + "." + address.prefix().zone().get();
            String label = each.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
            String longer = label.substring(0, Math.min(63, label.length())).replaceAll("-$", "") + "." + name;
            if (!addAddress(name, address.ip()) && !addAddress(longer, address.ip())) {
                addPointer(address.ip(), name);
            }
        }
    }

    /** False if the name is taken or too long. */
    private boolean addAddress(String name, String ip) {
        if (name.length() > NAME_LENGTH_MAX || !names.add(name)) {
            return false;
        }
        add(name, type(ip), ip);
        addPointer(ip, name);
        return true;
    }

    private static String type(String ip) {
        return Site.Family.IPV6.has(ip) ? "AAAA" : "A";
    }

    private void addPointer(String ip, String name) {
        boolean isIpv6 = Site.Family.IPV6.has(ip);
        List<String> labels = List.of(
                        isIpv6 ? "%032x".formatted(Site.cidr(ip).first()).split("", 32) : ip.split("\\.", -1))
                .reversed();
        String top = isIpv6 ? ".ip6.arpa" : ".in-addr.arpa";
        String reverse = String.join(".", labels) + top;
        zones.computeIfAbsent(
                String.join(".", labels.subList(isIpv6 ? 16 : 1, labels.size())) + top, _ -> new TreeSet<>());
        add(reverse, "PTR", name + ".");
    }

    private void add(String name, String type, String data) {
        addTo(zoneOf(name), name, type, data);
    }

    private void addTo(String zone, String name, String type, String data) {
        String owner = name.equals(zone) ? "@" : name.substring(0, name.length() - zone.length() - 1);
        Objects.requireNonNull(zones.get(zone)).add(owner + " IN " + type + " " + data);
    }

    /** The innermost zone that a name lies in. */
    private String zoneOf(String name) {
        return zones.containsKey(name) ? name : zoneOf(parent(name));
    }

    private static String parent(String name) {
        return name.substring(name.indexOf('.') + 1);
    }
}
