package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.aether.v2_1.ImsiFormat;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the cores say of their subscribers, as state of the sites of an enterprise. */
final class SiteStates {
    private static final String SITES = "onf-site:site";

    private final TargetId target;
    private final Map<URI, JsonNode> reports;

    /** Who has a device somewhere in the enterprise, or a card that is not active. */
    private final Set<String> owned = new HashSet<>();

    private final List<ImsiFormat> formats = new ArrayList<>();

    /** The IMSIs of all cards. */
    private final Set<String> carded = new HashSet<>();
    /** The IMSIs that only cards without service have. */
    private final Set<String> barred;

    private SiteStates(TargetId target, Map<URI, JsonNode> reports, Set<String> barred) {
        this.target = target;
        this.reports = reports;
        this.barred = barred;
    }

    /** @param reports what each core knows, as {@link Subscribers} has it */
    static ObjectNode of(TargetId target, ConfigNode configuration, Map<URI, JsonNode> reports) {
        var states = new SiteStates(target, reports, SimCards.barred(configuration));
        List<ConfigNode> sites = configuration.list(SITES, "site-id");
        for (ConfigNode site : sites) {
            states.owned.addAll(Origins.imsis(site).values());
            site.list("sim-card", "sim-id")
                    .forEach(card -> card.optionalText("imsi").ifPresent(states.carded::add));
            site.list("sim-card", "sim-id").stream()
                    .filter(card -> !SimCards.status(card).equals("active"))
                    .forEach(card -> card.optionalText("imsi").ifPresent(states.owned::add));
            ImsiFormat.of(site.container("imsi-definition")::optionalText).ifPresent(states.formats::add);
        }
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = state.putArray(SITES);
        sites.forEach(site -> entries.add(states.site(site)));
        return state;
    }

    private ObjectNode site(ConfigNode site) {
        Map<String, JsonNode> remembered = subscribers(site);
        Map<String, JsonNode> subscribers = new TreeMap<>(remembered);
        subscribers.values().removeIf(subscriber -> subscriber.has(Subscribers.ABSENT));
        ObjectNode state = JsonNodeFactory.instance.objectNode().put("site-id", site.key("site-id"));
        addDevices(site, remembered, state.putArray("device"));
        boolean isComplete = isComplete(site);
        addSessions(site, remembered, isComplete, state.putArray("sim-card"));
        if (isComplete) {
            countSessions(site, subscribers, state.putObject("trimtab-subscribers:sessions"));
        }
        countConnected(site, subscribers, state);
        ArrayNode unknown = state.putArray("trimtab-subscribers:unknown-subscriber");
        Optional<ImsiFormat> format = ImsiFormat.of(site.container("imsi-definition")::optionalText);
        boolean isAlone = subscribers.entrySet().stream()
                .allMatch(one -> owned.contains(one.getKey())
                        || !one.getValue().path(Subscribers.SERVED).asBoolean());
        subscribers.forEach((imsi, subscriber) -> {
            boolean fits = format.filter(one -> one.fits(imsi)).isPresent();
            if (Subscribers.isImsi(imsi)
                    && !owned.contains(imsi)
                    && !subscriber.has(Subscribers.CONFIGURED)
                    && Enterprises.mayBeListed(subscriber, target)
                    && (fits || (isAlone && isForeign(imsi)))) {
                copy(subscriber, unknown.addObject().put("imsi", imsi), "first-seen", "connected");
            }
        });
        return state;
    }

