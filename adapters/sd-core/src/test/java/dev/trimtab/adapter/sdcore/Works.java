package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A small enterprise to be changed by tests, with the defaults filled in that the adapter needs. Each site {@code S} has the slices
 * {@code S-alpha} and {@code S-beta}, each with one group, {@code S-robots} and {@code S-scanners}, each with one device, {@code a} and
 * {@code b}. The devices {@code c} and {@code d} are in no group.
 */
final class Works {
    private static final ObjectMapper JSON = new ObjectMapper();

    final TargetId id;
    final ObjectNode root;

    Works(String name) {
        this(new TargetId(name), json("""
                {'onf-traffic-class:traffic-class': [{'traffic-class-id': 'plain', 'qci': 9, 'arp': 6},
                   {'traffic-class-id': 'voice', 'qci': 7, 'arp': 2}, {'traffic-class-id': 'video', 'qci': 2, 'arp': 4}],
                 'onf-application:application': [], 'onf-site:site': []}"""));
    }

    private Works(TargetId id, ObjectNode root) {
        this.id = id;
        this.root = root;
    }

    Works copy() {
        return new Works(id, root.deepCopy());
    }

    /** @param number 1 to 9: tells its IMSIs, subnets and SDs from those of other sites */
    Works addSite(String site, int number, SimulatedSdCore core) {
        root.withArrayProperty("onf-site:site").add(json("""
                {'site-id': '%1$s', 'imsi-definition': {'mcc': '208', 'mnc': '93', 'enterprise': 1, 'format': 'CCCNNEESSSSSSSS'},
                 'connectivity-service': {'core-5g': {'endpoint': '%3$s'}},
                 'small-cell': [{'small-cell-id': '%1$s-roof', 'address': 'roof', 'tac': '1'}],
                 'upf': [{'upf-id': 'one', 'address': 'upf-%1$s', 'port': 8805}],
                 'sim-card': [{'sim-id': 'a', 'imsi': '2089301000000%2$d1'}, {'sim-id': 'b', 'imsi': '2089301000000%2$d2'},
                              {'sim-id': 'c', 'imsi': '2089301000000%2$d3'}, {'sim-id': 'd', 'imsi': '2089301000000%2$d4'}],
                 'device': [{'device-id': 'a', 'sim-card': 'a'}, {'device-id': 'b', 'sim-card': 'b'},
                            {'device-id': 'c', 'sim-card': 'c'}, {'device-id': 'd', 'sim-card': 'd'}],
                 'ip-domain': [{'ip-domain-id': 'first', 'dnn': 'internet', 'subnet': '10.%2$d.1.0/24', 'dns-primary': '10.0.0.53', 'mtu': 1492},
                               {'ip-domain-id': 'second', 'dnn': 'internet', 'subnet': '10.%2$d.2.0/24', 'mtu': 1400}],
                 'device-group': [
                   {'device-group-id': '%1$s-robots', 'ip-domain': 'first', 'traffic-class': 'plain',
                    'mbr': {'uplink': '5000000', 'downlink': '6000000'}, 'device': [{'device-id': 'a'}]},
                   {'device-group-id': '%1$s-scanners', 'ip-domain': 'second', 'traffic-class': 'plain',
                    'mbr': {'uplink': '1000000', 'downlink': '2000000'}, 'device': [{'device-id': 'b'}]}],
                 'slice': [
                   {'slice-id': '%1$s-alpha', 'sst': '1', 'sd': '%2$d1', 'upf': 'one', 'default-behavior': 'ALLOW-ALL',
                    'device-group': [{'device-group': '%1$s-robots'}]},
                   {'slice-id': '%1$s-beta', 'sst': '1', 'sd': '%2$d2', 'upf': 'one', 'default-behavior': 'ALLOW-ALL',
                    'device-group': [{'device-group': '%1$s-scanners'}]}]}""".formatted(site, number, core.coreEndpoint())));
        for (int card = 1; card <= 4; card++) {
            core.register("2089301000000" + number + card);
        }
        return this;
    }

    /** A node of the first site. */
    ObjectNode at(String pointer) {
        return (ObjectNode) root.at("/onf-site:site/0" + pointer);
    }

    /** Adds to a list of a node of the first site. */
    void add(String pointer, String list, String entry) {
        at(pointer).withArrayProperty(list).add(json(entry));
    }

    /**
     * Adds an application, and a filter for it to the first slice.
     *
     * @param ports none, or the first and the last one of TCP
     */
    ObjectNode filter(String application, String address, boolean allow, int... ports) {
        ObjectNode added = root.withArrayProperty("onf-application:application")
                .addObject()
                .put("application-id", application)
                .put("address", address);
        if (ports.length > 0) {
            added.putArray("endpoint")
                    .addObject()
                    .put("endpoint-id", "ports")
                    .put("protocol", "TCP")
                    .put("port-start", ports[0])
                    .put("port-end", ports[1]);
        }
        return at("/slice/0")
                .withArrayProperty("filter")
                .addObject()
                .put("application", application)
                .put("allow", allow);
    }

    Configuration configuration() {
        return new Configuration(root.deepCopy());
    }

    static ObjectNode json(String text) {
        try {
            return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
