package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Packet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the Aether model says of one device in one group of a slice. Reads the configuration only, and knows nothing of SD-Core. */
record Meaning(Works works, JsonNode site, JsonNode slice, JsonNode group, String device) {
    private static final List<String> PRIVATE = List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16");

    /** Every way in which an enterprise admits an IMSI. */
    static List<Meaning> of(Works works, String imsi) {
        List<Meaning> all = new ArrayList<>();
        for (JsonNode site : works.root.path("onf-site:site")) {
            for (JsonNode slice : site.path("slice")) {
                enabled(slice, "device-group").forEach(use -> {
                    JsonNode group = entry(site, "device-group", "device-group-id", use.path("device-group"));
                    enabled(group, "device")
                            .filter(member -> hasCard(site, member, imsi))
                            .forEach(member -> all.add(new Meaning(
                                    works,
                                    site,
                                    slice,
                                    group,
                                    member.path("device-id").asText())));
                });
            }
        }
        return all;
    }

    private static boolean hasCard(JsonNode site, JsonNode member, String imsi) {
        JsonNode device = entry(site, "device", "device-id", member.path("device-id"));
        JsonNode card = entry(site, "sim-card", "sim-id", device.path("sim-card"));
        return card.path("enable").asBoolean(true) && card.path("imsi").asText().equals(imsi);
    }

    JsonNode domain() {
        return entry(site, "ip-domain", "ip-domain-id", group.path("ip-domain"));
    }

    String plmn() {
        return site.at("/imsi-definition/mcc").asText()
                + site.at("/imsi-definition/mnc").asText();
    }

    Attachment.Flow defaultFlow() {
        return flow(MissingNode.getInstance());
    }

    /** Empty if the packet is dropped. */
    Optional<Attachment.Flow> flow(Packet packet) {
        for (JsonNode filter : slice.path("filter")
                .valueStream()
                .sorted(Comparator.<JsonNode>comparingInt(
                                one -> one.path("priority").asInt())
                        .thenComparing(one -> one.path("allow").asBoolean(true))
                        .thenComparing(one -> one.path("application").asText()))
                .toList()) {
            Optional<JsonNode> endpoint = match(
                    entry(works.root, "onf-application:application", "application-id", filter.path("application")),
                    packet);
            if (endpoint.isPresent()) {
                return endpoint.filter(_ -> filter.path("allow").asBoolean(true))
                        .map(this::flow);
            }
        }
        boolean passes = switch (slice.path("default-behavior").asText()) {
            case "ALLOW-ALL" -> true;
            case "ALLOW-PUBLIC" -> PRIVATE.stream().noneMatch(packet::isFor);
            default -> false;
        };
        return passes ? Optional.of(defaultFlow()) : Optional.empty();
    }

    /** The endpoint that a packet is for; a missing node for an application without any. */
    private static Optional<JsonNode> match(JsonNode application, Packet packet) {
        String address = application.path("address").asText();
        if (address.contains(":") || !packet.isFor(address)) {
            return Optional.empty();
        }
        return application.path("endpoint").isEmpty()
                ? Optional.of(MissingNode.getInstance())
                : application
                        .path("endpoint")
                        .valueStream()
                        .filter(endpoint -> (endpoint.path("protocol").asText().equals("TCP") ? 6 : 17)
                                        == packet.protocol()
                                && endpoint.path("port-start").asInt() <= packet.port()
                                && packet.port() <= endpoint.path("port-end").asInt())
                        .findFirst();
    }

    private Attachment.Flow flow(JsonNode endpoint) {
        JsonNode named = (endpoint.has("traffic-class") ? endpoint : group).path("traffic-class");
        JsonNode trafficClass = entry(works.root, "onf-traffic-class:traffic-class", "traffic-class-id", named);
        return new Attachment.Flow(
                trafficClass.path("qci").asInt(),
                trafficClass.path("arp").asInt(),
                endpoint.at("/mbr/uplink").asLong(group.at("/mbr/uplink").asLong()),
                endpoint.at("/mbr/downlink").asLong(group.at("/mbr/downlink").asLong()));
    }

    String slicePath() {
        return sitePath() + "/slice[slice-id=" + slice.path("slice-id").asText() + "]";
    }

    String groupPath() {
        return sitePath() + "/device-group[device-group-id="
                + group.path("device-group-id").asText() + "]";
    }

    private String sitePath() {
        return "/site[site-id=" + site.path("site-id").asText() + "]";
    }

    private static Stream<JsonNode> enabled(JsonNode parent, String list) {
        return parent.path(list)
                .valueStream()
                .filter(entry -> entry.path("enable").asBoolean(true));
    }

    private static JsonNode entry(JsonNode parent, String list, String key, JsonNode value) {
        return parent.path(list)
                .valueStream()
                .filter(entry -> entry.path(key).equals(value))
                .findFirst()
                .orElseThrow();
    }
}
