package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the bodies of slices and groups, as the adapter sends them and as a core gives them back. */
final class Bodies {
    static final String RULES = "application-filtering-rules";
    static final String GROUPS = "site-device-group";
    static final String DOMAIN = "ip-domain-name";

    static final String DNNS = "ip-domains";
    static final String ONLY_DNN = "ip-domain-expanded";

    /** The two forms in which a group gets its network; each core keeps the one that it knows. */
    static final List<String> NETWORKS = List.of("/" + DNNS + "/0", "/" + ONLY_DNN);

    /** What of a group's network the SMF keeps once for each slice and DNN. */
    static final List<String> POOL = List.of("ue-ip-pool", "dns-primary", "mtu");

    private Bodies() {}

    /** What the network functions know a slice by, whatever its name and PLMN. Written as in the model. */
    static String snssai(JsonNode slice) {
        return "sst " + Integer.toHexString(slice.path("slice-id").path("sst").asInt()) + " and sd "
                + slice.path("slice-id").path("sd").asText().toLowerCase(Locale.ROOT);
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

    /** A group's networks, one for each DNN, in either form. */
    static List<JsonNode> networks(JsonNode group) {
        return (group.has(DNNS) ? group.path(DNNS).valueStream() : Stream.of(group.path(ONLY_DNN)))
                .filter(JsonNode::isObject)
                .toList();
    }

    static String dnn(JsonNode network) {
        return network.path("dnn").asText();
    }

    /** A member of a group's network. */
    static JsonNode network(JsonNode group, String member) {
        return group.findPath(member);
    }

    /** The {@link #POOL} of a group, for people and for comparison. */
    static String pool(JsonNode group) {
        String dns = network(group, "dns-primary").asText("");
        return "subnet %s, DNS server %s, MTU %s"
                .formatted(
                        network(group, "ue-ip-pool").asText(),
                        dns.isEmpty() ? "none" : dns,
                        network(group, "mtu").asText());
    }

    static Map<String, WantedObject> byName(List<WantedObject> objects) {
        return objects.stream()
                .collect(Collectors.toMap(object -> object.key().name(), object -> object, (one, _) -> one));
    }

    /** The objects of one kind after some writes, by name. */
    static Map<String, JsonNode> after(
            ObjectKind kind, Map<String, JsonNode> before, List<WantedObject> puts, List<ObjectKey> deletes) {
        Map<String, JsonNode> after = new HashMap<>(before);
        deletes.stream().filter(key -> key.kind().equals(kind)).forEach(key -> after.remove(key.name()));
        puts.stream()
                .filter(object -> object.key().kind().equals(kind))
                .forEach(object -> after.put(object.key().name(), object.body()));
        return after;
    }
}
