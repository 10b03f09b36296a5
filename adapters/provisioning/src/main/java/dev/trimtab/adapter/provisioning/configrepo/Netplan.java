package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.git.YamlText;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.Site.Address;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import dev.trimtab.adapter.provisioning.configrepo.Site.Interface;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The network settings of each host that runs Linux. */
final class Netplan {
    private static final Set<String> APPLIANCES =
            Set.of("management-switch", "leaf-switch", "spine-switch", "base-station");
    private static final Pattern LINUX_NAME = Pattern.compile("(?!renderer$)[^/:]{1,15}");

    private final Site site;
    private final Host host;
    private final Map<String, ObjectNode> ethernets = new TreeMap<>();
    private final Map<String, ObjectNode> vlans = new TreeMap<>();

    private Netplan(Site site, Host host) {
        this.site = site;
        this.host = host;
    }

    static void write(Site site, Output output) throws UntranslatableException {
        for (Host host : site.hosts()) {
            if (!APPLIANCES.contains(host.role())) {
                new Netplan(site, host).write(output);
            }
        }
    }

    private void write(Output output) throws UntranslatableException {
        for (Interface each : host.interfaces()) {
            if (each.isBmc()) {
                continue;
            }
            boolean isVlan = each.parent().isPresent() && each.vlan().isPresent();
            String port = each.parent().orElse(each.name());
            if (LINUX_NAME.matcher(port).matches()
                    && (!isVlan || LINUX_NAME.matcher(each.name()).matches())) {
                address(each, isVlan ? vlan(each, port) : ethernet(each, port));
            } else {
                each.node()
                        .notSent("It is left out of the Netplan file: in Linux, the name of an interface has at most 15"
                                + " characters, and no slash or colon.");
            }
        }
        if (!ethernets.isEmpty()) {
            ObjectNode file = Members.object();
            ObjectNode network = file.putObject("network").put("version", 2);
            network.putObject("ethernets").setAll(ethernets);
            if (!vlans.isEmpty()) {
                network.putObject("vlans").setAll(vlans);
            }
            output.commented("netplan/" + host.name() + ".yaml", YamlText.of(file));
        }
    }

    /** A virtual interface without a VLAN adds its addresses to its port. */
    private ObjectNode ethernet(Interface each, String port) {
        ObjectNode entry = ethernets.computeIfAbsent(port, _ -> Members.object());
        if (each.parent().isEmpty() && each.mac().isPresent()) {
            entry.putObject("match").put("macaddress", each.mac().get());
            entry.put("set-name", port);
        }
        return entry;
    }

    private ObjectNode vlan(Interface each, String port) {
        ethernets.computeIfAbsent(port, _ -> Members.object());
        ObjectNode entry = Members.object().put("id", each.vlan().orElseThrow()).put("link", port);
        each.mac().ifPresent(mac -> entry.put("macaddress", mac));
        vlans.put(each.name(), entry);
        return entry;
    }

    private void address(Interface each, ObjectNode entry) {
        if (each.usesDhcp()) {
            entry.put("dhcp4", true);
        }
        each.addresses().forEach(address -> entry.withArrayProperty("addresses").add(address.withLength()));
        each.publicAddress()
                .ifPresent(address -> entry.withArrayProperty("addresses").add(address.withLength()));
        Optional<Address> main = host.mainAddress().filter(each.addresses()::contains);
        Optional<Interface> uplink = uplink();
        Optional<String> gateway = uplink.isPresent()
                ? uplink.filter(each::equals).flatMap(Interface::publicAddress).flatMap(Site.PublicAddress::gateway)
                : main.flatMap(address -> address.prefix().gateway())
                        .filter(ip -> host.addresses().noneMatch(own -> own.ip().equals(ip)));
        gateway.ifPresent(
                ip -> entry.putArray("routes").addObject().put("to", "default").put("via", ip));
        main.map(address -> site.nameServers(address.prefix()))
                .filter(servers -> !servers.isEmpty())
                .ifPresent(servers -> {
                    ObjectNode dns = entry.putObject("nameservers").set("addresses", Members.array(servers));
                    dns.putArray("search")
                            .add(host.fullName().substring(host.name().length() + 1));
                });
    }

    /** A host has one default route: that of its first uplink, or else the gateway of its main address. */
    private Optional<Interface> uplink() {
        return host.interfaces().stream()
                .filter(each -> !each.isBmc())
                .filter(each -> each.usesDhcp()
                        || each.publicAddress()
                                .flatMap(Site.PublicAddress::gateway)
                                .isPresent())
                .findFirst();
    }
}
