package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * What traffic of a slice passes: one rule for each endpoint of each application that the slice filters, then the rules that stand
 * for the slice's default behavior. An application without endpoints gives one rule for its whole address. {@link RuleRoom} splits wide
 * ranges of ports.
 */
final class FilteringRules {
    private static final BigInteger INT32_MAX = BigInteger.valueOf(Integer.MAX_VALUE);
    private static final Map<String, Integer> PROTOCOLS = Map.of("TCP", 6, "UDP", 17);

    /** Of equal priorities, those that deny come first. The sort is stable, so then they go by application. */
    private static final Comparator<ConfigNode> ORDER = Comparator.<ConfigNode>comparingInt(
                    filter -> filter.number("priority", 0))
            .thenComparing(filter -> filter.isOn("allow"));

    private final ConfigNode root;
    private final ObjectNode defaultClass;

    /** @param defaultClass for the traffic that has no class of its own */
    FilteringRules(ConfigNode root, ObjectNode defaultClass) {
        this.root = root;
        this.defaultClass = defaultClass;
    }

    ArrayNode of(ConfigNode slice) throws UntranslatableException {
        List<ObjectNode> rules = new ArrayList<>();
        for (ConfigNode filter :
                slice.list("filter", "application").stream().sorted(ORDER).toList()) {
            if (endsAll(rules)) {
                filter.notNeeded("An earlier filter is for all traffic.");
            } else {
                rules.addAll(ofFilter(filter));
            }
        }
        List<ObjectNode> defaults = defaults(slice);
        if (!endsAll(rules)) {
            rules.addAll(defaults);
        }
        return Rules.distinct(rules);
    }

    /** Whether the last rule is for all traffic. The PCF makes a default flow of each such rule, so none may follow. */
    private static boolean endsAll(List<ObjectNode> rules) {
        return !rules.isEmpty()
                && !rules.getLast().has("protocol")
                && rules.getLast().path("endpoint").asText().equals(Networks.ANYWHERE);
    }

    static ConfigNode application(ConfigNode root, ConfigNode filter) throws UntranslatableException {
        return root.entry("onf-application:application", "application-id", filter, "application");
    }

    /** The name of an endpoint's rule, before {@link Rules#distinct}. */
    static String name(ConfigNode application, ConfigNode endpoint) {
        return application.key("application-id") + "-" + endpoint.key("endpoint-id");
    }

    /** Identifiers have no underscore, so a refusal can tell the endpoint from this name. */
    private static String nameForPortZero(ConfigNode application, ConfigNode endpoint) {
        return application.key("application-id") + "_" + endpoint.key("endpoint-id");
    }

    /** The path of the endpoint that a rule for port 0 comes from. */
    static String endpointOfPortZero(JsonNode rule) {
        return rule.path(Rules.NAME)
                .asText()
                .replaceFirst("^([^_]+)_([^_]+).*", "/application[application-id=$1]/endpoint[endpoint-id=$2]");
    }

    private List<ObjectNode> ofFilter(ConfigNode filter) throws UntranslatableException {
        ConfigNode application = application(root, filter);
        if (!Networks.isReachable(application.text("address"))) {
            String reason = application.text("address").contains(":")
                    ? "SD-Core carries IPv4 only, and no such packet goes to the application's address. It gets no rule."
                    : "The application's address stands for no host, so no packet goes to it. It gets no rule.";
            filter.notSent(reason);
            application.notSent(reason);
            return List.of();
        }
        List<ObjectNode> rules = new ArrayList<>();
        for (ConfigNode endpoint : application.list("endpoint", "endpoint-id")) {
            rules.add(rule(filter, application, endpoint));
        }
        // No endpoint's rule has this name: identifiers have no underscore.
        return rules.isEmpty()
                ? List.of(rule(application.text("application-id") + "_all", filter, application))
                : rules;
    }

    private ObjectNode rule(ConfigNode filter, ConfigNode application, ConfigNode endpoint)
            throws UntranslatableException {
        int first = endpoint.number("port-start");
        int last = endpoint.number("port-end", first);
        if (last == 0) {
            endpoint.differs("port-start", "every port", "SD-Core takes port 0 for every port.");
        }
        ObjectNode rule = rule(
                last == 0 ? nameForPortZero(application, endpoint) : name(application, endpoint), filter, application);
        // Nothing listens at port 0, and all ports need one rule only.
        rule.put(Rules.START, first == 1 && last == Rules.LAST_PORT ? 0 : first)
                .put(Rules.END, last)
                .put("protocol", PROTOCOLS.get(endpoint.text("protocol")));
        ConfigNode mbr = endpoint.container("mbr");
        putBitrate(rule, "app-mbr-uplink", mbr, "uplink");
        putBitrate(rule, "app-mbr-downlink", mbr, "downlink");
        if (endpoint.has("traffic-class")) {
            rule.set("traffic-class", TrafficClasses.named(root, endpoint));
        }
        return rule.put("bitrate-unit", "bps");
    }

    private ObjectNode rule(String name, ConfigNode filter, ConfigNode application) throws UntranslatableException {
        return rule(
                name,
                filter.number("priority", 0),
                filter.isOn("allow") ? "permit" : "deny",
                Networks.spelled(application.text("address")));
    }

    /** The webconsole holds these in 32 bits and cuts what is larger; a promise it would break is refused here. */
    private static void putBitrate(ObjectNode rule, String member, ConfigNode mbr, String leaf)
            throws UntranslatableException {
        if (mbr.has(leaf)) {
            rule.put(member, BitRates.exact(mbr, leaf, INT32_MAX).intValueExact());
        }
    }

    private List<ObjectNode> defaults(ConfigNode slice) throws UntranslatableException {
        String behavior = slice.text("default-behavior");
        return switch (behavior) {
            case "ALLOW-ALL" -> List.of(standing("ALLOW-ALL", 0, "permit", Networks.ANYWHERE));
            case "DENY-ALL" -> List.of(standing("DENY-ALL", 0, "deny", Networks.ANYWHERE));
            case "ALLOW-PUBLIC" ->
                List.of(
                        standing("DENY-CLASS-A", 0, "deny", "10.0.0.0/8"),
                        standing("DENY-CLASS-B", 1, "deny", "172.16.0.0/12"),
                        standing("DENY-CLASS-C", 2, "deny", "192.168.0.0/16"),
                        standing("ALLOW-ALL", 3, "permit", Networks.ANYWHERE));
            default ->
                throw new UntranslatableException(
                        slice.path().child("default-behavior"), behavior, "is not a behavior SD-Core has rules for");
        };
    }

    private ObjectNode standing(String name, int order, String action, String network) {
        return rule(name, Rules.FIRST_DEFAULT_PRIORITY + order, action, network);
    }

    private ObjectNode rule(String name, int priority, String action, String network) {
        return JsonNodeFactory.instance
                .objectNode()
                .put(Rules.NAME, name)
                .put(Rules.PRIORITY, priority)
                .put("action", action)
                .put("endpoint", network)
                .set("traffic-class", defaultClass);
    }
}
