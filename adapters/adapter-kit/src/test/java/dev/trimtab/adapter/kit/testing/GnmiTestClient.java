package dev.trimtab.adapter.kit.testing;

import com.google.protobuf.ByteString;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.MasterArbitration;
import dev.trimtab.proto.gnmi.ext.Uint128;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;

/** A gNMI client of one target over a real channel. */
public final class GnmiTestClient implements AutoCloseable {
    private final ManagedChannel channel;
    private final String target;

    public GnmiTestClient(int port, String target) {
        this.channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        this.target = target;
    }

    public SetResponse update(String path, String json) {
        return set(request().addUpdate(value(path, json)));
    }

    public SetResponse replace(String path, String json) {
        return set(request().addReplace(value(path, json)));
    }

    public SetResponse delete(String path) {
        return set(request().addDelete(path(path)));
    }

    /** A replace of everything by the master of a term. */
    public SetResponse replaceAs(long term, String json) {
        var election = MasterArbitration.newBuilder()
                .setElectionId(Uint128.newBuilder().setLow(term));
        return set(request()
                .addReplace(value("/", json))
                .addExtension(Extension.newBuilder().setMasterArbitration(election)));
    }

    public SetResponse set(SetRequest.Builder request) {
        return stub().set(request.build());
    }

    /** The first value at {@code path}, as JSON_IETF. */
    public String get(String path) {
        var request = GetRequest.newBuilder()
                .setPrefix(Path.newBuilder().setTarget(target))
                .addPath(path(path))
                .setEncoding(Encoding.JSON_IETF)
                .build();
        return stub().get(request)
                .getNotification(0)
                .getUpdate(0)
                .getVal()
                .getJsonIetfVal()
                .toStringUtf8();
    }

    /** Follows a path; {@link Followed} is what the client knows of it. */
    public Followed follow(String path, SubscriptionList.Mode mode) {
        var followed = new Followed();
        StreamObserver<SubscribeRequest> request =
                gNMIGrpc.newStub(channel).withWaitForReady().subscribe(followed);
        request.onNext(SubscribeRequest.newBuilder()
                .setSubscribe(SubscriptionList.newBuilder()
                        .setPrefix(Path.newBuilder().setTarget(target))
                        .addSubscription(Subscription.newBuilder().setPath(path(path)))
                        .setMode(mode)
                        .setEncoding(Encoding.JSON_IETF))
                .build());
        return followed;
    }

    public SetRequest.Builder request() {
        return SetRequest.newBuilder().setPrefix(Path.newBuilder().setTarget(target));
    }

    public gNMIGrpc.gNMIBlockingStub stub() {
        return gNMIGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    public ManagedChannel channel() {
        return channel;
    }

    public static Update value(String path, String json) {
        return Update.newBuilder()
                .setPath(path(path))
                .setVal(TypedValue.newBuilder().setJsonIetfVal(ByteString.copyFromUtf8(json)))
                .build();
    }

    private static Path path(String text) {
        return GnmiPaths.encode(dev.trimtab.model.Path.parse(text));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
