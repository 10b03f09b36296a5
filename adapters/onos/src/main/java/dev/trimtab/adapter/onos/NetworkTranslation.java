package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.ProxyLeaves;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes keys of ONOS's network configuration of the model {@code fabric}. */
final class NetworkTranslation implements Translation {
    private static final String CONTROLLER = "trimtab-fabric:controller";
    private static final String SWITCH = "trimtab-fabric:switch";
    private static final String ROUTE = "trimtab-fabric:route";
    private static final String VLAN = "trimtab-fabric:vlan";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    @Override
    public void translate(ConfigNode configuration, ConfigNode fabric, Wanted wanted) throws UntranslatableException {
        if (!fabric.has(CONTROLLER)) {
            Stream.of(SWITCH, VLAN, ROUTE).forEach(list -> fabric.notSent(list, "The fabric has no controller."));
            return;
        }
        URI onos = new ProxyLeaves("trimtab-fabric:").route(fabric, fabric.address(CONTROLLER));
        for (ConfigNode device : fabric.list(SWITCH, "name")) {
            String id = id(device.text("name"));
            wanted.add(NetworkKey.DEVICE.object(onos, id, device.path(), basic(device)));
            wanted.add(NetworkKey.SEGMENT_ROUTING.object(onos, id, device.path(), segmentRouting(device)));
            for (ConfigNode port : device.list("port", "number")) {
                wanted.add(NetworkKey.INTERFACES.object(
                        onos, id + "/" + port.text("number"), port.path(), interfaces(fabric, device, port)));
            }
        }
        for (ConfigNode route : fabric.list(ROUTE, "prefix")) {
            String prefix = route.text("prefix");
            ObjectNode entry = JSON.objectNode().put("prefix", prefix).put("nextHop", route.text("next-hop"));
            wanted.add(NetworkKey.ROUTES.object(onos, prefix, route.path(), entry));
        }
    }

    private static String id(String name) {
        return "device:" + name;
    }

    private static ObjectNode basic(ConfigNode device) throws UntranslatableException {
        String host = device.text("address");
        return JSON.objectNode()
                .put("name", device.text("name"))
                .put(
                        "managementAddress",
                        "grpc://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + device.text("grpc-port")
                                + "?device_id=1")
                .put("driver", device.text("driver"))
                .put("pipeconf", device.text("pipeconf"));
    }

    private static ObjectNode segmentRouting(ConfigNode device) throws UntranslatableException {
        ObjectNode routing = JSON.objectNode()
                .put("ipv4NodeSid", device.number("node-sid"))
                .put("ipv4Loopback", device.text("loopback"))
                .put("routerMac", device.text("router-mac"))
                .put("isEdgeRouter", device.text("role").equals("leaf"));
        routing.putArray("adjacencySids");
        ConfigNode pair = device.container("pair");
        if (pair.has("switch")) {
            routing.put("pairDeviceId", id(pair.text("switch")))
                    .put("pairLocalPort", Long.parseLong(pair.text("port")));
        }
        return routing;
    }

    /** A port has the gateways of all its VLANs. */
    private static ArrayNode interfaces(ConfigNode fabric, ConfigNode device, ConfigNode port)
            throws UntranslatableException {
        ObjectNode attached = JSON.objectNode().put("name", device.text("name") + "-" + port.text("number"));
        Set<String> vlans = new HashSet<>(port.texts("tagged"));
        if (!vlans.isEmpty()) {
            vlans.stream().map(Integer::valueOf).sorted().forEach(attached.putArray("vlan-tagged")::add);
        }
        for (String leaf : List.of("untagged", "native")) {
            if (port.has(leaf)) {
                attached.put("vlan-" + leaf, port.number(leaf));
                vlans.add(port.text(leaf));
            }
        }
        Set<String> gateways = new TreeSet<>();
        for (ConfigNode vlan : fabric.list(VLAN, "id")) {
            if (vlans.contains(vlan.path().elements().getLast().keys().get("id"))) {
                gateways.addAll(vlan.texts("gateway"));
            }
        }
        if (!gateways.isEmpty()) {
            gateways.forEach(attached.putArray("ips")::add);
        }
        return JSON.arrayNode().add(attached);
    }

    @Override
    public Omissions omissions() {
        return new Omissions()
                .always("It is a label for people.", "description")
                .ifUnused("The fabric has no controller.", "/proxy")
                .ifUnused("No port has this VLAN.", "/vlan");
    }
}
