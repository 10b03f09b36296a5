package dev.trimtab.bench;

import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Counts the requests of one change to a shared device, and the bytes that they read, through a proxy in front of the simulator. */
final class ExchangeBench extends gNMIGrpc.gNMIImplBase {
    private static final int CHANGES = 50;

    /** The Set and its read-back. */
    private static final int WITHOUT_READING_FIRST = 2;

    private final gNMIGrpc.gNMIBlockingStub device;
    private final AtomicLong exchanges = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    private ExchangeBench(ManagedChannel channel) {
        device = gNMIGrpc.newBlockingStub(channel);
    }

    static Row run(Path folder, int interfaces) {
        try (var device = SimulatedDevice.start();
                ServerProcess server = Processes.server(folder);
                var clients = new Clients(server)) {
            device.configure(
                    "router",
                    "/interfaces",
                    IntStream.range(0, interfaces)
                            .mapToObj(i -> "{\"name\": \"eth" + i + "\", \"mtu\": 1400}")
                            .collect(Collectors.joining(",", "{\"interface\": [", "]}")));
            ManagedChannel channel = Client.channel(device.port());
            var counter = new ExchangeBench(channel);
            Server proxy = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(counter)
                    .build()
                    .start();
            try {
                return counter.measure(clients, proxy.getPort(), interfaces);
            } finally {
                proxy.shutdownNow();
                channel.shutdownNow();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Row measure(Clients clients, int port, int interfaces) {
        clients.rest("PUT", "/api/v1/models/device/1.0.0", new DeviceModel().upload(), "");
        clients.set("system", "/system/targets/target[name=router]", """
                {"model": "device", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false, "drift-interval": 86400}}""".formatted(port));
        clients.set("router", "/interfaces/interface[name=eth" + CHANGES + "]/mtu", "9000");
        // The first drift check is repeated until it succeeds, and must not be counted.
        Instant deadline = Instant.now().plusSeconds(60);
        while (!clients.rest("GET", "/api/v1/targets/router/drift", "", "")
                .body()
                .path("known")
                .asBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("the device is not compared");
            }
        }
        exchanges.set(0);
        bytes.set(0);
        for (int i = 0; i < CHANGES; i++) {
            clients.set("router", "/interfaces/interface[name=eth" + i + "]/mtu", "9000");
        }
        double each = exchanges.doubleValue() / CHANGES;
        return new Row(
                "south.exchanges",
                interfaces + " interfaces, " + bytes.get() / CHANGES + " bytes read",
                each,
                "requests",
                null,
                "Set and read-back",
                each / WITHOUT_READING_FIRST,
                "one more at most",
                each <= WITHOUT_READING_FIRST + 1);
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> answer) {
        forward(() -> device.get(request), answer);
    }

    @Override
    public void set(SetRequest request, StreamObserver<SetResponse> answer) {
        forward(() -> device.set(request), answer);
    }

    private <T extends com.google.protobuf.Message> void forward(Supplier<T> call, StreamObserver<T> answer) {
        exchanges.incrementAndGet();
        try {
            T response = call.get();
            bytes.addAndGet(response.getSerializedSize());
            answer.onNext(response);
            answer.onCompleted();
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }
}
