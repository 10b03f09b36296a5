package dev.trimtab.conformance;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The device as a process, with a client through which others configure it and see what it has. */
final class LemmingDevice implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Pattern ADDRESS = Pattern.compile("device at 127\\.0\\.0\\.1:(\\d+)");

    private final Program program;
    private final java.nio.file.Path printed;
    private final int port;
    private final ManagedChannel channel;
    private Process process;

    /** @param folder for what it prints */
    LemmingDevice(Program program, java.nio.file.Path folder) throws IOException {
        this.program = program;
        this.printed = folder.resolve("device.log");
        this.process = program.startInto(printed, "--port", "0");
        this.port = awaitPort();
        this.channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    private int awaitPort() throws IOException {
        await().atMost(PATIENCE)
                .until(() -> ADDRESS.matcher(Files.readString(printed)).find());
        Matcher address = ADDRESS.matcher(Files.readString(printed));
        return address.find() ? Integer.parseInt(address.group(1)) : 0;
    }

    int port() {
        return port;
    }

    /** A client of its own, which waits while the device starts. */
    gNMIGrpc.gNMIBlockingStub stub(Duration deadline) {
        channel.resetConnectBackoff();
        return gNMIGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** On the same port again, with nothing of what it had. */
    void startEmpty() throws IOException {
        process = program.startInto(printed, "--port", Integer.toString(port));
        awaitPort();
    }

    /** Somebody who is not this server merges a value into what is there. */
    void configure(String path, String json) {
        var value = TypedValue.newBuilder().setJsonIetfVal(ByteString.copyFromUtf8(json));
        gNMIGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .set(SetRequest.newBuilder()
                        .setPrefix(dev.trimtab.proto.gnmi.Path.getDefaultInstance())
                        .addUpdate(Update.newBuilder()
                                .setPath(GnmiPaths.encode(Path.parse(path)))
                                .setVal(value))
                        .build());
    }

    /** Every leaf at and below a path. */
    String configuration(String path) {
        var answer = new Leaves();
        StreamObserver<SubscribeRequest> request = gNMIGrpc.newStub(channel).subscribe(answer);
        request.onNext(SubscribeRequest.newBuilder()
                .setSubscribe(SubscriptionList.newBuilder()
                        .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setOrigin(GnmiPrefix.NATIVE_ORIGIN))
                        .setMode(SubscriptionList.Mode.ONCE)
                        .addSubscription(Subscription.newBuilder().setPath(GnmiPaths.encode(Path.parse(path)))))
                .build());
        request.onCompleted();
        return answer.all.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** A line for each leaf. */
    private static final class Leaves implements StreamObserver<SubscribeResponse> {
        private final TreeMap<String, String> leaves = new TreeMap<>();
        private final CompletableFuture<String> all = new CompletableFuture<>();

        @Override
        public void onNext(SubscribeResponse response) {
            Notification told = response.getUpdate();
            told.getUpdateList()
                    .forEach(one -> leaves.put(
                            GnmiPaths.decode(told.getPrefix(), one.getPath()).toString(),
                            one.getVal().toString().strip()));
            if (response.getSyncResponse()) {
                all.complete(String.join(
                        "\n",
                        leaves.entrySet().stream()
                                .map(leaf -> leaf.getKey() + " " + leaf.getValue())
                                .toList()));
            }
        }

        @Override
        public void onError(Throwable failure) {
            all.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            all.complete("");
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.destroyForcibly();
    }
}
