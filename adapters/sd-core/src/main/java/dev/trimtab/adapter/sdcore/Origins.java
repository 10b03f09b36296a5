package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes of a configuration that objects were made from, for remarks. */
final class Origins {
    private Origins() {}

    /** The site that a node is or was in; empty if the site is gone. */
    static Optional<ConfigNode> site(ConfigNode configuration, Path node) {
        return configuration.list("onf-site:site", "site-id").stream()
                .filter(site -> site.path().contains(node))
                .findFirst();
    }

    /** The filters of a slice that a rule comes from. */
    static List<Path> filters(ConfigNode configuration, WantedObject slice, JsonNode rule) {
        Set<String> applications = configuration.list("onf-application:application", "application-id").stream()
                .filter(application -> endpointsOf(application, rule).findAny().isPresent())
                .map(application -> application.key("application-id"))
                .collect(Collectors.toSet());
        return entries(configuration, slice, "slice", "slice-id")
                .flatMap(node -> node.list("filter", "application").stream())
                .filter(filter -> applications.contains(filter.key("application")))
                .map(ConfigNode::path)
                .toList();
    }

    /** The endpoints of applications that a rule comes from. */
    static List<Path> endpoints(ConfigNode configuration, JsonNode rule) {
        return configuration.list("onf-application:application", "application-id").stream()
                .flatMap(application -> endpointsOf(application, rule))
                .map(ConfigNode::path)
                .toList();
    }

    private static Stream<ConfigNode> endpointsOf(ConfigNode application, JsonNode rule) {
        String name = rule.path(Rules.NAME).asText().replaceFirst("_[0-9]+$", "");
        return application.list("endpoint", "endpoint-id").stream()
                .filter(endpoint -> FilteringRules.name(application, endpoint).equals(name)
                        && endpoint.number("port-start", 0)
                                == rule.path(Rules.START).asInt());
    }

    /** The entries of a group for the devices that have one of these IMSIs. */
    static List<Path> memberships(ConfigNode configuration, WantedObject group, Set<String> imsis) {
        Map<String, String> ofDevices =
                site(configuration, group.origin()).map(Origins::imsis).orElse(Map.of());
        return entries(configuration, group, "device-group", "device-group-id")
                .flatMap(node -> node.list("device", "device-id").stream())
                .filter(member ->
                        member.isOn("enable") && imsis.contains(ofDevices.getOrDefault(member.key("device-id"), "")))
                .map(ConfigNode::path)
                .toList();
    }

    /** The SIM cards with these IMSIs at the site of an object. */
    static Stream<Path> cards(ConfigNode configuration, WantedObject object, Set<String> imsis) {
        return site(configuration, object.origin()).stream()
                .flatMap(site -> site.list("sim-card", "sim-id").stream())
                .filter(card -> imsis.contains(card.optionalText("imsi").orElse("")))
                .map(ConfigNode::path);
    }

    /** The IMSI of each device of a site that has a SIM card with one. */
    static Map<String, String> imsis(ConfigNode site) {
        Map<String, String> cards = new HashMap<>();
        site.list("sim-card", "sim-id")
                .forEach(card -> card.optionalText("imsi").ifPresent(imsi -> cards.put(card.key("sim-id"), imsi)));
        Map<String, String> imsis = new TreeMap<>();
        for (ConfigNode device : site.list("device", "device-id")) {
            device.optionalText("sim-card").map(cards::get).ifPresent(imsi -> imsis.put(device.key("device-id"), imsi));
        }
        return imsis;
    }

    private static Stream<ConfigNode> entries(ConfigNode configuration, WantedObject object, String list, String key) {
        return site(configuration, object.origin()).stream()
                .flatMap(site -> site.list(list, key).stream())
                .filter(entry -> entry.path().equals(object.origin()));
    }
}
