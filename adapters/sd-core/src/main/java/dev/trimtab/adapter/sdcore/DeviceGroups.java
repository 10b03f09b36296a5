package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A device group as every webconsole takes it.
 *
 * <p>The network of the group is in it twice: since 2.1.1 the webconsole reads the array {@code ip-domains}, an older one reads the
 * object {@code ip-domain-expanded} and crashes without it. Each drops the other's member without a word.
 */
final class DeviceGroups {
    private static final BigInteger INT64_MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private DeviceGroups() {}

    static ObjectNode body(ConfigNode root, ConfigNode site, ConfigNode group) throws UntranslatableException {
        ConfigNode domain = site.entry("ip-domain", "ip-domain-id", group, "ip-domain");
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        imsis(site, group).forEach(body.putArray("imsis")::add);
        body.put(Bodies.DOMAIN, domain.text("ip-domain-id")).put("site-info", site.text("site-id"));
        ObjectNode network = network(root, group, domain);
        body.putArray(Bodies.DNNS).add(network);
        body.set(Bodies.ONLY_DNN, network.deepCopy());
        return body;
    }

    /** The subscribers behind the group's devices: those with an active, enabled card, in an enabled membership. */
    static Set<String> imsis(ConfigNode site, ConfigNode group) throws UntranslatableException {
        var imsis = new TreeSet<String>();
        for (ConfigNode member : group.list("device", "device-id")) {
            ConfigNode device = site.entry("device", "device-id", member, "device-id");
            if (member.isOn("enable") && device.has("sim-card")) {
                ConfigNode card = site.entry("sim-card", "sim-id", device, "sim-card");
                Optional<String> noService = SimCards.noService(card);
                noService.ifPresent(card::notNeeded);
                if (noService.isEmpty()) {
                    card.optionalText("imsi").ifPresent(imsis::add);
                    if (!SimCards.hasKeys(card)) {
                        SimCards.tellNotSent(card);
                    }
                }
            }
        }
        return imsis;
    }

    private static ObjectNode network(ConfigNode root, ConfigNode group, ConfigNode domain)
            throws UntranslatableException {
        ObjectNode network = JsonNodeFactory.instance.objectNode();
        network.put("dnn", domain.text("dnn")).put("ue-ip-pool", domain.text("subnet"));
        domain.optionalText("dns-primary").ifPresent(address -> network.put("dns-primary", address));
        domain.optionalText("dns-secondary").ifPresent(address -> network.put("dns-secondary", address));
        domain.notSent("dns-secondary", "SD-Core stores a second DNS server, and tells devices only the first.");
        if (domain.optionalText("dns-primary").orElse("").contains(":")) {
            domain.notSent("dns-primary", "SD-Core tells devices only of a DNS server with an IPv4 address.");
        }
        if (!domain.optionalText("admin-status").orElse("ENABLE").equals("ENABLE")) {
            domain.notSent(
                    "admin-status", "SD-Core cannot disable an IP domain. Disable its groups in their slices instead.");
        }
        network.put("mtu", domain.number("mtu"));
        ConfigNode mbr = group.container("mbr");
        network.putObject("ue-dnn-qos")
                .put("dnn-mbr-uplink", BitRates.exact(mbr, "uplink", INT64_MAX))
                .put("dnn-mbr-downlink", BitRates.exact(mbr, "downlink", INT64_MAX))
                .put("bitrate-unit", "bps")
                .set("traffic-class", TrafficClasses.named(root, group));
        return network;
    }
}