    private void addDevices(ConfigNode site, Map<String, JsonNode> subscribers, ArrayNode devices) {
        Map<String, Set<String>> subnets = subnets(site);
        Map<String, String> imsis = Origins.imsis(site);
        var checks = new DeviceChecks(site, reports);
        for (ConfigNode device : site.list("device", "device-id")) {
            String id = device.key("device-id");
            JsonNode subscriber = subscribers.getOrDefault(imsis.getOrDefault(id, ""), MissingNode.getInstance());
            ObjectNode entry = devices.addObject().put("device-id", id);
            entry.set("trimtab-sim-cards:readiness", checks.of(device, subscriber));
            if (!subscriber.isMissingNode() && !subscriber.has(Subscribers.ABSENT)) {
                ObjectNode seen = entry.putObject("state");
                copy(subscriber, seen, "ip-address", "connected", "last-connected");
                if (subscriber.has(Subscribers.REASON)) {
                    seen.set("trimtab-subscribers:reason", subscriber.path(Subscribers.REASON));
                }
                if (subscriber.has(Subscribers.OUTDATED)) {
                    seen.put("trimtab-subscribers:outdated-session", true);
                }
                if (isOutside(subscriber, subnets.getOrDefault(id, Set.of()))) {
                    seen.put("trimtab-subscribers:outside-domain", true);
                }
            } else if (!device.has("sim-card")) {
                entry.putObject("state").put("connected", "No");
            }
        }
    }

    /** Adds the sessions of the cards that have lost their service. A session has ended only if the core says so, or if its AMF was told. */
    private void addSessions(ConfigNode site, Map<String, JsonNode> subscribers, boolean isComplete, ArrayNode cards) {
        boolean endsSessions = endsSessions(site);
        for (ConfigNode card : site.list("sim-card", "sim-id")) {
            String imsi = card.optionalText("imsi").orElse("");
            JsonNode subscriber = subscribers.getOrDefault(imsi, MissingNode.getInstance());
            boolean isServed = subscriber.path(Subscribers.SERVED).asBoolean();
            String session = null;
            if (isRegistered(subscriber) && (barred.contains(imsi) || (isComplete && !isServed))) {
                session = "lasts";
            } else if (SimCards.isWithdrawn(card)
                    && (!barred.contains(imsi) || endsSessions || (isComplete && !isServed))) {
                session = "ended";
            }
            if (session != null) {
                cards.addObject().put("sim-id", card.key("sim-id")).put("trimtab-sim-cards:session", session);
            }
        }
    }

    private void countSessions(ConfigNode site, Map<String, JsonNode> subscribers, ObjectNode sessions) {
        Optional<ImsiFormat> format = ImsiFormat.of(site.container("imsi-definition")::optionalText);
        sessions.put(
                "outdated",
                Origins.imsis(site).values().stream()
                        .filter(imsi -> subscribers
                                .getOrDefault(imsi, MissingNode.getInstance())
                                .has(Subscribers.OUTDATED))
                        .count());
        sessions.put(
                "without-card",
                subscribers.entrySet().stream()
                        .filter(one -> isRegistered(one.getValue())
                                && !one.getValue().path(Subscribers.SERVED).asBoolean()
                                && !one.getValue().path(Subscribers.CONFIGURED).asBoolean())
                        .filter(one -> Enterprises.wasOf(one.getValue(), target)
                                || Enterprises.mayBeListed(one.getValue(), target))
                        .filter(one -> !carded.contains(one.getKey())
                                && format.filter(own -> own.fits(one.getKey())).isPresent())
                        .count());
    }

    private static boolean isRegistered(JsonNode subscriber) {
        return !subscriber.path("connected").asText("No").equals("No");
    }

    /** Whether the site's cores tell of every session. */
    private boolean isComplete(ConfigNode site) {
        List<JsonNode> told =
                cores(site).stream().map(reports::get).filter(Objects::nonNull).toList();
        return !told.isEmpty() && told.stream().allMatch(Subscribers::isComplete);
    }

    /** Whether {@link Registrations} covers all of the site's devices. */
    private boolean endsSessions(ConfigNode site) {
        ConfigNode service = site.container("connectivity-service").container("core-5g");
        return service.has(Registrations.ENDPOINT)
                && !site.list("slice", "slice-id").isEmpty()
                && cores(site).stream()
                        .filter(reports::containsKey)
                        .distinct()
                        .toList()
                        .equals(address(site, service, "endpoint").stream().toList());
    }

