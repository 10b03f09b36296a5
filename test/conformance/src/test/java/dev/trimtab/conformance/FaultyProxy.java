package dev.trimtab.conformance;

import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A gNMI proxy on loopback that spoils one Set when it is told to. Sets reach the device one at a time. */
final class FaultyProxy extends gNMIGrpc.gNMIImplBase implements AutoCloseable {
    /** What happens to the next Set. */
    enum Fault {
        /** It does not reach the device. */
        UNAVAILABLE,
        /** The device makes it, and the answer is lost. */
        LOST_ANSWER,
        /** It times out, as do its repetitions, and reaches the device just after the next different one. */
        LATE,
        /** It is refused with the code UNKNOWN. */
        REFUSED
    }

    private final Supplier<gNMIGrpc.gNMIBlockingStub> device;
    private final int port;
    private Server server;
    private @Nullable Fault next;
    private @Nullable SetRequest late;
    private boolean isLateHeld;

    /** @param device gives a stub with a fresh deadline */
    FaultyProxy(Supplier<gNMIGrpc.gNMIBlockingStub> device) throws IOException {
        this.device = device;
        this.server = listen(0);
        this.port = server.getPort();
    }

    private Server listen(int at) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), at))
                .addService(this)
                .build()
                .start();
    }

    int port() {
        return port;
    }

    synchronized void spoilNext(Fault fault) {
        next = fault;
    }

    /** Whether the fault has happened. */
    synchronized boolean hasSpoiled() {
        return next == null;
    }

    /** Lets Sets through again; the late one follows the first of them. */
    synchronized void release() {
        isLateHeld = false;
    }

    /** Ends all connections until {@link #resume}. */
    void cut() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    void resume() throws IOException {
        server = listen(port);
    }

    @Override
    public synchronized void set(SetRequest request, StreamObserver<SetResponse> answer) {
        Fault fault = next;
        next = null;
        answer(answer, () -> switch (fault) {
            case null -> forward(request);
            case UNAVAILABLE -> throw Status.UNAVAILABLE.asRuntimeException();
            case REFUSED ->
                throw Status.UNKNOWN.withDescription("not this time").asRuntimeException();
            case LOST_ANSWER -> {
                forward(request);
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            }
            case LATE -> {
                late = request;
                isLateHeld = true;
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            }
        });
    }

    private SetResponse forward(SetRequest request) {
        if (isLateHeld) {
            throw Status.DEADLINE_EXCEEDED.asRuntimeException();
        }
        SetResponse response = device.get().set(request);
        SetRequest overtaken = late;
        late = null;
        try {
            if (overtaken != null) {
                device.get().set(overtaken);
            }
        } catch (StatusRuntimeException _) {
            // The device may refuse it by now. Nobody hears the answer.
        }
        return response;
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> answer) {
        answer(answer, () -> device.get().get(request));
    }

    @Override
    public StreamObserver<SubscribeRequest> subscribe(StreamObserver<SubscribeResponse> answer) {
        gNMIGrpc.gNMIBlockingStub stub = device.get();
        return ClientCalls.asyncBidiStreamingCall(
                stub.getChannel().newCall(gNMIGrpc.getSubscribeMethod(), stub.getCallOptions()), answer);
    }

    private static <A> void answer(StreamObserver<A> answer, Supplier<A> call) {
        try {
            answer.onNext(call.get());
            answer.onCompleted();
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
