package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.plugin.aether.v2_1.Ipv4Range;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** The devices that the import has put into an enabled group. */
    private final Set<String> enabled = new HashSet<>();

    private record Settings(URI database, Session session, Limit total, String domain) {
        static Settings of(Service service) {
            return new Settings(service.database(), service.session(), service.total(), service.domain());
        }
    }

    GroupImport(ObjectNode configuration, ObjectNode site, Core core, Map<String, Service> services) {
        this.core = core;
        this.services = services;
        this.classes = new EntryList(configuration, "onf-traffic-class:traffic-class", "traffic-class-id");
        this.slices = new EntryList(site, "slice", "slice-id");
        this.domains = new EntryList(site, "ip-domain", "ip-domain-id");
        this.groups = new EntryList(site, "device-group", "device-group-id");
        services.forEach((group, service) -> {
            if (service.isEnabled()) {
                groupsBySettings.putIfAbsent(Settings.of(service), group);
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
        return !own.isEmpty() && !enabled.contains(device) && own.stream().noneMatch(group -> serves(group, device));
    }

    private boolean serves(String group, String device) {
        return service(group).isEnabled()
                && members(group).get(device).path("enable").asBoolean(true);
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

    private List<String> groupsOf(URI database, String device) {
        return memberships.getOrDefault(device, List.of()).stream()
                .filter(group -> service(group).database().equals(database))
                .toList();
    }

    /** Takes a device out of its groups at a database, and answers their IP domains. */
    Set<String> leave(URI database, String device) {
        return leave(device, groupsOf(database, device));
    }

    private Set<String> leave(String device, List<String> left) {
        left.forEach(group -> members(group).remove(device));
        memberships.computeIfPresent(
                device,
                (_, own) -> own.stream().filter(group -> !left.contains(group)).toList());
        return left.stream().map(group -> service(group).domain()).collect(Collectors.toSet());
    }

    /**
     * The IP domains of a device after an import.
     *
     * @param left those of the groups that it has left
     */
    record Domains(Set<String> left, Map<Session, String> bySession) {}

    /** Puts a device into groups that give it its document. It stays in those that fit, and in those that are switched off. */
    Domains join(URI database, String device, Subscriber held) {
        List<String> own = groupsOf(database, device);
        Set<String> earlier = own.stream().map(group -> service(group).domain()).collect(Collectors.toSet());
        List<String> paused = own.stream()
                .filter(group -> !serves(group, device)
                        && !disables(device)
                        && service(group).session().in(held.sessions()).isEmpty())
                .toList();
        Map<Session, Settings> exact = new LinkedHashMap<>();
        Map<Settings, String> usable = new LinkedHashMap<>();
        own.stream()
                .filter(group -> serves(group, device) || disables(device))
                .forEach(group -> usable.put(Settings.of(service(group)), group));
        for (Session session : Subscriber.inOrder(held.sessions())) {
            exact.put(
                    session,
                    new Settings(
                            database,
                            session.withoutAddresses(),
                            total(held, session),
                            domain(database, session, earlier)));
        }
        if (!paused.isEmpty()) {
            Map<Session, Settings> placed = new LinkedHashMap<>(exact);
            placed.replaceAll((_, settings) -> inEarlierPlace(settings, usable.keySet()));
            if (give(held, placed, paused)) {
                exact.putAll(placed);
            }
        }
        Map<Session, Settings> near = new LinkedHashMap<>(exact);
        near.replaceAll((session, settings) -> nearest(held, session, settings, usable.keySet()));
        Map<Session, Settings> chosen = give(held, near, paused) ? near : exact;
        if (disables(device) && !usable.keySet().containsAll(chosen.values())) {
            usable.clear(); // beside an enabled group, a disabled one gives no session
        }
        List<String> next = new ArrayList<>(give(held, chosen, paused) ? paused : List.of());
        Map<Session, String> bySession = new LinkedHashMap<>();
        chosen.forEach((session, settings) -> {
            next.add(Objects.requireNonNullElseGet(
                    usable.get(settings), () -> groupsBySettings.computeIfAbsent(settings, this::addGroup)));
            bySession.put(session, settings.domain);
        });
        List<String> kept = next.stream()
                .filter(group -> paused.contains(group) || usable.containsValue(group))
                .toList();
        Set<String> left = leave(
                device, own.stream().filter(group -> !kept.contains(group)).toList());
        for (String group : next) {
            if (!kept.contains(group)) {
                members(group).add(device);
                enabled.add(device);
            }
        }
        return new Domains(left, bySession);
    }

    /** With the order and the total rate of the device's earlier group. The document cannot tell them while a session is switched off. */
    private static Settings inEarlierPlace(Settings exact, Set<Settings> own) {
        Session session = exact.session;
        return own.stream()
                .filter(one -> Session.ORDER.compare(one.session, session) == 0)
                .findFirst()
                .map(one -> new Settings(
                        exact.database,
                        session.with(session.options().withOrderOf(one.session.options())),
                        session.rate().isComplete() ? one.total : exact.total,
                        exact.domain))
                .orElse(exact);
    }

    /** The total rate is in the group of the first session, and in that of a session which has no other limit. */
    static Limit total(Subscriber held, Session session) {
        return session.options().order() == 1 || !session.rate().isComplete() ? held.total() : Limit.NONE;
    }

    /** Those of a group of the device that still fits, or else of one that would give a new card the same. */
    private Settings nearest(Subscriber held, Session session, Settings exact, Set<Settings> own) {
        Subscriber alone = held.with(List.of(session.withoutAddresses()), held.total());
        Stream<Settings> alike = services.values().stream()
                .filter(Service::isEnabled)
                .map(Settings::of)
                .filter(one -> !groupsBySettings.containsKey(exact)
                        && one.database.equals(exact.database)
                        && one.session.options().withDefaults().equals(session.options())
                        && (one.total.equals(exact.total) || held.total().equals(held.highestRate())));
        return Stream.concat(own.stream(), alike)
                .filter(one -> one.domain.equals(exact.domain)
                        && Stream.of(one.total, one.total.choose(one.total, held.total()))
                                .anyMatch(total ->
                                        alone.with(List.of(one.session), total).isServedBy(alone)))
                .findFirst()
                .orElse(exact);
    }

    /** Whether these groups together give a document its order and its total rate too. */
    private boolean give(Subscriber held, Map<Session, Settings> chosen, List<String> paused) {
        List<Session> sessions = new ArrayList<>();
        chosen.forEach((session, settings) -> sessions.add(settings.session.at(session.address(), session.networks())));
        return held.with(
                        sessions,
                        Limit.highest(Stream.concat(
                                chosen.values().stream().map(Settings::total),
                                paused.stream().map(group -> service(group).total()))))
                .isServedBy(held);
    }

    /** One with the DNN and the fixed address; of several, the device's earlier one, or else one that has a group with this session. */
    private String domain(URI database, Session session, Set<String> earlier) {
        Session plain = session.withoutAddresses().with(SessionOptions.NONE);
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
                        .filter(domain -> fitting.size() == 1
                                || groupsBySettings.keySet().stream()
                                        .anyMatch(one -> one.domain.equals(domain)
                                                && one.database.equals(database)
                                                && one.session
                                                        .with(SessionOptions.NONE)
                                                        .equals(plain)))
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
                .put("uplink", Long.toString(session.rate().uplink()))
                .put("downlink", Long.toString(session.rate().downlink()));
        ObjectNode options = session.options().json().deepCopy();
        settings.total.putInto(options, Service.TOTAL);
        group.set(SessionOptions.CONTAINER, options);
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
