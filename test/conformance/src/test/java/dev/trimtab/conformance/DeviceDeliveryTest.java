package dev.trimtab.conformance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of delivery at devices. */
@Tag("integration")
class DeviceDeliveryTest {
    @Test
    @Needs("netconfd")
    void netconfd(@TempDir Path folder) throws Exception {
        try (var device = new Netconfd(Program.HOME, folder.resolve("device"));
                Ncclient other = device.client();
                var operator = new Cells(folder.resolve("server"), device.port(), other)) {
            var model = JsonNodeFactory.instance.objectNode();
            model.putArray("source")
                    .addObject()
                    .put("file-name", "radio.yang")
                    .put("implemented", true)
                    .put("text", Netconfd.yang("radio"));
            operator.send("PUT", "/api/v1/models/radio/1.0.0", model.toString());
            String key = device.file("host-key.pub");
            var files = device.credentials(0)
                    .put(
                            "known_hosts",
                            operator.relays.stream()
                                    .map(relay -> "[127.0.0.1]:" + relay.port() + " " + key)
                                    .collect(Collectors.joining()));
            operator.send("PUT", "/system/v1.0.x/system/system/credentials/credential/lab/files", files.toString());
            operator.check("radio", "\"protocol\": \"netconf\", \"credentials\": \"lab\"");
        }
    }

    @Test
    @Tag("thorough")
    @Needs("lemming")
    void lemming(@TempDir Path folder) throws Exception {
        Program program = Program.installed("lemming");
        program.run("--models", folder.resolve("models").toString());
        try (var device = new LemmingDevice(program, folder);
                var operator = new Ports(folder.resolve("server"), device)) {
            operator.send("PUT", "/api/v1/models/openconfig/1.0.0", LemmingTest.model(folder.resolve("models/yang")));
            operator.check("openconfig", "\"tls\": false");
        }
    }

    @Test
    void simulator(@TempDir Path folder) throws Exception {
        try (var device = SimulatedDevice.start();
                var operator = new Interfaces(folder, device)) {
            operator.check("device", "\"tls\": false");
        }
    }

    private static final class Cells extends DeviceOperator {
        private final Ncclient other;

        Cells(Path folder, int port, Ncclient other) {
            super(folder, port);
            this.other = other;
        }

        @Override
        String path(int entry) {
            return "/radio/cell[id=" + entry + "]";
        }

        @Override
        String value(int entry, int variant) {
            return "{\"label\": \"v" + variant + "\"}";
        }

        private void edit(int entry, String leaves) {
            try {
                other.run(Ncclient.edit("candidate", "<cell><id>" + entry + "</id>" + leaves + "</cell>"), "<commit/>");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void plant(int entry) {
            edit(entry, "<label>v0</label><share>7</share>");
        }

        @Override
        public void editAsColleague(int entry, int variant) {
            edit(entry, "<label>v" + variant + "</label>");
        }

        @Override
        public String content(int entry) {
            try {
                return String.join(" ", other.read("running", "//cell[id=" + entry + "]/*"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class Ports extends DeviceOperator {
        private final LemmingDevice device;

        Ports(Path folder, LemmingDevice device) {
            super(folder, device.port());
            this.device = device;
        }

        @Override
        String path(int entry) {
            return LemmingTest.port("e" + entry);
        }

        @Override
        String value(int entry, int variant) {
            return LemmingTest.entry("e" + entry, "\"description\": \"v" + variant + "\"");
        }

        @Override
        public void plant(int entry) {
            device.configure(path(entry), LemmingTest.entry("e" + entry, "\"description\": \"v0\", \"mtu\": 1400"));
        }

        @Override
        public void editAsColleague(int entry, int variant) {
            device.configure(path(entry), value(entry, variant));
        }

        @Override
        public String content(int entry) {
            return device.configuration(path(entry) + "/config");
        }
    }

    private static final class Interfaces extends DeviceOperator {
        private final SimulatedDevice device;
        private long restarts;

        Interfaces(Path folder, SimulatedDevice device) {
            super(folder, device.port());
            this.device = device;
        }

        @Override
        String path(int entry) {
            return "/interfaces/interface[name=eth" + entry + "]";
        }

        @Override
        String value(int entry, int variant) {
            return "{\"description\": \"v" + variant + "\"}";
        }

        @Override
        public void plant(int entry) {
            device.configure("device", path(entry), "{\"description\": \"v0\", \"mtu\": 1400}");
        }

        @Override
        public void editAsColleague(int entry, int variant) {
            device.configure("device", path(entry), value(entry, variant));
        }

        @Override
        public long writes() {
            return device.sets() - restarts;
        }

        /** A new session begins with an empty Set, which has only the term. */
        @Override
        public void restart() {
            int before = device.sets();
            super.restart();
            await().until(() -> device.sets() > before);
            restarts++;
        }

        @Override
        public String content(int entry) {
            try {
                return new ObjectMapper()
                        .readTree(device.configuration("device").orElse("{}")).findParents("name").stream()
                                .filter(port -> port.path("name").asText().equals("eth" + entry))
                                .map(JsonNode::toString)
                                .collect(Collectors.joining());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
