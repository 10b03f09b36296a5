package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * What a group in a slice gives to each of its devices.
 *
 * @param isEnabled whether the group is enabled in the slice, and the device in the group
 * @param domain the identifier of the group's IP domain
 * @param hasPoolRange whether that domain keeps addresses free for devices with a fixed one
 * @param total the limit of all sessions of a device together
 */
record Service(
        URI database,
        boolean is4g,
        boolean isEnabled,
        String domain,
        boolean hasPoolRange,
        Session session,
        Limit total) {
    static final String TOTAL = "subscriber-mbr";

    /** Those of the WebUI, for a traffic class without figures. */
    private static final int DEFAULT_QCI = 9;

    private static final int DEFAULT_ARP = 8;
    private static final int GUARANTEED_QCI_MAX = 4;

    /**
     * The services of a site, by the identifiers of their groups.
     *
     * @param refuse gets what a database cannot enforce
     */
    static Map<String, Service> byGroup(
            ConfigNode configuration, ConfigNode site, Core core, BiConsumer<URI, UntranslatableException> refuse) {
        Map<String, Service> services = new TreeMap<>();
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            String generation = generation(slice);
            URI database = core.databases().get(generation);
            if (database == null) {
                if (slice.has("device-group")) { // otherwise its subscribers would be deleted
                    var refusal = new UntranslatableException(
                            slice.path().child("connectivity-service"),
                            generation,
                            "the site has no core-" + generation + "/endpoint; it may be the same database");
                    core.addresses().forEach(address -> refuse.accept(address, refusal));
                }
                continue;
            }
            try {
                for (ConfigNode use : slice.list("device-group", "device-group")) {
                    ConfigNode group = site.entry("device-group", "device-group-id", use, "device-group");
                    var _ = group.subtree("device"); // its members are sent with their cards
                    if (use.isOn("enable")) {
                        Unsupported.refuseDenials(slice);
                    }
                    if (group.has("ip-domain")) { // only a disabled group may lack it
                        ConfigNode domain = site.entry("ip-domain", "ip-domain-id", group, "ip-domain");
                        Unsupported.markDomain(domain);
                        services.put(
                                use.key("device-group"),
                                new Service(
                                        database,
                                        generation.equals("4g"),
                                        use.isOn("enable"),
                                        group.key("ip-domain"),
                                        domain.has(Unsupported.POOL_RANGE),
                                        session(configuration, slice, group, domain),
                                        total(group)));
                    } else {
                        group.notNeeded("It is disabled in its slice, and has no IP domain.");
                    }
                }
            } catch (UntranslatableException e) {
                refuse.accept(database, e);
            }
        }
        return services;
    }

    static String generation(ConfigNode slice) {
        return slice.optionalText("connectivity-service").orElse("5g");
    }

    private static Session session(ConfigNode configuration, ConfigNode slice, ConfigNode group, ConfigNode domain)
            throws UntranslatableException {
        ConfigNode quality =
                configuration.entry("onf-traffic-class:traffic-class", "traffic-class-id", group, "traffic-class");
        for (String leaf : List.of("pdb", "pelr")) {
            quality.notSent(leaf, "Open5GS has no such field: the 5QI implies it.");
        }
        int qci = quality.number("qci", DEFAULT_QCI);
        if (qci <= GUARANTEED_QCI_MAX) {
            group.differs(
                    "traffic-class",
                    "no guaranteed bit rate",
                    "The default flow of a session has no guaranteed bit rate, which 5QI 1 to 4 need.");
        }
        Limit rate = Rates.of(group.container("mbr"), total(group));
        if (rate.equals(Limit.NONE) && generation(slice).equals("5g")) {
            group.differs("mbr", "a session in 4G only", "In 5G, Open5GS skips a session without a bit rate.");
        }
        return new Session(
                slice.hexadecimal("sst"),
                slice.hexadecimal("sd"),
                domain.text("dnn"),
                qci,
                quality.number("arp", DEFAULT_ARP),
                rate,
                SessionOptions.of(group.container(SessionOptions.CONTAINER)),
                "",
                List.of());
    }

    private static Limit total(ConfigNode group) throws UntranslatableException {
        return Rates.of(group.container(SessionOptions.CONTAINER).container(TOTAL));
    }

    Service disabled() {
        return new Service(database, is4g, false, domain, hasPoolRange, session, total);
    }

    /** With the fixed address that a device has in this domain. */
    Service of(ConfigNode device) {
        for (ConfigNode fixed : device.entries(DeviceAccounting.FIXED, "ip-domain")) {
            if (fixed.key("ip-domain").equals(domain)) {
                List<String> networks = fixed.entries("network", "prefix").stream()
                        .map(network -> network.key("prefix"))
                        .toList();
                return new Service(
                        database,
                        is4g,
                        isEnabled,
                        domain,
                        hasPoolRange,
                        session.at(fixed.optionalText("address").orElse(""), networks),
                        total);
            }
        }
        return this;
    }
}
