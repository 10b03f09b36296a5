package dev.trimtab.bench;

import com.google.protobuf.ByteString;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.SetOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** A gNMI client of the bench, on one channel; thread-safe. */
final class Client implements AutoCloseable {
    private static final Extension DRY_RUN =
            SetExtension.of(SetOptions.newBuilder().setDryRun(true).build());

    private final ManagedChannel channel;
    private final gNMIGrpc.gNMIBlockingStub stub;

    Client(ServerProcess server) {
        channel = channel(server.gnmiPort());
        var credentials = new Metadata();
        credentials.put(Metadata.Key.of("username", Metadata.ASCII_STRING_MARSHALLER), "admin");
        credentials.put(Metadata.Key.of("password", Metadata.ASCII_STRING_MARSHALLER), server.password());
        stub = gNMIGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(credentials));
    }

    /** A client of an adapter, which asks nobody who they are. */
    Client(int port) {
        channel = channel(port);
        stub = gNMIGrpc.newBlockingStub(channel);
    }

    static ManagedChannel channel(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .maxInboundMessageSize(64 << 20)
                .build();
    }

    Channel channel() {
        return channel;
    }

    /** Adds a target whose list has {@code entries} entries, in Sets of 5,000. */
    void addTarget(String target, int entries) {
        send(update(
                "system", "/system/targets/target[name=" + target + "]", "{\"model\":\"flat\",\"version\":\"1.0.0\"}"));
        for (int first = 0; first < entries; first += 5000) {
            addEntries(target, first, Math.min(entries, first + 5000));
        }
    }

    /** Adds the entries {@code from} to {@code to}, exclusive, in one Set. */
    void addEntries(String target, int from, int to) {
        send(update(target, "/", Workload.FLAT.json(from, to)));
    }

    /** Deletes one leaf of each of the first {@code entries} entries, in one Set. */
    void deleteLeaves(String target, int entries) {
        SetRequest.Builder request = deletion(target);
        for (int i = 0; i < entries; i++) {
            request.addDelete(GnmiPaths.encode(Path.parse(leaf(i))));
        }
        send(request);
    }

    void deleteEntries(String target) {
        send(deletion(target).addDelete(GnmiPaths.encode(Path.parse("/y"))));
    }

    private static SetRequest.Builder deletion(String target) {
        return SetRequest.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target));
    }

    void setLeaf(String target, int entry, String value) {
        send(update(target, leaf(entry), '"' + value + '"'));
    }

    /** Sets a leaf of the targets {@code d0}, {@code d1} and so on in one transaction, and returns when their backends have applied it. */
    void setLeafOfAll(int targets, String value) {
        var options = SetOptions.newBuilder().setSynchronous(true);
        options.getApplyTimeoutBuilder().setSeconds(300);
        SetRequest.Builder request = SetRequest.newBuilder().addExtension(SetExtension.of(options.build()));
        Update update = update("", leaf(0), '"' + value + '"').getUpdate(0);
        for (int i = 0; i < targets; i++) {
            request.addUpdate(
                    update.toBuilder().setPath(update.getPath().toBuilder().setTarget("d" + i)));
        }
        send(request);
    }

    /** A dry run of {@link #setLeaf}. */
    void checkLeaf(String target, int entry, String value) {
        send(update(target, leaf(entry), '"' + value + '"').addExtension(DRY_RUN));
    }

    /** Subscribes to the changes of one leaf; {@code heard} is called for the sync response and for each update after it. */
    void subscribe(String target, int entry, Runnable heard) {
        subscribe(target, leaf(entry), _ -> heard.run());
    }

    /** The same for any path. */
    void subscribe(String target, String path, Consumer<SubscribeResponse> heard) {
        var list = SubscriptionList.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target))
                .setUpdatesOnly(true)
                .addSubscription(Subscription.newBuilder()
                        .setPath(GnmiPaths.encode(Path.parse(path)))
                        .setMode(SubscriptionMode.ON_CHANGE));
        gNMIGrpc.newStub(stub.getChannel())
                .subscribe(new StreamObserver<>() {
                    @Override
                    public void onNext(SubscribeResponse response) {
                        heard.accept(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        if (!channel.isShutdown()) {
                            System.err.println("a subscription has ended: " + failure);
                        }
                    }

                    @Override
                    public void onCompleted() {}
                })
                .onNext(SubscribeRequest.newBuilder().setSubscribe(list).build());
    }

    GetResponse get(GetRequest request) {
        return stub.get(request);
    }

    static GetRequest getLeaf(String target, int entry) {
        return GetRequest.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target))
                .addPath(GnmiPaths.encode(Path.parse(leaf(entry))))
                .setEncoding(Encoding.JSON_IETF)
                .build();
    }

    static String leaf(int entry) {
        return "/y[a=" + entry + "]/b";
    }

    void set(String target, String path, String json) {
        send(update(target, path, json));
    }

    private void send(SetRequest.Builder request) {
        stub.set(request.build());
    }

    static SetRequest.Builder update(String target, String path, String json) {
        return SetRequest.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target))
                .addUpdate(Update.newBuilder()
                        .setPath(GnmiPaths.encode(Path.parse(path)))
                        .setVal(TypedValue.newBuilder()
                                .setJsonIetfVal(ByteString.copyFrom(json.getBytes(StandardCharsets.UTF_8)))));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
