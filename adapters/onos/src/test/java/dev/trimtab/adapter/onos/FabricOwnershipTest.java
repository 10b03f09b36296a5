package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.fixtures.onos.SimulatedOnos;
import dev.trimtab.model.Path;
import dev.trimtab.plugin.fabric.FabricPlugin;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter {@code onos} keeps the contract of the kit for the model {@code fabric}. Each entry is a switch. */
final class FabricOwnershipTest implements Subject {
    private final SimulatedOnos onos = new SimulatedOnos();

    @AfterEach
    void stop() {
        onos.close();
    }

    @Test
    void nothingIsDestroyedByAccident(@TempDir java.nio.file.Path folder) throws IOException {
        var context = new FakeContext(AdapterModel.load(new FabricPlugin().describe()), folder);
        OwnershipContract.check(this, context, 1, Scale.of(1, 5));
    }

    @Test
    void keepsTheRulesOfDelivery(@TempDir java.nio.file.Path folder) throws Exception {
        DeliveryContract.check(this, new FakeContext(AdapterModel.load(new FabricPlugin().describe()), folder));
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        return new OnosAdapter().start(context);
    }

    @Override
    public String configuration(SortedMap<Integer, Integer> variants) {
        return "{\"trimtab-fabric:controller\": \"%s\", \"trimtab-fabric:switch\": %s}"
                .formatted(
                        onos.endpoint(),
                        variants.entrySet().stream()
                                .map(one -> """
            {"name": "leaf%1$d", "role": "leaf", "address": "10.128.%2$d.1%1$d", "pipeconf": "fabric", "node-sid": 10%1$d,
             "loopback": "192.168.0.1%1$d", "router-mac": "00:aa:00:00:00:1%1$d"}""".formatted(one.getKey(), one.getValue()))
                                .toList());
    }

    /** The switch has a position and a port that the configuration does not name. */
    @Override
    public void plant(int entry, boolean isMarked) {
        JsonNodeFactory json = JsonNodeFactory.instance;
        onos.put(
                "devices",
                "device:leaf" + entry,
                "basic",
                json.objectNode()
                        .put("name", "leaf" + entry)
                        .put("managementAddress", "grpc://10.128.0.1" + entry + ":9339?device_id=1")
                        .put("driver", "stratum-tofino")
                        .put("pipeconf", "fabric")
                        .put("latitude", 50 + entry));
        onos.put(
                "ports",
                "device:leaf" + entry + "/9",
                "interfaces",
                json.arrayNode().add(json.objectNode().put("name", "theirs").put("vlan-untagged", 9)));
    }

    @Override
    public Map<String, Held> objects(int entry) {
        String device = "device:leaf" + entry;
        Map<String, Held> objects = new TreeMap<>();
        for (String key : List.of("basic", "segmentrouting")) {
            if (!onos.key("devices", device, key).isMissingNode()) {
                objects.put(
                        device + " " + key,
                        new Held(
                                Path.ROOT,
                                onos.key("devices", device, key)
                                        .path("latitude")
                                        .asText()));
            }
        }
        JsonNode port = onos.key("ports", device + "/9", "interfaces");
        if (!port.isMissingNode()) {
            objects.put(device + "/9", new Held(Path.ROOT, port.toString()));
        }
        return objects;
    }

    @Override
    public boolean holds(int entry, int variant) {
        return onos.key("devices", "device:leaf" + entry, "basic")
                .path("managementAddress")
                .asText()
                .contains("10.128." + variant + ".");
    }
}
