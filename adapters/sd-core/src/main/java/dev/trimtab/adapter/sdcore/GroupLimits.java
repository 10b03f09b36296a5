package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The 5QIs and DNNs that the newest webconsole takes in a device group. A webconsole does not say its version, so these limits hold at
 * every core. Source: 3GPP TS 23.501, section 5.7.2.7; TS 23.003, section 9.1.1.
 */
final class GroupLimits {
    private static final List<Integer> DEFAULT_5QIS = List.of(5, 6, 7, 8, 9, 10, 69, 70, 79, 80);
    private static final String LABEL = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
    private static final Pattern DNN =
            Pattern.compile("(?i)(?!rac|lac|sgsn|rnc|(.*\\.)?gprs$)" + LABEL + "(\\." + LABEL + ")*");

    private GroupLimits() {}

    /** Gives each group whose class has a guaranteed bit rate the 5QI that its default flow gets in its place. */
    static void settle(Combination all) {
        List<WantedObject> guaranteed = all.objects(Kinds.DEVICE_GROUP).values().stream()
                .flatMap(List::stream)
                .filter(group -> TrafficClasses.isGuaranteed(trafficClass(group.body())))
                .toList();
        for (WantedObject group : guaranteed) {
            ObjectNode body = group.body().deepCopy();
            JsonNode qci = TrafficClasses.ofDefaultFlow(trafficClass(body)).path("qci");
            Bodies.NETWORKS.forEach(form -> ((ObjectNode) trafficClass(body.at(form))).set("qci", qci));
            all.replace(group, body);
        }
    }

    /** Returns why a core would refuse a group. Values that the group has in {@code before} may stay. */
    static List<String> refusals(JsonNode group, JsonNode before) {
        List<String> reasons = new ArrayList<>();
        int qci = trafficClass(group).path("qci").asInt();
        if (!DEFAULT_5QIS.contains(qci)
                && qci != trafficClass(before).path("qci").asInt()) {
            reasons.add("SD-Core takes no group with the 5QI " + qci
                    + ". Give the group a traffic class whose qci is 5 to 10, 69, 70, 79 or 80");
        }
        String dnn = Bodies.network(group, "dnn").asText();
        if (!DNN.matcher(dnn).matches()
                && Bodies.networks(before).stream().map(Bodies::dnn).noneMatch(dnn::equals)) {
            reasons.add("SD-Core does not take the DNN '" + dnn
                    + "'. Write a dnn of letters, digits, and hyphens or dots between them,"
                    + " which does not begin with rac, lac, sgsn or rnc, and does not end in .gprs");
        }
        return reasons;
    }

    private static JsonNode trafficClass(JsonNode group) {
        return Bodies.network(group, "traffic-class");
    }
}
