package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.plugin.aether.v2_1.Ipv4Range;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts imported devices of one site into groups of equal settings. It uses the groups, slices, domains and classes that fit, and adds others. */
final class GroupImport {
    /** The database has no subnet and no MTU. These are from the sample configuration of Open5GS. */
    private static final String USUAL_SUBNET = "10.45.0.0/16";

    private static final int USUAL_MTU = 1400;

    private final Core core;
    private final EntryList classes;
    private final EntryList slices;
    private final EntryList domains;
    private final EntryList groups;

    /** By the identifiers of the groups. */
    private final Map<String, Service> services;

    private final Map<Settings, String> groupsBySettings = new HashMap<>();
    private final Map<String, EntryList> members = new HashMap<>();

    /** The groups that each device was in before the import. */
    private final Map<String, List<String>> memberships = new HashMap<>();

    private record Settings(URI database, Session session, String domain) {}

    GroupImport(ObjectNode configuration, ObjectNode site, Core core, Map<String, Service> services) {
        this.core = core;
        this.services = services;
        this.classes = new EntryList(configuration, "onf-traffic-class:traffic-class", "traffic-class-id");
        this.slices = new EntryList(site, "slice", "slice-id");
        this.domains = new EntryList(site, "ip-domain", "ip-domain-id");
        this.groups = new EntryList(site, "device-group", "device-group-id");
        services.forEach((group, service) -> {
            if (service.isEnabled()) {
                groupsBySettings.putIfAbsent(
                        new Settings(service.database(), service.session(), service.domain()), group);
            }
            members(group)
                    .all()
                    .forEach(member -> memberships
                            .computeIfAbsent(member.path("device-id").asText(), _ -> new ArrayList<>())
                            .add(group));
        });
    }

    private EntryList members(String group) {
        return members.computeIfAbsent(group, _ -> new EntryList(groups.get(group), "device", "device-id"));
    }

    private Service service(String group) {
        return Objects.requireNonNull(services.get(group));
    }

    /** Whether a device is in groups, and has service from none of them. */
    boolean disables(String device) {
        List<String> own = memberships.getOrDefault(device, List.of());
        return !own.isEmpty()
                && own.stream()
                        .noneMatch(group -> service(group).isEnabled()
                                && members(group).get(device).path("enable").asBoolean(true));
    }

    boolean isInPool(String address) {
        return domains.all().stream()
                .map(domain -> domain.path(Unsupported.POOL_RANGE))
                .anyMatch(range -> range.has("first")
                        && Ipv4Range.of(
                                        range.path("first").asText(),
                                        range.path("last").asText())
                                .overlaps(Ipv4Range.of(address)));
    }

    /** Takes a device out of its groups at a database, and answers their IP domains. */
    Set<String> leave(URI database, String device) {
        List<String> left = memberships.getOrDefault(device, List.of()).stream()
                .filter(group -> service(group).database().equals(database))
                .toList();
        left.forEach(group -> members(group).remove(device));
        memberships.computeIfPresent(
                device,
                (_, own) -> own.stream().filter(group -> !left.contains(group)).toList());
        return left.stream().map(group -> service(group).domain()).collect(Collectors.toSet());
    }

    /**
     * Puts a device into the group that gives it this session, and answers the group's IP domain.
     *
     * @param earlier the IP domains that the device had
     */
    String join(URI database, String device, Session session, Set<String> earlier) {
        var settings = new Settings(database, session.withoutAddresses(), domain(database, session, earlier));
        members(groupsBySettings.computeIfAbsent(settings, this::addGroup)).add(device);
        return settings.domain;
    }

    /** One with the DNN and the fixed address; of several, the device's earlier one, or else one that has a group with these settings. */
    private String domain(URI database, Session session, Set<String> earlier) {
        List<String> fitting = domains.all().stream()
                .filter(domain -> domain.path("dnn").asText().equals(session.dnn())
                        && (session.address().isEmpty()
                                || contains(domain.path("subnet").asText(), session.address())))
                .map(domain -> domain.path("ip-domain-id").asText())
                .sorted()
                .toList();
        return fitting.stream()
                .filter(earlier::contains)
                .findFirst()
                .or(() -> fitting.stream()
                        .filter(domain -> groupsBySettings.containsKey(
                                new Settings(database, session.withoutAddresses(), domain)))
                        .findFirst())
                .orElseGet(() -> fitting.isEmpty() ? addDomain(session) : fitting.getFirst());
    }

    private static boolean contains(String subnet, String address) {
        return Ipv4Range.of(subnet).overlaps(Ipv4Range.of(address));
    }

    private String addDomain(Session session) {
        String subnet =
                session.address().isEmpty() ? USUAL_SUBNET : session.address().replaceFirst("\\d+\\.\\d+$", "0.0/16");
        return domains.add(session.dnn())
                .put("dnn", session.dnn())
                .put("subnet", subnet)
                .put("mtu", USUAL_MTU)
                .put("description", "Imported. The subnet and the MTU are guesses: compare them with smf.yaml.")
                .path("ip-domain-id")
                .asText();
    }

    private String addGroup(Settings settings) {
        Session session = settings.session;
        ObjectNode group = groups.add(session.dnn() + "-devices")
                .put("ip-domain", settings.domain)
                .put("traffic-class", trafficClass(session));
        group.putObject("mbr")
                .put("uplink", Long.toString(session.uplink()))
                .put("downlink", Long.toString(session.downlink()));
        String id = group.path("device-group-id").asText();
        slice(settings.database, session)
                .withArrayProperty("device-group")
                .addObject()
                .put("device-group", id);
        return id;
    }

    private String trafficClass(Session session) {
        return classes.reread().all().stream()
                .filter(one -> one.path("qci").asInt() == session.qci()
                        && one.path("arp").asInt() == session.arp())
                .findFirst()
                .orElseGet(() -> classes.add("qci-%d-arp-%d".formatted(session.qci(), session.arp()))
                        .put("qci", session.qci())
                        .put("arp", session.arp()))
                .path("traffic-class-id")
                .asText();
    }

    private ObjectNode slice(URI database, Session session) {
        for (ObjectNode slice : slices.all()) {
            if (Integer.parseInt(slice.path("sst").asText(), 16) == session.sst()
                    && Integer.parseInt(slice.path("sd").asText(), 16) == session.sd()
                    && database.equals(core.databases()
                            .get(slice.path("connectivity-service").asText("5g")))
                    && slice.path("default-behavior").asText().equals("ALLOW-ALL")
                    && !slice.path("filter").findValuesAsText("allow").contains("false")) {
                return slice;
            }
        }
        String sst = Integer.toHexString(session.sst());
        String sd = "%06x".formatted(session.sd());
        ObjectNode slice = slices.add("slice-" + sst + (session.sd() == Session.NO_SD ? "" : "-" + sd))
                .put("sst", sst)
                .put("sd", sd)
                .put("default-behavior", "ALLOW-ALL");
        return database.equals(core.databases().get("5g")) ? slice : slice.put("connectivity-service", "4g");
    }
}
