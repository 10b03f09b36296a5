package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.List;
import java.util.Set;

/** The parts of the Aether model that the database of Open5GS has no place for. */
final class Unsupported {
    static final String POOL_RANGE = "trimtab-addresses:pool-range";

    private static final String YAML =
            "Open5GS reads this from its YAML files. The state connectivity-service/open5gs/yaml shows what they need.";
    private static final String NO_FILTERS =
            "Open5GS cannot block traffic, so the devices would reach everything. Filter with a firewall behind its UPF, and ";
    private static final String FABRIC = "trimtab-slicing:fabric";

    private Unsupported() {}

    static Omissions omissions() {
        return new Omissions()
                .always("It is a label for people.", "display-name", "description")
                .ifUnused("No endpoint of the site is reached through a proxy.", "/site/proxy", "/site/no-proxy")
                .always(
                        "It is not for the core.",
                        "/template",
                        "/site/provisioned",
                        "/site/monitoring",
                        "/site/fabric",
                        "/site/small-cell/control-endpoint",
                        "/site/small-cell/cell-identity",
                        "/site/connectivity-service/ran-5g-service",
                        "acc-prometheus-url",
                        "/site/imsi-definition/enterprise",
                        "/site/imsi-definition/format")
                .always("Open5GS has no filters.", "/application")
                .always("It says who may report the device lost.", "/site/device/owner")
                .always("Open5GS knows a subscriber by the IMSI alone.", "/site/device/imei", "/site/sim-card/iccid")
                .always(
                        "Open5GS takes every base station that connects.",
                        "/site/small-cell/address",
                        "/site/small-cell/enable")
                .ifUnused("No slice at a core uses it.", "/traffic-class", "/site/device-group", "/site/ip-domain")
                .ifUnused("The slice has no bit rate.", "/site/slice/mbr");
    }

    /** A slice that denies traffic must not come into service. Source: ADR 82. */
    static void refuseDenials(ConfigNode slice) throws UntranslatableException {
        String behavior = slice.text("default-behavior");
        if (!behavior.equals("ALLOW-ALL")) {
            throw new UntranslatableException(
                    slice.path().child("default-behavior"), behavior, NO_FILTERS + "set ALLOW-ALL");
        }
        for (ConfigNode filter : slice.list("filter", "application")) {
            if (!filter.isOn("allow")) {
                throw new UntranslatableException(
                        filter.path().child("allow"), "false", NO_FILTERS + "remove this filter");
            }
        }
    }

    static void markDomain(ConfigNode domain) {
        for (String member : List.of("subnet", "dns-primary", "dns-secondary", "mtu", POOL_RANGE)) {
            domain.notNeeded(member, YAML);
        }
        if (!domain.optionalText("admin-status").orElse("ENABLE").equals("ENABLE")) {
            domain.notSent("admin-status", "Open5GS cannot switch off a pool. Disable its groups in their slices.");
        }
    }

    /** @param adapters the target's others send radio shares and the fabric */
    static void mark(ConfigNode configuration, ConfigNode site, Set<String> adapters) throws UntranslatableException {
        site.container("imsi-definition").notNeeded("mcc", YAML);
        site.container("imsi-definition").notNeeded("mnc", YAML);
        site.container("connectivity-service")
                .container("core-5g")
                .notSent("trimtab-aether:amf-endpoint", "The AMF of Open5GS has no call that ends a session.");
        site.list("upf", "upf-id").forEach(upf -> upf.notNeeded(YAML));
        for (ConfigNode cell : site.list("small-cell", "small-cell-id")) {
            cell.notNeeded("tac", YAML);
            if (!cell.isOn("enable") && !adapters.contains("ocudu")) {
                cell.notSent(
                        "The cell goes on transmitting: Open5GS takes every base station that connects, also a disabled one.");
            }
        }
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            if (!slice.has("device-group")) {
                slice.notNeeded("The slice has no group.");
            } else {
                markSlice(configuration, slice, adapters);
            }
        }
    }

    private static void markSlice(ConfigNode configuration, ConfigNode slice, Set<String> adapters)
            throws UntranslatableException {
        var _ = slice.subtree("default-behavior"); // refuseDenials judges it
        slice.notNeeded("upf", YAML);
        for (String member : List.of("isolation", "own-addresses", "isolated")) {
            slice.notSent("trimtab-aether:" + member, "Only a slice of SD-Core can be isolated.");
        }
        ConfigNode mbr = slice.container("mbr");
        if (mbr.has("uplink") || mbr.has("downlink")) {
            mbr.notSent("Open5GS limits each device, but not a whole slice.");
        }
        slice.list("priority-traffic-rule", "priority-traffic-rule-id")
                .forEach(rule ->
                        rule.notSent("The adapter makes no PCC rules of it. Set open5gs/pcc-rules in a group."));
        for (ConfigNode filter : slice.list("filter", "application")) {
            ConfigNode application = configuration
                    .unaccounted()
                    .entry("onf-application:application", "application-id", filter, "application");
            if (application.list("endpoint", "endpoint-id").stream()
                    .anyMatch(endpoint -> endpoint.has("mbr") || endpoint.has("traffic-class"))) {
                filter.notSent(
                        "The adapter makes no PCC rules of the rates and classes of an application's endpoints. Set open5gs/pcc-rules in a group.");
            } else {
                filter.notNeeded("Open5GS allows all traffic.");
            }
        }
        ConfigNode shares = slice.container("xapp");
        for (String share : List.of("rrm-min", "rrm-max", "rrm-dedicated")) {
            if (shares.number(share, 0) != 0 && !adapters.contains("ocudu")) {
                shares.notSent(share, "Radio shares are for base stations, and the target has no adapter ocudu.");
            }
        }
        if (adapters.contains("onos")) {
            var _ = slice.subtree(FABRIC);
        } else {
            slice.notSent(FABRIC, "It is for the fabric, and the target has no adapter onos.");
        }
    }
}
