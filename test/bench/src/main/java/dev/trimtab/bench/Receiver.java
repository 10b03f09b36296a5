package dev.trimtab.bench;

import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.PathElem;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A backend of any number of targets that accepts everything at once, and notes when it is called. */
final class Receiver extends gNMIGrpc.gNMIImplBase implements AutoCloseable {

    static final String REFUSED = "refuse";

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int VALUES_A_MESSAGE = 100;

    private final Server server;
    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Long> calls = new LinkedBlockingQueue<>();
    private final AtomicLong reported = new AtomicLong();
    private final boolean reports;
    private volatile boolean closed;
    private volatile boolean refuses;

    /** @param reports whether it also reports as much as the server takes */
    Receiver(boolean reports) {
        this.reports = reports;
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .executor(Executors.newVirtualThreadPerTaskExecutor())
                    .addService(this)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("the receiver cannot be started", e);
        }
    }

    /** From now on it refuses a Set that has {@link #REFUSED} in it. */
    Receiver refusing() {
        refuses = true;
        return this;
    }

    int port() {
        return server.getPort();
    }

    /** Forgets the calls so far. */
    void clear() {
        called.clear();
        calls.clear();
    }

    /** When the next call came, as {@link System#nanoTime} tells it. */
    long awaitCall() {
        try {
            Long time = calls.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (time == null) {
                throw new IllegalStateException("the backend was not called");
            }
            return time;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns when so many targets have got a change. */
    void awaitTargets(int count) {
        while (called.size() < count) {
            awaitCall();
        }
    }

    /** Values that it has reported. */
    long reported() {
        return reported.get();
    }

    @Override
    public void set(SetRequest request, StreamObserver<SetResponse> answer) {
        long time = System.nanoTime();
        if (refuses && request.toString().contains(REFUSED)) {
            answer.onError(
                    Status.INVALID_ARGUMENT.withDescription("it is refused").asException());
            return;
        }
        answer.onNext(SetResponse.newBuilder().setPrefix(request.getPrefix()).build());
        answer.onCompleted();
        called.add(request.getPrefix().getTarget());
        calls.add(time);
    }

    @Override
    public StreamObserver<SubscribeRequest> subscribe(StreamObserver<SubscribeResponse> answer) {
        var call = (ServerCallStreamObserver<SubscribeResponse>) answer;
        if (reports) {
            call.setOnReadyHandler(() -> report(call));
        }
        return new StreamObserver<>() {
            @Override
            public void onNext(SubscribeRequest request) {}

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }

    private void report(ServerCallStreamObserver<SubscribeResponse> call) {
        while (!closed && !call.isCancelled() && call.isReady()) {
            var news =
                    Notification.newBuilder().setTimestamp(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
            for (int i = 0; i < VALUES_A_MESSAGE; i++) {
                long value = reported.getAndIncrement();
                news.addUpdate(Update.newBuilder()
                        .setPath(Path.newBuilder()
                                .addElem(PathElem.newBuilder()
                                        .setName("counter")
                                        .putKey("n", Long.toString(value % 10_000)))
                                .addElem(PathElem.newBuilder().setName("value")))
                        .setVal(TypedValue.newBuilder().setUintVal(value & 0xffffffffL)));
            }
            call.onNext(SubscribeResponse.newBuilder().setUpdate(news).build());
        }
    }

    @Override
    public void close() {
        closed = true;
        server.shutdownNow();
    }
}
