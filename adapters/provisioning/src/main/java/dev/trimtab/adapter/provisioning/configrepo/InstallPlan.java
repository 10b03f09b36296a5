package dev.trimtab.adapter.provisioning.configrepo;

import com.google.common.hash.Hashing;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.Site.Host;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What the management server serves to install one machine: an image, or a script with its user data. The rest is empty.
 *
 * @param macs of the ports that it can boot from
 * @param image the URL of a site's own iPXE script, or of a switch's image
 */
public record InstallPlan(List<String> macs, String image, String script, String userData) {
    public InstallPlan {
        macs = List.copyOf(macs);
    }

    /**
     * The plan of a device, as the Config Repo has it.
     *
     * @throws UntranslatableException if the device cannot be installed
     */
    public static InstallPlan of(ConfigNode configuration, String siteName, String device)
            throws UntranslatableException {
        var site = new Site(
                configuration,
                configuration.entries(Site.MODULE + "site", "name").stream()
                        .filter(node -> node.key("name").equals(siteName))
                        .findAny()
                        .orElseThrow());
        Host host = site.hosts().stream()
                .filter(one -> one.name().equals(device))
                .findAny()
                .orElseThrow();
        Optional<String> obstacle = obstacle(site, host);
        if (obstacle.isPresent()) {
            throw new UntranslatableException(host.node().path(), obstacle.get());
        }
        InstallPlan plan = of(site, host);
        List<String> keys = site.services().container("autoinstall").texts("ssh-key");
        if (plan.image().isEmpty() && keys.stream().noneMatch(Autoinstall::isWhole)) {
            throw new UntranslatableException(
                    host.node().path(), "nobody could log in, because its site has no complete ssh-key");
        }
        return plan;
    }

    /** The plan of a host without an {@link #obstacle}. */
    static InstallPlan of(Site site, Host host) {
        return imageOf(site, host.type().orElseThrow())
                .map(url -> new InstallPlan(macsOf(host), url, "", ""))
                .orElseGet(() ->
                        new InstallPlan(macsOf(host), "", Autoinstall.script(site), Autoinstall.userData(site, host)));
    }

    /** Why a host cannot be installed; empty if it can. */
    static Optional<String> obstacle(Site site, Host host) {
        ConfigNode type = host.type().orElse(null);
        if (type == null || type.key("boot").equals("none")) {
            return Optional.of("its device type does not boot from the network");
        }
        if (!hasInstaller(site, type)) {
            return Optional.of("neither its device type nor its site's services name an installer for it");
        }
        if (site.managementServer()
                .flatMap(server -> server.ip(Site.Family.IPV4))
                .isEmpty()) {
            return Optional.of("its site has no management server with an IPv4 address");
        }
        if (host.node().has("install-disk") && imageOf(site, type).isPresent()) {
            return Optional.of("it has an install-disk, which only autoinstall would respect");
        }
        return macsOf(host).isEmpty()
                ? Optional.of("none of its ports has both a MAC address and an IPv4 address")
                : Optional.empty();
    }

    static boolean hasInstaller(Site site, ConfigNode type) {
        return imageOf(site, type).isPresent()
                || (type.key("boot").equals("ipxe") && site.services().has("autoinstall"));
    }

    private static Optional<String> imageOf(Site site, ConfigNode type) {
        String boot = type.key("boot");
        return boot.equals("none")
                ? Optional.empty()
                : type.optionalText("boot-image")
                        .or(() -> site.services().optionalText(boot.equals("onie") ? "switch-image" : "installer"));
    }

    private static List<String> macsOf(Host host) {
        return host.interfaces().stream()
                .filter(each -> !each.isBmc())
                .filter(each -> each.addresses().stream().anyMatch(address -> Site.Family.IPV4.has(address.ip())))
                .flatMap(each -> Dhcp.macs(host, each))
                .toList();
    }

    /** The boot gate computes the same from its files. */
    public String fingerprint() {
        return Hashing.sha256()
                .hashString(image + script + userData, StandardCharsets.UTF_8)
                .toString();
    }
}
