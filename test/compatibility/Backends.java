import dev.trimtab.compatibility.NetDevice;
import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.open5gs.RealMongoDb;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;

/**
 * Runs the backends for record.sh: two SD-Cores, a Fleet manager, two devices and a MongoDB.
 *
 * <p>The arguments are this checkout, a folder for the device's files, and the address for all but the first core.
 */
void main(String[] args) throws Exception {
    SimulatedSdCore.start(19500);
    Relay.from(new InetSocketAddress(args[2], 19501), SimulatedSdCore.start().port());

    var clusters = new SimulatedClusters(1);
    Relay.from(new InetSocketAddress(args[2], 19443), URI.create(clusters.server().url()).getPort());

    var device = new Netconfd(Path.of(args[0]), Path.of(args[1], "device"));
    Relay.from(new InetSocketAddress(args[2], 19830), device.port());

    var office = NetDevice.start();
    office.configure("office", "/net/vlan[id=860]", "{\"name\": \"theirs\"}");
    Relay.from(new InetSocketAddress(args[2], 19339), office.port());

    var database = new RealMongoDb(Files.createDirectory(Path.of(args[1], "mongodb")));
    Runtime.getRuntime().addShutdownHook(new Thread(database::close));
    Relay.from(new InetSocketAddress(args[2], 19017), URI.create(database.endpoint("open5gs")).getPort());

    IO.println("the backends are ready");
    Thread.sleep(Duration.ofHours(1));
}
