package dev.trimtab.adapter.kit;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.SubscriptionList;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * One Subscribe: ONCE, or STREAM with ON_CHANGE. A client that reads slowly gets fewer notifications, each with what changed since the
 * one before; nothing waits in memory for it. A target that has no configuration yet has nothing to tell, and may begin later.
 */
final class SubscribeCall implements StreamObserver<SubscribeRequest> {
    private final ServerCallStreamObserver<SubscribeResponse> observer;
    private final AdapterTargets targets;
    private final int subscriptionsMax;
    private final LongSupplier clock;

    /** Has a permit whenever the target may have changed, the client can take more, or has left. */
    private final Semaphore news = new Semaphore(0);

    private boolean isBegun;
    private boolean isEnded;

    /** @param clock the present time in nanoseconds, for the notifications */
    SubscribeCall(
            ServerCallStreamObserver<SubscribeResponse> observer,
            AdapterTargets targets,
            int subscriptionsMax,
            LongSupplier clock) {
        this.observer = observer;
        this.targets = targets;
        this.subscriptionsMax = subscriptionsMax;
        this.clock = clock;
        observer.setOnReadyHandler(news::release);
        observer.setOnCancelHandler(news::release);
    }

    @Override
    public void onNext(SubscribeRequest request) {
        try {
            if (isBegun || !request.hasSubscribe()) {
                throw new Failure.Malformed(
                                dev.trimtab.model.Path.ROOT, "a stream begins with one subscription and has no other")
                        .asException();
            }
            isBegun = true;
            begin(
                    request.getSubscribe(),
                    SetExtension.stateOnly(request.getExtensionList()).isPresent());
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** The client says no more; what it subscribed to goes on. */
    @Override
    public void onCompleted() {
        if (!isBegun) {
            end(observer::onCompleted);
        }
    }

    @Override
    public void onError(Throwable cancelled) {
        news.release();
    }

    private void begin(SubscriptionList list, boolean isStateOnly) {
        TargetId target = AdapterTargets.id(list.getPrefix().getTarget());
        var leaves = new SubscribedLeaves(list, isStateOnly, subscriptionsMax);
        Thread.ofVirtual().name("subscribe-" + target).start(() -> {
            Runnable unfollow = targets.follow(changed -> {
                if (changed.equals(target)) {
                    news.release();
                }
            });
            try {
                stream(target, list, leaves);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                fail(e);
            } finally {
                unfollow.run();
            }
        });
    }

    private void stream(TargetId target, SubscriptionList list, SubscribedLeaves leaves) throws InterruptedException {
        send(target, leaves, !list.getUpdatesOnly());
        say(SubscribeResponse.newBuilder().setSyncResponse(true));
        if (list.getMode() == SubscriptionList.Mode.ONCE) {
            end(observer::onCompleted);
        }
        while (!isOver()) {
            news.acquire();
            news.drainPermits();
            if (observer.isReady()) {
                send(target, leaves, true);
            }
        }
    }

    private void send(TargetId target, SubscribedLeaves leaves, boolean isWanted) {
        for (Notification changes : leaves.changes(targets, target, clock.getAsLong())) {
            if (isWanted) {
                say(SubscribeResponse.newBuilder().setUpdate(changes));
            }
        }
    }

    private void fail(RuntimeException e) {
        end(() -> observer.onError(Statuses.of(e)));
    }

    private synchronized void say(SubscribeResponse.Builder response) {
        if (!isOver()) {
            observer.onNext(response.build());
        }
    }

    /** Ends the call in one way only; the client may send something wrong while the stream runs. */
    private synchronized void end(Runnable last) {
        if (!isOver()) {
            isEnded = true;
            last.run();
            news.release();
        }
    }

    private synchronized boolean isOver() {
        return isEnded || observer.isCancelled();
    }
}
