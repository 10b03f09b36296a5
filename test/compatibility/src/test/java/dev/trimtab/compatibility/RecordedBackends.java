package dev.trimtab.compatibility;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.kubernetes.FleetStandIn;
import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The backends that {@code Backends.java} ran for a recording, at their recorded addresses. */
final class RecordedBackends implements AutoCloseable {
    private static final Path HOME = Path.of(System.getProperty("trimtab.home"));
    private static final int CORE_PORT = 19501;
    private static final int FLEET_PORT = 19443;
    private static final int DEVICE_PORT = 19830;
    private static final String CLUSTER = "edge-01";

    private final SimulatedClusters clusters = new SimulatedClusters(1);
    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final List<Relay> relays = new ArrayList<>();
    private final Netconfd device;

    /** Fleet has the recorded release, and the core is empty. */
    RecordedBackends(Release release, Path folder) throws IOException, InterruptedException {
        new ObjectMapper()
                .readTree(folder.resolve("backends/helmops.json").toFile())
                .required("items")
                .forEach(one -> clusters.server().store().apply(FleetStandIn.HELM_OP, (ObjectNode) one));
        clusters.fleet().reconcileAll();
        relay(release, FLEET_PORT, URI.create(clusters.server().url()).getPort());
        relay(release, CORE_PORT, core.port());
        device = startDevice(folder.resolve("backends"));
        relay(release, DEVICE_PORT, device.port());
    }

    private void relay(Release release, int recordedPort, int port) {
        relays.add(Relay.from(new InetSocketAddress(release.backendHost(), recordedPort), port));
    }

    /** It has kept the unconfirmed power, so that only the server can undo that. */
    static Netconfd startDevice(Path folder) throws IOException, InterruptedException {
        Files.setPosixFilePermissions(folder.resolve("host-key"), PosixFilePermissions.fromString("rw-------"));
        Files.writeString(folder.resolve("startup.xml"), """
                <config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">
                  <radio xmlns="urn:example:radio"><name>roof</name><power>30</power></radio>
                </config>""");
        return new Netconfd(HOME, folder);
    }

    SimulatedSdCore core() {
        return core;
    }

    /** The chart version of each release on the cluster. */
    Map<String, String> runningReleases() {
        return clusters.fleet().running(CLUSTER);
    }

    Netconfd device() {
        return device;
    }

    @Override
    public void close() {
        relays.forEach(Relay::close);
        clusters.close();
        core.close();
        device.close();
    }
}
