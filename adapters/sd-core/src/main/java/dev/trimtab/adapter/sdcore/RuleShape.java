package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.engine.type.IpPrefix;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What decides the masks of a filtering rule at the user plane. Its table holds 16 masks for all sessions, and each shape takes one for each
 * direction. A rule without room is left out, and the session is accepted. Source: ADR 151.
 */
record RuleShape(int prefixLength, boolean hasProtocol, boolean hasPorts) {
    static final int AT_USER_PLANE_MAX = 8;

    static RuleShape of(JsonNode rule) {
        String network = rule.path("endpoint").asText();
        IpPrefix prefix = network.startsWith("0.0.0.0") ? null : IpPrefix.parse(network);
        boolean hasProtocol = rule.path("protocol").asInt() != 0;
        boolean isForAllPorts = rule.path(Rules.START).asInt() == 0
                && Set.of(0, Rules.LAST_PORT).contains(rule.path(Rules.END).asInt());
        return new RuleShape(prefix == null ? 0 : prefix.length(), hasProtocol, hasProtocol && !isForAllPorts);
    }

    static Set<RuleShape> ofSlice(JsonNode slice) {
        return Bodies.rules(slice).stream().map(RuleShape::of).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The shapes at each user plane, by its name. A slice without a user plane has no sessions, and is left out. */
    static Map<String, Set<RuleShape>> byUserPlane(Collection<? extends JsonNode> slices) {
        Map<String, Set<RuleShape>> shapes = new HashMap<>();
        for (JsonNode slice : slices) {
            shapes.computeIfAbsent(SharedInventory.upfName(slice), _ -> new HashSet<>())
                    .addAll(ofSlice(slice));
        }
        shapes.remove("");
        return shapes;
    }

    /** The shapes of all those slices that share the user plane of one. */
    static Set<RuleShape> beside(JsonNode slice, Collection<? extends JsonNode> slices) {
        return byUserPlane(slices).getOrDefault(SharedInventory.upfName(slice), Set.of());
    }

    @Override
    public String toString() {
        return "/" + prefixLength + (hasPorts ? " with ports" : hasProtocol ? " with all ports" : " with any protocol");
    }
}
