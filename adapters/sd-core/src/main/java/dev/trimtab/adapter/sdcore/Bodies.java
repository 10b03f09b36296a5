package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the bodies of slices and groups, as the adapter sends them and as a core gives them back. */
final class Bodies {
    static final String RULES = "application-filtering-rules";
    static final String GROUPS = "site-device-group";
    static final String DOMAIN = "ip-domain-name";

    /** The two forms in which a group gets its network; each core keeps the one that it knows. */
    static final List<String> NETWORKS = List.of("/ip-domains/0", "/ip-domain-expanded");

    /** What of a group's network the SMF keeps once for each slice and DNN. */
    static final List<String> POOL = List.of("ue-ip-pool", "dns-primary", "mtu");

    private Bodies() {}

    /** What the network functions know a slice by, whatever its name and PLMN. Written as in the model. */
    static String snssai(JsonNode slice) {
        return "sst %x and sd %s"
                .formatted(
                        slice.at("/slice-id/sst").asInt(),
                        slice.at("/slice-id/sd").asText().toLowerCase(Locale.ROOT));
    }

    static String plmn(JsonNode slice) {
        return slice.at("/site-info/plmn/mcc").asText()
                + slice.at("/site-info/plmn/mnc").asText();
    }

    static List<JsonNode> rules(JsonNode slice) {
        return slice.path(RULES).valueStream().toList();
    }

    /** The names of a slice's groups, sorted as the core does. */
    static List<String> groups(JsonNode slice) {
        return slice.path(GROUPS).valueStream().map(JsonNode::asText).sorted().toList();
    }

    static Set<String> imsis(JsonNode group) {
        return group.path("imsis")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A member of a group's network. */
    static JsonNode network(JsonNode group, String member) {
        return group.findPath(member);
    }

    /** The {@link #POOL} of a group, for people and for comparison. */
    static String pool(JsonNode group) {
        return "subnet %s, DNS server %s, MTU %s"
                .formatted(
                        network(group, "ue-ip-pool").asText(),
                        network(group, "dns-primary").asText("none"),
                        network(group, "mtu").asText());
    }

    static Map<String, WantedObject> byName(List<WantedObject> objects) {
        return objects.stream()
                .collect(Collectors.toMap(object -> object.key().name(), object -> object, (one, _) -> one));
    }
}
