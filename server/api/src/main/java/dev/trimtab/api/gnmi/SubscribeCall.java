package dev.trimtab.api.gnmi;

import dev.trimtab.api.memory.OpenRequest;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.queries.past.PastService;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of one Subscribe: the list that begins it, polls, half-close and cancel.
 *
 * <p>A virtual thread answers; this side only tells it what came. After a half-close ONCE completes, POLL answers the polls it has and
 * completes, and STREAM goes on until it is cancelled. Messages are taken one at a time, so a client cannot pile up polls.
 */
final class SubscribeCall implements StreamObserver<SubscribeRequest> {
    private final Services services;
    private final Supplier<Principal> principal;
    private final ServerCallStreamObserver<SubscribeResponse> responses;
    private final Outbox outbox;
    private final String user = Caller.principal().subject();
    private final OpenRequest memory = CallMemory.request();
    private final CallMetadata.Given given = CallMetadata.given();
    private final BlockingQueue<Inbound> inbound = new LinkedBlockingQueue<>();
    private @Nullable SubscriptionPlan plan;
    private @Nullable Thread thread;
    private volatile @Nullable RuntimeException violation;

    private enum Inbound {
        POLL,
        END
    }

    /**
     * What all streams of a server share.
     *
     * @param stallMax longest time a client may read nothing
     * @param running counts the streams
     */
    record Services(
            Requests requests,
            ReadService reads,
            PastService past,
            TransactionService transactions,
            InstantSource clock,
            Duration stallMax,

            Deltas deltas,
            Shares running,
            RequestMemory memory) {}

    /** To be made before the call's method returns. */
    SubscribeCall(
            Services services, Supplier<Principal> principal, ServerCallStreamObserver<SubscribeResponse> responses) {
        this.services = services;
        this.principal = principal;
        this.responses = responses;
        this.outbox = new Outbox(responses, services.stallMax(), memory);
        responses.disableAutoRequest();
        responses.setOnCancelHandler(this::cancel);
        responses.request(1);
    }

    @Override
    public synchronized void onNext(SubscribeRequest request) {
        if (thread == null) {
            thread = Thread.ofVirtual()
                    .name("trimtab-subscribe")
                    .unstarted(Context.current()
                            .wrap(() -> ScopedValue.where(WorkingMemory.OF_REQUEST, memory)
                                    .run(() -> run(request))));
            thread.start();
            return;
        }
        if (request.hasPoll() && plan != null && plan.mode() == SubscriptionList.Mode.POLL) {
            inbound.add(Inbound.POLL);
        } else {
            violation = Extensions.malformed(
                    request.hasPoll()
                            ? "a poll is for a subscription in the mode POLL"
                            : "a stream has one subscription list; this is a second message");
            thread.interrupt();
        }
    }

    private void run(SubscribeRequest request) {
        try (Shares.Lease counted = services.running().lease(user);
                Shares.Lease held = services.memory().open().lease(user)) {
            counted.add(1);
            SubscriptionPlan wanted = begin(request);
            held.add(2 * wanted.bytes() + request.getSerializedSize()); // the plan and the request
            answer(new SubscriptionStream(services, principal, wanted, outbox, held), wanted.mode());
            outbox.complete();
        } catch (InterruptedException e) {
            RuntimeException reason = violation;
            if (reason != null) {
                outbox.fail(GnmiFailures.ofRead(reason));
            }
        } catch (RuntimeException e) {
            outbox.fail(GnmiFailures.ofRead(e));
        } finally {
            outbox.idle();
        }
    }

    private synchronized SubscriptionPlan begin(SubscribeRequest request) {
        SubscriptionPlan wanted = SubscriptionPlan.decode(request, services.requests(), given);
        plan = wanted;
        responses.request(1);
        return wanted;
    }

    private void answer(SubscriptionStream stream, SubscriptionList.Mode mode) throws InterruptedException {
        switch (mode) {
            case ONCE -> stream.sendPresent();
            case STREAM -> stream.follow();
            case POLL -> {
                stream.sendPresent();
                while (inbound.take() == Inbound.POLL) {
                    stream.sendPresent();
                    responses.request(1);
                }
            }
            case UNRECOGNIZED -> throw new IllegalStateException("a plan has a known mode");
        }
    }

    @Override
    public synchronized void onCompleted() {
        if (thread == null) {
            outbox.complete();
        }
        inbound.add(Inbound.END);
    }

    @Override
    public void onError(Throwable thrown) {
        cancel();
    }

    private synchronized void cancel() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
