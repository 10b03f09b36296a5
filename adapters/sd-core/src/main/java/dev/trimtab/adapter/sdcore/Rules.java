package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the network functions make of the filtering rules of a slice. Source: ADR 82. */
final class Rules {
    /** The PCF gives the rules of all slices the flow numbers 1, 3, 5 and so on, and a flow number has six bits. */
    static final int AT_CORE_MAX = 32;

    /** The user plane skips a rule for more ports, unless it is for all. */
    static final int PORTS_MAX = 100;

    /** The rules of the default behavior come after every filter: the model's priorities end at 200. */
    static final int FIRST_DEFAULT_PRIORITY = 250;

    static final int LAST_PORT = 65_535;
    static final String START = "dest-port-start";
    static final String END = "dest-port-end";
    static final String NAME = "rule-name";
    static final String PRIORITY = "priority";

    private Rules() {}

    /**
     * Copies of the rules, each with a name and a priority of its own, in this order. The PCF keeps one rule of each name and takes the
     * priority 0 for none, and among equal priorities no winner is defined.
     */
    static ArrayNode distinct(List<? extends JsonNode> rules) {
        ArrayNode distinct = JsonNodeFactory.instance.arrayNode();
        Set<String> names = new HashSet<>();
        int previous = 0;
        for (JsonNode rule : rules) {
            ObjectNode copy = rule.deepCopy();
            for (int i = 2; !names.add(copy.path(NAME).asText()); i++) {
                copy.put(NAME, rule.path(NAME).asText() + "_" + i); // no identifier has an underscore
            }
            int priority = rule.path(PRIORITY).asInt();
            if (priority < FIRST_DEFAULT_PRIORITY) {
                previous = Math.clamp(
                        priority, Math.min(previous + 1, FIRST_DEFAULT_PRIORITY - 1), FIRST_DEFAULT_PRIORITY - 1);
                copy.put(PRIORITY, previous);
            }
            distinct.add(copy);
        }
        return distinct;
    }

    /** How many rules the user plane needs for the ports of this one. */
    static int pieces(JsonNode rule) {
        int ports = rule.path(END).asInt() - rule.path(START).asInt() + 1;
        return ports > LAST_PORT ? 1 : Math.max(1, Math.ceilDiv(ports, PORTS_MAX));
    }

    static List<JsonNode> split(JsonNode rule) {
        List<JsonNode> pieces = new ArrayList<>();
        int end = rule.path(END).asInt();
        for (int start = rule.path(START).asInt(); start <= end; start += PORTS_MAX) {
            pieces.add(rule.<ObjectNode>deepCopy().put(START, start).put(END, Math.min(end, start + PORTS_MAX - 1)));
        }
        return pieces;
    }

    /** Whether the rule is for port 0 alone, which the core takes for every port. */
    static boolean isForPortZero(JsonNode rule) {
        return rule.path("protocol").asInt() != 0 && rule.path(END).asInt() == 0;
    }

    /** Whether a slice has a rule that does the same to the same traffic. */
    static boolean has(JsonNode slice, JsonNode rule) {
        return Bodies.rules(slice).stream().map(Rules::words).anyMatch(words(rule)::equals);
    }

    /** What a rule does to which traffic, for people and for comparison. */
    static String words(JsonNode rule) {
        String network = rule.path("action").asText() + " "
                + Networks.meant(rule.path("endpoint").asText());
        int protocol = rule.path("protocol").asInt();
        return protocol == 0
                ? network
                : "%s %s %d-%d"
                        .formatted(
                                network,
                                protocol == 6 ? "TCP" : "UDP",
                                rule.path(START).asInt(),
                                rule.path(END).asInt());
    }
}
