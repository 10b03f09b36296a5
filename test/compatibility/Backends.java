import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.compatibility.NetDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.HomeCall;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.open5gs.RealMongoDb;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.testing.SimulatedProxy;

/**
 * Runs the backends for record.sh: two SD-Cores, a Fleet manager, three devices, a proxy and a MongoDB.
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

    var second = NetDevice.start();
    Relay.from(new InetSocketAddress(args[2], 19340), second.port());
    Relay.from(new InetSocketAddress(args[2], 19380), new SimulatedProxy(Map.of("10.0.0.1:9339", office.port())).url().getPort());

    // The script asks for edits by hand at /TARGET and /second/TARGET, and for calls at /call-home.
    var control = HttpServer.create(new InetSocketAddress(args[2], 19301), 0);
    control.createContext("/", exchange -> edit(office, exchange));
    control.createContext("/second/", exchange -> edit(second, exchange));
    control.createContext("/call-home", exchange -> {
        Thread.startVirtualThread(() -> keepCalling(device.port()));
        exchange.sendResponseHeaders(204, -1);
    });
    control.start();

    var database = new RealMongoDb(Files.createDirectory(Path.of(args[1], "mongodb")));
    Runtime.getRuntime().addShutdownHook(new Thread(database::close));
    Relay.from(new InetSocketAddress(args[2], 19017), URI.create(database.endpoint("open5gs")).getPort());

    IO.println("the backends are ready");
    Thread.sleep(Duration.ofHours(1));
}

void edit(SimulatedDevice device, HttpExchange exchange) throws IOException {
    String target = Path.of(exchange.getRequestURI().getPath()).getFileName().toString();
    device.configure(target, "/net", new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    exchange.sendResponseHeaders(204, -1);
}

void keepCalling(int devicePort) {
    while (true) {
        try (var call = new HomeCall(devicePort, 19334)) {
            do {
                Thread.sleep(Duration.ofMillis(500));
            } while (call.isOpen());
        } catch (IOException | InterruptedException _) {
            return; // the server has ended
        }
    }
}
