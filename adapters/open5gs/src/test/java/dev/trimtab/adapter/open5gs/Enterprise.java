package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A configuration that tests edit: the site {@code lab}, with the group {@code all} in the slice {@code main}. */
final class Enterprise {
    static final LoadedModel MODEL = AdapterModel.load(new Aether21Plugin().describe());
    private static final ObjectMapper JSON = new ObjectMapper();

    private ObjectNode json;

    Enterprise(String endpoint) {
        json = parse("""
                {'onf-traffic-class:traffic-class': [{'traffic-class-id': 'best', 'qci': 9, 'arp': 8}],
                 'onf-site:site': [{'site-id': 'lab', 'connectivity-service': {'core-5g': {'endpoint': '%s'}},
                   'imsi-definition': {'mcc': '001', 'mnc': '01', 'enterprise': 0, 'format': 'CCCNNSSSSSSSSSS'},
                   'ip-domain': [{'ip-domain-id': 'pool', 'dnn': 'internet', 'subnet': '10.45.0.0/16'}],
                   'device-group': [{'device-group-id': 'all', 'ip-domain': 'pool', 'traffic-class': 'best',
                                     'mbr': {'uplink': '1000000000', 'downlink': '1000000000'}}],
                   'slice': [{'slice-id': 'main', 'sst': '1', 'sd': 'ffffff', 'default-behavior': 'ALLOW-ALL',
                              'device-group': [{'device-group': 'all'}]}]}]}""".formatted(endpoint));
    }

    static ObjectNode parse(String text) {
        try {
            return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ObjectNode json() {
        return json;
    }

    void replace(JsonNode other) {
        json = (ObjectNode) other;
    }

    /** A node of the site. */
    ObjectNode at(String pointer) {
        return (ObjectNode) json.at("/onf-site:site/0" + pointer);
    }

    Enterprise set(String pointer, String members) {
        at(pointer).setAll(parse(members));
        return this;
    }

    Enterprise add(String pointer, String list, String entry) {
        at(pointer).withArrayProperty(list).add(parse(entry));
        return this;
    }

    /** The card of {@link Operator#phone}, in a device of the group. */
    Enterprise addCard(int number) {
        return add(
                        "",
                        "sim-card",
                        "{'sim-id': 'c%d', 'imsi': '%s', 'trimtab-sim-cards:keys': {'k': '%s', 'opc': '%s'}}"
                                .formatted(number, Operator.imsi(number), Operator.k(number), Operator.OPC))
                .add("", "device", "{'device-id': 'd%d', 'sim-card': 'c%1$d'}".formatted(number))
                .add("/device-group/0", "device", "{'device-id': 'd%d'}".formatted(number));
    }

    /** Puts the first device into a second group, with another DNN, in a slice of its own. */
    Enterprise addSecondSlice(String dnn) {
        return add("", "ip-domain", "{'ip-domain-id': 'second', 'dnn': '%s', 'subnet': '10.46.0.0/16'}".formatted(dnn))
                .add(
                        "",
                        "device-group",
                        "{'device-group-id': 'second', 'ip-domain': 'second', 'traffic-class': 'best', 'mbr': {'uplink': '64000', 'downlink': '64000'}, 'device': [{'device-id': 'd1'}]}")
                .add(
                        "",
                        "slice",
                        "{'slice-id': 'second', 'sst': 'a', 'sd': '2B', 'default-behavior': 'ALLOW-ALL', 'device-group': [{'device-group': 'second'}]}");
    }

    /** Leaves only the site and its endpoint. */
    void clear() {
        at("").retain("site-id", "connectivity-service");
        json.remove("onf-traffic-class:traffic-class");
    }

    /** The entry of a group in its slice. */
    ObjectNode use(String group) {
        return (ObjectNode) at("").path("slice")
                .valueStream()
                .flatMap(slice -> slice.path("device-group").valueStream())
                .filter(use -> use.path("device-group").asText().equals(group))
                .findFirst()
                .orElseThrow();
    }

    /** Moves a group to the slice with this SST, which is added if need be. */
    void move(String group, int sst) {
        ObjectNode use = use(group);
        at("").path("slice")
                .forEach(slice ->
                        ((ObjectNode) slice).withArrayProperty("device-group").removeIf(use::equals));
        if (!at("").path("slice").findValuesAsText("sst").contains(Integer.toString(sst))) {
            add(
                    "",
                    "slice",
                    "{'slice-id': 'new-%d', 'sst': '%1$d', 'sd': 'ffffff', 'default-behavior': 'ALLOW-ALL'}"
                            .formatted(sst));
        }
        at("/slice/" + at("").path("slice").findValuesAsText("sst").indexOf(Integer.toString(sst)))
                .withArrayProperty("device-group")
                .add(use);
    }

    /** As release 0.5.0 imported it: no group has options, and each has the lower of its rate and the total. */
    void asOfRelease05() {
        for (JsonNode group : at("").path("device-group")) {
            group.path("trimtab-open5gs:open5gs").path("subscriber-mbr").forEachEntry((direction, total) -> {
                if (total.asLong() < group.path("mbr").path(direction).asLong()) {
                    ((ObjectNode) group.path("mbr")).set(direction, total);
                }
            });
            ((ObjectNode) group).remove("trimtab-open5gs:open5gs");
        }
    }

    /** Validated, with defaults. */
    Configuration configuration() {
        return AdapterModel.configuration(MODEL, json.toString());
    }
}
