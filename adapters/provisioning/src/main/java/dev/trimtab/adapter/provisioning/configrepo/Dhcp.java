package dev.trimtab.adapter.provisioning.configrepo;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.Site.Address;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import dev.trimtab.adapter.provisioning.configrepo.Site.Interface;
import dev.trimtab.adapter.provisioning.configrepo.Site.Prefix;
import dev.trimtab.engine.type.IpPrefix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A site's DHCP reservations and network boot, for dnsmasq. The model's types keep commas and quotes out of every value. */
final class Dhcp {
    /** iPXE fills in the address of the DHCP server, and its own MAC address. */
    private static final String GATE = "http://${netX/next-server}/trimtab/ipxe/${netX/mac:hexhyp}";

    private static final int IPV6_LENGTH_MIN = 64;
    private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}");

    private Dhcp() {}

    static void write(Site site, Output output) throws UntranslatableException {
        List<String> lines = new ArrayList<>(List.of("port=0", "dhcp-authoritative"));
        List<String> timeServers = site.services().texts("ntp-server").stream()
                .filter(server -> IPV4.matcher(server).matches() && IpPrefix.parse(server) != null)
                .toList();
        if (!timeServers.isEmpty()) {
            lines.add("dhcp-option=option:ntp-server," + String.join(",", timeServers));
        }
        String timeServers6 = bracketed(site.services().texts("ntp-server"));
        if (!timeServers6.isEmpty()) {
            lines.add("dhcp-option=option6:ntp-server" + timeServers6);
        }
        for (ConfigNode node : site.node().list("prefix", "name")) {
            Prefix prefix = site.prefixNamed(node.key("name"));
            if (isServed(prefix)) {
                lines.addAll(prefix.cidr().bits() == Integer.SIZE ? subnet(site, prefix) : subnet6(site, prefix));
            } else {
                node.notSent("cidr", "It gets no DHCP: dnsmasq serves no IPv6 prefix that is shorter than /64.");
            }
        }
        Map<String, List<String>> boots = new TreeMap<>();
        List<String> reservations = new ArrayList<>();
        for (Host host : site.hosts()) {
            String tag = "";
            if (host.type().isPresent()) {
                ConfigNode type = host.type().get();
                String name = "boot-" + type.key("name");
                tag = boots.computeIfAbsent(name, _ -> boot(site, type, name)).isEmpty() ? "" : "set:" + name + ",";
            }
            for (Interface each : host.interfaces()) {
                reservations.addAll(reservations(host, each, each.isBmc() ? "" : tag));
            }
        }
        List<String> boot = boots.values().stream().flatMap(List::stream).toList();
        if (boot.stream().anyMatch(line -> line.startsWith("dhcp-boot="))) {
            lines.addAll(List.of(
                    "",
                    "enable-tftp",
                    "tftp-root=/srv/tftp",
                    "dhcp-userclass=set:ipxe,iPXE",
                    "dhcp-match=set:bios,option:client-arch,0"));
        }
        lines.addAll(boot);
        if (!reservations.isEmpty()) {
            lines.add("");
            lines.addAll(reservations);
        }
        output.commented("dhcp/dnsmasq.conf", String.join("\n", lines) + "\n");
    }

    /** Only known MAC addresses get a lease. Without a value, an option is not sent; dnsmasq would name itself. */
    private static List<String> subnet(Site site, Prefix prefix) {
        String tag = "net-" + prefix.name();
        String option = "dhcp-option=tag:" + tag + ",option:";
        String mask =
                Site.cidr("255.255.255.255").withLength(prefix.cidr().length()).address();
        List<String> lines = new ArrayList<>(List.of(
                "",
                "dhcp-range=set:" + tag + "," + prefix.cidr().address() + ",static," + mask + ",12h",
                option + "router"
                        + prefix.gateway().map(gateway -> "," + gateway).orElse(""),
                option + "dns-server"
                        + site.nameServers(prefix).stream()
                                .filter(Site.Family.IPV4::has)
                                .map(ip -> "," + ip)
                                .collect(Collectors.joining())));
        prefix.zone().ifPresent(zone -> lines.add(option + "domain-name,\"" + zone + "\""));
        return lines;
    }

    private static boolean isServed(Prefix prefix) {
        return prefix.cidr().bits() == Integer.SIZE || prefix.cidr().length() >= IPV6_LENGTH_MIN;
    }

    /** DHCPv6 has no option for the router: that sends its own advertisements. */
    private static List<String> subnet6(Site site, Prefix prefix) {
        String tag = "net-" + prefix.name();
        String option = "dhcp-option=tag:" + tag + ",option6:";
        List<String> lines = new ArrayList<>(List.of(
                "",
                "dhcp-range=set:" + tag + "," + prefix.cidr().address() + ",static,"
                        + prefix.cidr().length() + ",12h",
                option + "dns-server" + bracketed(site.nameServers(prefix))));
        prefix.zone().ifPresent(zone -> lines.add(option + "domain-search," + zone));
        return lines;
    }

    /** The IPv6 addresses among these, each after a comma. */
    private static String bracketed(List<String> hosts) {
        return hosts.stream()
                .filter(host -> Site.Family.IPV6.has(host) && IpPrefix.parse(host) != null)
                .map(ip -> ",[" + ip + "]")
                .collect(Collectors.joining());
    }

    private static List<String> reservations(Host host, Interface each, String tag) {
        List<String> lines = new ArrayList<>();
        for (Address address : each.addresses()) {
            // A short name such as "ignore" or "12h" would be a keyword or a lease time.
            String name = address.prefix()
                    .zone()
                    .map(zone -> host.name() + "." + zone)
                    .orElse(host.fullName());
            String ip = Site.Family.IPV6.has(address.ip()) ? "[" + address.ip() + "]" : tag + address.ip();
            macs(host, each)
                    .reduce((some, more) -> some + "," + more)
                    .filter(_ -> isServed(address.prefix()))
                    .ifPresent(mac -> lines.add("dhcp-host=" + mac + "," + ip + (each.isBmc() ? "" : "," + name)));
        }
        return lines;
    }

    /** A bond asks with the address of one of its ports, and a machine boots from any of them. dnsmasq takes several for one host. */
    static Stream<String> macs(Host host, Interface each) {
        Stream<Interface> ports = host.interfaces().stream()
                .filter(port -> port.node().optionalText("bond").equals(Optional.of(each.name())));
        return Stream.concat(Stream.of(each), ports).flatMap(one -> one.mac().stream());
    }

    /** DHCP names only the boot gate, never an installer. So no version of this file installs a machine. */
    private static List<String> boot(Site site, ConfigNode type, String tag) {
        if (!InstallPlan.hasInstaller(site, type)) {
            return List.of();
        }
        return type.key("boot").equals("onie") ? onie(site, tag) : ipxe(site.services(), tag);
    }

    private static List<String> ipxe(ConfigNode services, String tag) {
        String file = services.key("ipxe-file");
        String forBios = services.optionalText("ipxe-bios-file").orElse(file.endsWith(".efi") ? "undionly.kpxe" : file);
        return List.of(
                "dhcp-boot=tag:" + tag + ",tag:!ipxe,tag:!bios," + file,
                "dhcp-boot=tag:" + tag + ",tag:!ipxe,tag:bios," + forBios,
                "dhcp-boot=tag:" + tag + ",tag:ipxe," + GATE);
    }

    private static List<String> onie(Site site, String tag) {
        return site.prefixes().stream()
                .filter(prefix -> prefix.cidr().bits() == Integer.SIZE)
                .flatMap(prefix -> site.managementAddress(prefix).filter(Site.Family.IPV4::has).stream()
                        .map(ip -> "dhcp-option=tag:" + tag + ",tag:net-" + prefix.name() + ",114,\"http://" + ip
                                + "/trimtab/onie\""))
                .toList();
    }
}
