package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.hash.Hashing;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What a session gets when it begins, and keeps. Each part is a text for people and for comparison. */
final class SessionSettings {

    private SessionSettings() {}

    /** A hash of all parts for each subscriber of a core's slices, by IMSI. */
    static Map<String, String> hashes(Map<String, JsonNode> groups, Collection<JsonNode> slices) {
        Map<String, String> hashes = new HashMap<>();
        for (JsonNode slice : slices) {
            for (String name : Bodies.groups(slice)) {
                JsonNode group = groups.getOrDefault(name, MissingNode.getInstance());
                String hash = hash(ofGroup(group) + ofNetwork(slice) + ofSlice(slice));
                group.path("imsis").forEach(imsi -> hashes.put(imsi.asText(), hash));
            }
        }
        return hashes;
    }

    static String hash(String text) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(text).toString();
    }

    static String ofGroup(JsonNode group) {
        return "%s bit/s up, %s bit/s down, DNN %s, %s"
                .formatted(
                        Bodies.network(group, "dnn-mbr-uplink").asText(),
                        Bodies.network(group, "dnn-mbr-downlink").asText(),
                        Bodies.network(group, "dnn").asText(),
                        Bodies.pool(group));
    }

    static String ofNetwork(JsonNode slice) {
        return "MCC and MNC " + Bodies.plmn(slice);
    }

    static String ofSlice(JsonNode slice) {
        return Bodies.rules(slice).stream()
                .map(SessionSettings::ofRule)
                .collect(Collectors.joining(
                        "; ", Bodies.snssai(slice) + ", UPF " + SharedInventory.upfName(slice) + "; ", ""));
    }

    static String ofRule(JsonNode rule) {
        return Rules.words(rule) + " (" + TrafficClasses.words(rule.path("traffic-class")) + rate(rule, "uplink")
                + rate(rule, "downlink") + ")";
    }

    private static String rate(JsonNode rule, String direction) {
        JsonNode rate = rule.path("app-mbr-" + direction);
        return rate.isMissingNode() ? "" : ", " + direction + " " + rate.asText() + " bit/s";
    }
}
