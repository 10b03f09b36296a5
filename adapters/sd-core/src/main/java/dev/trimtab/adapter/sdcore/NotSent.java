package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.Omissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What of the Aether model SD-Core does not get, and why. */
final class NotSent {
    private static final List<String> RADIO_SHARES = List.of("rrm-min", "rrm-max", "rrm-dedicated");

    private static final String FABRIC = "trimtab-slicing:fabric";

    private NotSent() {}

    /** Another adapter of the target accounts for this member; what is read gets no remark here. */
    static void leaveToOthers(ConfigNode node, String member) {
        var _ = node.subtree(member);
    }

    static Omissions omissions() {
        return new Omissions()
                .always("It is a label for people.", "display-name", "description")
                .ifUnused("No endpoint of the site is reached through a proxy.", "/site/proxy", "/site/no-proxy")
                .always("It says where the site's hardware is described.", "/site/provisioned")
                .always("It says who may report the device lost.", "/site/device/owner")
                .always(
                        "It is for the deployment of the slice's own user plane or core.", "/site/slice/own-addresses",
                        "/site/slice/isolated/deployment", "/site/slice/isolated/shared-upf")
                .always("A template only gives values to new slices.", "/template")
                .always(
                        "It is for monitoring, not for the core.",
                        "/site/monitoring",
                        "/site/connectivity-service/core-4g/acc-prometheus-url",
                        "/site/connectivity-service/core-5g/acc-prometheus-url")
                .always(
                        "It is the address of a radio controller, not of a core.",
                        "/site/connectivity-service/ran-5g-service")
                .always("It is for the adapter open5gs.", "/site/connectivity-service/open5gs")
                .always("It says where the shares of slices go.", "/site/small-cell/control-endpoint")
                .always("It is for the cell's base station.", "/site/small-cell/cell-identity")
                .always("It says where the fabric's part of slices goes.", "/site/fabric")
                .always("SD-Core knows a cell by its name and tracking area.", "/site/small-cell/address")
                .always("SD-Core knows a subscriber by the IMSI alone.", "/site/device/imei", "/site/sim-card/iccid")
                .always(
                        "It only says how the site's IMSIs are made up.",
                        "/site/imsi-definition/enterprise",
                        "/site/imsi-definition/format")
                .ifUnused(
                        "No slice at a core uses it.",
                        "/application",
                        "/traffic-class",
                        "/site/connectivity-service/core-4g",
                        "/site/connectivity-service/core-5g",
                        "/site/connectivity-service/core-5g/amf-endpoint",
                        "/site/imsi-definition",
                        "/site/small-cell",
                        "/site/small-cell/tac",
                        "/site/upf",
                        "/site/upf/address",
                        "/site/upf/port",
                        "/site/upf/ue-pool",
                        "/site/ip-domain")
                .ifUnused("The slice is at none of the site's cores.", "/site/slice/connectivity-service")
                .ifUnused("It is not enabled in a slice at a core.", "/site/device-group")
                .ifUnused("It has no SIM card, or is not enabled in a group of a slice at a core.", "/site/device")
                .ifUnused("No device that is enabled in a slice at a core has it.", "/site/sim-card")
                .ifUnused(
                        "No core gets keys of this SIM card.",
                        "/site/sim-card/keys",
                        "/site/sim-card/keys/first-sqn",
                        "/site/sim-card/keys/amf")
                .ifUnused("The SIM card has no service.", "/site/sim-card/msisdn")
                .ifUnused("The slice has no bit rate that a user plane could limit.", "/site/slice/mbr");
    }

    /** Marks a site without a core, and the addresses that SD-Core does not support. */
    static void ofSite(ConfigNode site, Set<String> adapters) {
        if (!hasCore(site)) {
            site.notSent("The site has no endpoint of a core, so no core gets it.");
            return;
        }
        for (ConfigNode cell : site.list("small-cell", "small-cell-id")) {
            if (!cell.isOn("enable") && !adapters.contains("ocudu")) {
                cell.notSent(
                        "enable",
                        "The cell goes on transmitting: SD-Core only leaves it out of its slices. Switch it off at its base station.");
            }
        }
        for (ConfigNode device : site.list("device", "device-id")) {
            device.notSent(
                    "trimtab-addresses:fixed-address",
                    "SD-Core has no fixed addresses, and no networks behind devices.");
        }
        for (ConfigNode group : site.list("device-group", "device-group-id")) {
            group.notSent(
                    "trimtab-open5gs:open5gs",
                    "Only Open5GS takes a group's session type, pre-emption, PCC rules, order of DNNs and total rate.");
        }
        for (ConfigNode domain : site.list("ip-domain", "ip-domain-id")) {
            domain.notSent("trimtab-addresses:pool-range", "SD-Core assigns addresses from the whole subnet.");
        }
    }

    private static boolean hasCore(ConfigNode site) {
        ConfigNode services = site.container("connectivity-service");
        return services.container("core-4g").has("endpoint")
                || services.container("core-5g").has("endpoint")
                || site.list("slice", "slice-id").stream()
                        .anyMatch(slice ->
                                slice.container(SdCoreTranslation.ISOLATED).has("core-endpoint"));
    }

    /** Says it of an isolation that is asked for, as long as the slice does not use what was deployed for it. */
    static void ofIsolation(ConfigNode slice) {
        String leaf = "trimtab-aether:isolation";
        ConfigNode isolated = slice.container(SdCoreTranslation.ISOLATED);
        Optional<String> wanted = slice.optionalText(leaf);
        if (wanted.isPresent()
                && !(isolated.has("deployment")
                        && isolated.optionalText("deployment").equals(slice.optionalText("upf"))
                        && isolated.has("core-endpoint") == wanted.get().equals("core"))) {
            slice.notSent(
                    leaf,
                    "The slice is not isolated until the workflow slice-isolation has deployed its own " + wanted.get()
                            + ".");
        }
    }

    /** Says it of a slice whose generation has no core at its site. */
    static void ofSliceWithoutCore(ConfigNode site, ConfigNode slice, List<ConfigNode> groups) {
        if (hasCore(site)) {
            String reason =
                    "The site has no endpoint of a core for the slice's generation, 4G or 5G, so no core gets it.";
            slice.notSent(reason);
            groups.forEach(group -> group.notSent(reason));
        }
    }

    /** Says it of the parts of a slice that SD-Core has no place for. */
    static void ofSlice(ConfigNode slice, boolean hasUserPlane, Set<String> adapters) {
        for (ConfigNode rule : slice.list("priority-traffic-rule", "priority-traffic-rule-id")) {
            rule.notSent("SD-Core has no priority traffic rules for single devices.");
        }
        ConfigNode shares = slice.container("xapp");
        for (String share : RADIO_SHARES) {
            if (shares.number(share, 0) != 0 && !adapters.contains("ocudu")) {
                shares.notSent(share, "Radio shares are for base stations, and the target has no adapter ocudu.");
            }
        }
        if (adapters.contains("onos")) {
            leaveToOthers(slice, FABRIC);
        } else {
            slice.notSent(FABRIC, "It is for the fabric, and the target has no adapter onos.");
        }
        ConfigNode mbr = slice.container("mbr");
        if (!hasUserPlane && (mbr.has("uplink") || mbr.has("downlink"))) {
            mbr.notSent("Only a user plane limits a slice, and the slice has no UPF with a config-endpoint.");
        }
    }
}
