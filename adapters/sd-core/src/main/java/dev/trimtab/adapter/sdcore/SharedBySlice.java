package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the groups of a slice have in common at the core: one pool for each DNN, and one class for the default flow. What is in use stays
 * while a group asks for it, so that a group that joins changes nothing for the others.
 */
final class SharedBySlice {
    private final Combination all;
    private final WantedObject slice;
    private final JsonNode accepted;

    /** Those that the slice had before come first. */
    private final List<WantedObject> groups;

    private SharedBySlice(Combination all, WantedObject slice, Map<String, WantedObject> groupsOfCore) {
        this.all = all;
        this.slice = slice;
        this.accepted = all.accepted(slice.key()).orElse(MissingNode.getInstance());
        Set<String> before = Set.copyOf(Bodies.groups(accepted));
        this.groups = Bodies.groups(slice.body()).stream()
                .sorted(Comparator.comparing(name -> !before.contains(name)))
                .map(groupsOfCore::get)
                .filter(Objects::nonNull)
                .toList();
    }

    static void settle(Combination all) {
        Map<URI, List<WantedObject>> groups = all.objects(Kinds.DEVICE_GROUP);
        all.objects(Kinds.NETWORK_SLICE).forEach((core, slices) -> {
            Map<String, WantedObject> ofCore = Bodies.byName(groups.getOrDefault(core, List.of()));
            slices.forEach(slice -> new SharedBySlice(all, slice, ofCore).settle());
        });
    }

    private void settle() {
        if (!slice.body().at("/site-info/upf").has("upf-name")) {
            all.differs(slice.origin().child("upf"), "no sessions", "A slice without a UPF carries no sessions.");
        }
        if (!groups.isEmpty()) {
            agreeOnClass();
            groups.stream()
                    .collect(Collectors.groupingBy(group -> dnn(group.body())))
                    .forEach(this::agreeOnPool);
        }
    }

    private void agreeOnPool(String dnn, List<WantedObject> ofDnn) {
        if (ofDnn.size() == 1) {
            return;
        }
        String inUse = domainInUse(dnn);
        JsonNode owner = first(
                        ofDnn, group -> group.path(Bodies.DOMAIN).asText().equals(inUse))
                .orElse(ofDnn.getFirst().body());
        for (WantedObject group : ofDnn) {
            if (!Bodies.pool(group.body()).equals(Bodies.pool(owner))) {
                all.replace(group, withPoolOf(owner, group.body()));
                all.differs(
                        group.origin().child("ip-domain"),
                        Bodies.pool(owner),
                        "The core has one pool, DNS server and MTU for each DNN of a slice, and another group has this DNN with"
                                + " others. Give the IP domain a DNN of its own.");
            }
        }
    }

    /** The SMF takes that of the last group by name. */
    private String domainInUse(String dnn) {
        return Bodies.groups(accepted).reversed().stream()
                .flatMap(name -> all
                        .accepted(new ObjectKey(Kinds.DEVICE_GROUP, slice.key().endpoint(), name))
                        .stream())
                .filter(group -> dnn(group).equals(dnn))
                .map(group -> group.path(Bodies.DOMAIN).asText())
                .findFirst()
                .orElse("");
    }

    private static ObjectNode withPoolOf(JsonNode owner, ObjectNode group) {
        ObjectNode body = group.deepCopy().set(Bodies.DOMAIN, owner.path(Bodies.DOMAIN));
        for (String form : Bodies.NETWORKS) {
            ObjectNode network = (ObjectNode) body.at(form);
            network.remove(Bodies.POOL)
                    .setAll(owner.at(form).<ObjectNode>deepCopy().retain(Bodies.POOL));
        }
        return body;
    }

    private void agreeOnClass() {
        JsonNode inUse = defaultClass(accepted);
        ObjectNode chosen = flow(first(groups, group -> flow(group).path("name").equals(inUse.path("name")))
                .or(() -> first(
                        groups,
                        group -> flow(group).path("qci").asInt()
                                == inUse.path("qci").asInt()))
                .orElse(groups.getFirst().body()));
        if (!chosen.equals(defaultClass(slice.body()))) {
            ObjectNode body = slice.body().deepCopy();
            Bodies.rules(body).stream()
                    .filter(rule -> TrafficClasses.isOfDefaultFlow(rule.path("traffic-class")))
                    .forEach(rule -> ((ObjectNode) rule).set("traffic-class", chosen));
            all.replace(slice, body);
        }
        for (WantedObject group : groups) {
            JsonNode own = Bodies.network(group.body(), "traffic-class");
            if (!TrafficClasses.words(own).equals(TrafficClasses.words(chosen))) {
                all.differs(
                        group.origin().child("traffic-class"),
                        TrafficClasses.words(chosen),
                        TrafficClasses.isGuaranteed(own)
                                ? "The default flow of a session cannot have a QoS class with a guaranteed bit rate, such as 1 to 4."
                                : "The core has one traffic class for all groups of a slice, and another group has another one."
                                        + " Give the group a slice of its own.");
            }
        }
    }

    /** The default flow has the class of the last rule, which matches everything. */
    private static JsonNode defaultClass(JsonNode slice) {
        JsonNode rules = slice.path(Bodies.RULES);
        return rules.path(rules.size() - 1).path("traffic-class");
    }

    private static ObjectNode flow(JsonNode group) {
        return TrafficClasses.ofDefaultFlow(Bodies.network(group, "traffic-class"));
    }

    private static String dnn(JsonNode group) {
        return Bodies.network(group, "dnn").asText();
    }

    private static Optional<JsonNode> first(List<WantedObject> groups, Predicate<JsonNode> condition) {
        return groups.stream()
                .<JsonNode>map(WantedObject::body)
                .filter(condition)
                .findFirst();
    }
}
