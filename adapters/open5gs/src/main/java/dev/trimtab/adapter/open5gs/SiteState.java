package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.plugin.aether.v2_1.ImsiFormat;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of one site: what its metrics servers report, and what its YAML files need. */
final class SiteState {
    private static final String MEASURED = "trimtab-aether:measured";

    private final ConfigNode site;
    private final JsonNode report;
    private final ObjectNode state;

    /** The answers of the AMF and the MME, as far as the site names them; missing until they were polled. */
    private final List<JsonNode> registrars = new ArrayList<>();

    private JsonNode smf = MissingNode.getInstance();

    private SiteState(ConfigNode site, Core core, JsonNode report, ObjectNode state) {
        this.site = site;
        this.report = report;
        this.state = state;
        core.metrics().forEach((function, server) -> {
            JsonNode answer = report.path(MetricsServers.name(function, server));
            if (function.equals("smf")) {
                smf = answer;
            } else {
                registrars.add(answer);
            }
        });
    }

    /**
     * Makes the state of all sites.
     *
     * @param reports by database, as {@link MetricsServers#poll} makes them
     * @param isOfOthers tells by a report whether another target holds an IMSI. Its session is not shown
     */
    static ObjectNode of(
            ConfigNode configuration, Map<URI, JsonNode> reports, BiPredicate<JsonNode, String> isOfOthers) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        for (ConfigNode site : configuration.list(Core.SITES, "site-id")) {
            Core.find(site).ifPresent(core -> {
                ObjectNode state =
                        root.withArrayProperty(Core.SITES).addObject().put("site-id", site.key("site-id"));
                state.putObject("connectivity-service").putObject(Core.SETTINGS).set("yaml", YamlFiles.of(site, core));
                if (!core.metrics().isEmpty()) {
                    new SiteState(
                                    site,
                                    core,
                                    reports.getOrDefault(core.addresses().getFirst(), MissingNode.getInstance()),
                                    state)
                            .add(configuration, isOfOthers);
                }
            });
        }
        return root;
    }

    /** Whether the absence of a device or a cell means something. */
    private boolean isComplete() {
        return !registrars.isEmpty() && registrars.stream().allMatch(answer -> answer.has("devices"));
    }

    private void add(ConfigNode configuration, BiPredicate<JsonNode, String> isOfOthers) {
        Map<String, String> imsis = new HashMap<>();
        Supplier<Set<String>> inUse = Suppliers.memoize(this::cardsInUse);
        for (ConfigNode card : site.entries("sim-card", "sim-id")) {
            String imsi = card.optionalText("imsi").orElse("");
            if (isOfOthers.test(report, imsi)) {
                continue;
            }
            imsis.put(card.key("sim-id"), imsi);
            // A report may be older than the change that gives a card its service back.
            boolean isUnserved = report.path(RunningSessions.UNSERVED).has(imsi)
                    && !(card.container(CardTranslation.KEYS).has("k")
                            && inUse.get().contains(card.key("sim-id")));
            if ((isUnserved || !CardTranslation.isActive(card))
                    && (isComplete() || connection(imsi).isPresent())) {
                state.withArrayProperty("sim-card")
                        .addObject()
                        .put("sim-id", card.key("sim-id"))
                        .put("trimtab-sim-cards:session", connection(imsi).isPresent() ? "lasts" : "ended");
            }
        }
        Set<String> attached = new HashSet<>();
        for (ConfigNode device : site.entries("device", "device-id")) {
            String imsi = imsis.getOrDefault(device.optionalText("sim-card").orElse(""), "none");
            connection(imsi).ifPresent(_ -> attached.add(device.key("device-id")));
            addDevice(device, imsi);
        }
        if (isComplete()) {
            addSlices(attached);
            addCells();
            if (report.has(RunningSessions.UNSERVED) && !smf.has("error")) {
                state.putObject("trimtab-subscribers:sessions")
                        .put(
                                "outdated",
                                imsis.values().stream().filter(this::isOutdated).count())
                        .put("without-card", withoutCard(configuration));
            }
        }
    }

    /** The cards of the devices that are enabled in a group that is enabled in a slice. */
    private Set<String> cardsInUse() {
        Set<String> groups = enabled(site.entries("slice", "slice-id").stream(), "device-group", "device-group");
        Set<String> devices = enabled(
                site.entries("device-group", "device-group-id").stream()
                        .filter(group -> groups.contains(group.key("device-group-id"))),
                "device",
                "device-id");
        return site.entries("device", "device-id").stream()
                .filter(device -> devices.contains(device.key("device-id")))
                .flatMap(device -> device.optionalText("sim-card").stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> enabled(Stream<ConfigNode> owners, String list, String key) {
        return owners.flatMap(owner -> owner.entries(list, key).stream())
                .filter(entry -> entry.isOn("enable"))
                .map(entry -> entry.key(key))
                .collect(Collectors.toSet());
    }

    private boolean isOutdated(String imsi) {
        return report.path(RunningSessions.OUTDATED).has(imsi);
    }

    /** Counts the attached devices that fit the site's IMSIs, and have neither a document nor a card. */
    private long withoutCard(ConfigNode configuration) {
        Optional<ImsiFormat> format = ImsiFormat.of(site.container("imsi-definition")::optionalText);
        Set<String> deleted = report.path(RunningSessions.UNSERVED)
                .propertyStream()
                .filter(hasDocument -> !hasDocument.getValue().asBoolean())
                .map(Map.Entry::getKey)
                .filter(imsi -> connection(imsi).isPresent()
                        && format.filter(own -> own.fits(imsi)).isPresent())
                .collect(Collectors.toCollection(HashSet::new));
        if (!deleted.isEmpty()) {
            configuration.entries(Core.SITES, "site-id").stream()
                    .flatMap(one -> one.entries("sim-card", "sim-id").stream())
                    .forEach(card -> card.optionalText("imsi").ifPresent(deleted::remove));
        }
        return deleted.size();
    }

    private Optional<String> connection(String imsi) {
        return registrars.stream()
                .map(answer -> answer.path("devices").path(imsi))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .max(Comparator.naturalOrder());
    }

    private void addDevice(ConfigNode device, String imsi) {
        ObjectNode seen = state.objectNode();
        connection(imsi)
                .or(() -> isComplete() ? Optional.of("No") : Optional.empty())
                .ifPresent(connected -> seen.put("connected", connected));
        if (smf.path("devices").has(imsi)) {
            seen.set("ip-address", smf.path("devices").get(imsi));
        }
        if (isOutdated(imsi)) {
            seen.put("trimtab-subscribers:outdated-session", true);
        }
        Stream.concat(registrars.stream(), Stream.of(smf))
                .filter(answer -> answer.has("error"))
                .findFirst()
                .ifPresent(answer -> seen.set("trimtab-subscribers:reason", answer.get("error")));
        if (!seen.isEmpty()) {
            state.withArrayProperty("device")
                    .addObject()
                    .put("device-id", device.key("device-id"))
                    .set("state", seen);
        }
    }

    private void addSlices(Set<String> attached) {
        Map<String, ConfigNode> groups = site.entries("device-group", "device-group-id").stream()
                .collect(Collectors.toMap(group -> group.key("device-group-id"), group -> group));
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            long count = slice.entries("device-group", "device-group").stream()
                    .flatMap(
                            use -> Objects.requireNonNull(groups.get(use.key("device-group")))
                                    .entries("device", "device-id")
                                    .stream())
                    .map(member -> member.key("device-id"))
                    .filter(attached::contains)
                    .distinct()
                    .count();
            state.withArrayProperty("slice")
                    .addObject()
                    .put("slice-id", slice.key("slice-id"))
                    .putObject(MEASURED)
                    .put("connected-devices", count);
        }
    }

    /** The core knows a base station by the address that it connects from. A cell with a host name stays unknown. */
    private void addCells() {
        for (ConfigNode cell : site.list("small-cell", "small-cell-id")) {
            String address = cell.optionalText("address").orElse("");
            if (address.matches("[0-9.]+|.*:.*")) {
                List<JsonNode> links = registrars.stream()
                        .map(answer -> answer.path("cells").path(address))
                        .filter(JsonNode::isNumber)
                        .toList();
                state.withArrayProperty("small-cell")
                        .addObject()
                        .put("small-cell-id", cell.key("small-cell-id"))
                        .putObject(MEASURED)
                        .put("up", !links.isEmpty())
                        .put(
                                "connected-devices",
                                links.stream().mapToInt(JsonNode::asInt).sum());
            }
        }
    }
}
