package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.List;

/** A traffic class as the webconsole takes it. A figure that the model leaves to the core gets the one used here. */
final class TrafficClasses {
    private static final int QCI = 9;
    private static final int ARP = 9;
    private static final int PDB_MILLIS = 300;
    private static final int PELR = 6;

    /** Begins the name of the class in the rules that have none of their own. No identifier has an underscore. */
    private static final String DEFAULT = "default_";

    private TrafficClasses() {}

    /** The class that {@code user} names. */
    static ObjectNode named(ConfigNode root, ConfigNode user) throws UntranslatableException {
        ConfigNode named = root.entry("onf-traffic-class:traffic-class", "traffic-class-id", user, "traffic-class");
        for (String leaf : List.of("pdb", "pelr")) {
            named.notSent(
                    leaf,
                    "SD-Core stores a delay budget and a loss rate, and passes them to nobody: the QoS class decides both.");
        }
        return of(
                named.text("traffic-class-id"),
                named.number("qci", QCI),
                named.number("arp", ARP),
                named.number("pdb", PDB_MILLIS),
                named.number("pelr", PELR));
    }

    /** For the default flow of a slice without groups. */
    static ObjectNode ofDefaultFlow() {
        return of(DEFAULT, QCI, ARP, PDB_MILLIS, PELR);
    }

    /** What the default flow of a session can have of a group's class. It never has a guaranteed bit rate. */
    static ObjectNode ofDefaultFlow(JsonNode ofGroup) {
        ObjectNode flow = ofGroup.deepCopy();
        flow.put("name", DEFAULT + ofGroup.path("name").asText());
        return isGuaranteed(ofGroup) ? flow.put("qci", QCI) : flow;
    }

    static boolean isOfDefaultFlow(JsonNode trafficClass) {
        return trafficClass.path("name").asText().startsWith(DEFAULT);
    }

    /** Source: 3GPP TS 23.501, table 5.7.4-1. */
    static boolean isGuaranteed(JsonNode trafficClass) {
        int qci = trafficClass.path("qci").asInt();
        return qci <= 4 || (qci >= 65 && qci <= 67) || (qci >= 71 && qci <= 76) || (qci >= 82 && qci <= 90);
    }

    /** What reaches a device of a class, for people and for comparison. */
    static String words(JsonNode trafficClass) {
        return "5QI " + trafficClass.path("qci").asInt() + ", ARP "
                + trafficClass.path("arp").asInt();
    }

    private static ObjectNode of(String name, int qci, int arp, int pdbMillis, int pelr) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("qci", qci)
                .put("arp", arp)
                .put("pdb", pdbMillis)
                .put("pelr", pelr);
    }
}
