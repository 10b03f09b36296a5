package dev.trimtab.api.gnmi;

import dev.trimtab.api.memory.OpenRequest;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.ext.Extension;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The sending side of one stream: waits while the client does not take what was sent already, and gives up on a client that has
 * stalled, so that a stream never holds more than gRPC's own small buffer.
 *
 * <p>Used by the stream's one thread.
 */
final class Outbox {

    private final ServerCallStreamObserver<SubscribeResponse> observer;
    private final Duration stallMax;
    private final OpenRequest memory;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ready = lock.newCondition();
    private long notifications;

    /** To be made before the call's method returns: gRPC takes handlers only until then. */
    Outbox(ServerCallStreamObserver<SubscribeResponse> observer, Duration stallMax, OpenRequest memory) {
        this.memory = memory;
        this.observer = observer;
        this.stallMax = stallMax;
        observer.setOnReadyHandler(this::onReady);
    }

    private void onReady() {
        lock.lock();
        try {
            ready.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Sends at once; {@link #awaitRoom} comes before the next one. */
    void send(Notification notification, List<Extension> extensions) {
        notifications++;
        send(SubscribeResponse.newBuilder()
                .setUpdate(notification)
                .addAllExtension(extensions)
                .build());
    }

    /** Sends a response that has nothing but an extension. */
    void send(Extension extension) throws InterruptedException {
        send(SubscribeResponse.newBuilder().addExtension(extension).build());
        awaitRoom();
    }

    /** The number of notifications that were sent. */
    long notifications() {
        return notifications;
    }

    /** Says that everything that was there when the client asked has been sent. */
    void sync(List<Extension> extensions) throws InterruptedException {
        send(SubscribeResponse.newBuilder()
                .setSyncResponse(true)
                .addAllExtension(extensions)
                .build());
        awaitRoom();
    }

    private void send(SubscribeResponse response) {
        memory.unsent(response.getSerializedSize());
        observer.onNext(response);
    }

    /**
     * Waits until the client has taken what was sent. Meanwhile only its bytes are kept, not its objects.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled} when the client has stalled
     */
    void awaitRoom() throws InterruptedException {
        if (!observer.isReady()) {
            awaitReady();
        }
        memory.unsent(0);
    }

    private void awaitReady() throws InterruptedException {
        long nanos = stallMax.toNanos();
        lock.lockInterruptibly();
        try {
            while (!observer.isReady()) {
                if (nanos <= 0) {
                    throw new Failure.Throttled(
                                    "the client has read nothing for " + stallMax.toSeconds() + " s; subscribe again",
                                    Duration.ofSeconds(1))
                            .asException();
                }
                nanos = ready.awaitNanos(nanos);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Says that the stream has nothing to send for now, so that it holds no memory for that. */
    void idle() {
        memory.release();
    }

    void complete() {
        if (!observer.isCancelled()) {
            observer.onCompleted();
        }
    }

    void fail(StatusRuntimeException status) {
        if (!observer.isCancelled()) {
            observer.onError(status);
        }
    }
}