    /** The subnets that each device is to get its address from. */
    private static Map<String, Set<String>> subnets(ConfigNode site) {
        Map<String, String> ofDomains = new HashMap<>();
        site.list("ip-domain", "ip-domain-id")
                .forEach(domain -> domain.optionalText("subnet")
                        .ifPresent(subnet -> ofDomains.put(domain.key("ip-domain-id"), subnet)));
        Set<String> used = site.list("slice", "slice-id").stream()
                .flatMap(slice -> enabled(slice, "device-group", "device-group").stream())
                .collect(Collectors.toSet());
        Map<String, Set<String>> subnets = new HashMap<>();
        for (ConfigNode group : site.list("device-group", "device-group-id")) {
            String subnet = ofDomains.get(group.optionalText("ip-domain").orElse(""));
            if (subnet != null && used.contains(group.key("device-group-id"))) {
                enabled(group, "device", "device-id")
                        .forEach(device -> subnets.computeIfAbsent(device, _ -> new HashSet<>())
                                .add(subnet));
            }
        }
        return subnets;
    }

    private static boolean isOutside(JsonNode subscriber, Set<String> subnets) {
        String address = subscriber.path("ip-address").asText();
        return !subnets.isEmpty()
                && !subscriber.path(Subscribers.SESSION).asText().isEmpty()
                && subnets.stream().noneMatch(subnet -> OwnPools.contains(subnet, address));
    }

    /** A slice of whose devices the cores tell nothing gets no number. */
    private static void countConnected(ConfigNode site, Map<String, JsonNode> subscribers, ObjectNode state) {
        Map<String, String> imsis = Origins.imsis(site);
        Map<String, List<String>> members = new HashMap<>();
        site.list("device-group", "device-group-id")
                .forEach(group -> members.put(group.key("device-group-id"), enabled(group, "device", "device-id")));
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            List<String> known = enabled(slice, "device-group", "device-group").stream()
                    .flatMap(group -> members.getOrDefault(group, List.of()).stream())
                    .distinct()
                    .map(device -> subscribers.getOrDefault(imsis.getOrDefault(device, ""), MissingNode.getInstance()))
                    .filter(subscriber -> subscriber.has("connected"))
                    .map(subscriber -> subscriber.path("connected").asText())
                    .toList();
            if (!known.isEmpty()) {
                state.withArrayProperty("slice")
                        .addObject()
                        .put("slice-id", slice.key("slice-id"))
                        .putObject("trimtab-aether:measured")
                        .put("connected-devices", known.size() - Collections.frequency(known, "No"));
            }
        }
    }

    private static List<String> enabled(ConfigNode parent, String list, String key) {
        return parent.list(list, key).stream()
                .filter(entry -> entry.isOn("enable"))
                .map(entry -> entry.key(key))
                .toList();
    }

    /** Whether an IMSI fits no site. It may be of another enterprise, unless the core serves this one only. */
    private boolean isForeign(String imsi) {
        return formats.stream().noneMatch(format -> format.fits(imsi));
    }

    private static void copy(JsonNode from, ObjectNode to, String... leaves) {
        for (String leaf : leaves) {
            if (from.has(leaf)) {
                to.set(leaf, from.path(leaf));
            }
        }
    }

    /** Everybody whom the site's cores know, by IMSI. */
    private Map<String, JsonNode> subscribers(ConfigNode site) {
        Map<String, JsonNode> subscribers = new TreeMap<>();
        cores(site).stream()
                .map(reports::get)
                .filter(Objects::nonNull)
                .flatMap(JsonNode::propertyStream)
                .forEach(subscriber -> subscribers.merge(
                        subscriber.getKey(),
                        subscriber.getValue(),
                        (one, other) -> other.has(Subscribers.ABSENT) || isRegistered(one) ? one : other));
        return subscribers;
    }

    static List<URI> cores(ConfigNode site) {
        List<URI> cores = new ArrayList<>();
        for (String generation : List.of("core-4g", "core-5g")) {
            address(site, site.container("connectivity-service").container(generation), "endpoint")
                    .ifPresent(cores::add);
        }
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            address(site, slice.container(SdCoreTranslation.ISOLATED), "core-endpoint")
                    .ifPresent(cores::add);
        }
        return cores;
    }

    private static Optional<URI> address(ConfigNode site, ConfigNode core, String leaf) {
        try {
            return SdCoreTranslation.endpoint(site, core, leaf);
        } catch (UntranslatableException e) {
            return Optional.empty(); // the slices of the site say so
        }
    }
}
