package dev.trimtab.compatibility;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A gNMI device with the recordings' model {@code net}. */
public final class NetDevice {
    private NetDevice() {}

    public static SimulatedDevice start() throws IOException {
        String yang = Files.readString(
                        Path.of(System.getProperty("trimtab.home"), "test/compatibility/input/net/net.yang"))
                .replaceFirst("import ietf-inet-types[^}]*}", "")
                .replace("inet:ip-address", "string");
        return SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(
                        new ModelId("net", "1.0.0"), "Net", List.of(new YangSource("net.yang", yang, true)))),
                0);
    }
}
