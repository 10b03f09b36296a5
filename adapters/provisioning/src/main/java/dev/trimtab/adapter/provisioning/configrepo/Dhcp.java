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

/** A site's DHCP reservations and network boot, for dnsmasq. The model's types keep commas and quotes out of every value. */
final class Dhcp {
    private static final int OPTION_BYTES_MAX = 254;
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
        site.prefixes().forEach(prefix -> lines.addAll(subnet(site, prefix)));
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
            lines.addAll(List.of("", "enable-tftp", "tftp-root=/srv/tftp", "dhcp-userclass=set:ipxe,iPXE"));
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
                        + site.nameServers(prefix).stream().map(ip -> "," + ip).collect(Collectors.joining())));
        prefix.zone().ifPresent(zone -> lines.add(option + "domain-name,\"" + zone + "\""));
        return lines;
    }

    private static List<String> reservations(Host host, Interface each, String tag) {
        List<String> lines = new ArrayList<>();
        for (Address address : each.addresses()) {
            // A short name such as "ignore" or "12h" would be a keyword or a lease time.
            String name = address.prefix()
                    .zone()
                    .map(zone -> host.name() + "." + zone)
                    .orElse(host.fullName());
            each.mac()
                    .ifPresent(mac -> lines.add(
                            "dhcp-host=" + mac + "," + tag + address.ip() + (each.isBmc() ? "" : "," + name)));
        }
        return lines;
    }

    private static List<String> boot(Site site, ConfigNode type, String tag) {
        return switch (type.key("boot")) {
            case "ipxe" ->
                image(site, type, "installer")
                        .map(url -> List.of(
                                "dhcp-boot=tag:" + tag + ",tag:!ipxe,"
                                        + site.services().key("ipxe-file"),
                                "dhcp-boot=tag:" + tag + ",tag:ipxe," + url))
                        .orElse(List.of());
            case "onie" ->
                image(site, type, "switch-image")
                        .map(url -> List.of("dhcp-option=tag:" + tag + ",114,\"" + url + "\""))
                        .orElse(List.of());
            default -> List.of();
        };
    }

    private static Optional<String> image(Site site, ConfigNode type, String ofSite) {
        boolean isOwn = type.has("boot-image");
        ConfigNode owner = isOwn ? type : site.services();
        String leaf = isOwn ? "boot-image" : ofSite;
        Optional<String> url = owner.optionalText(leaf);
        if (url.isPresent() && url.get().length() > OPTION_BYTES_MAX) {
            owner.notSent(leaf, "A DHCP option holds at most " + OPTION_BYTES_MAX + " characters.");
            return Optional.empty();
        }
        return url;
    }
}
