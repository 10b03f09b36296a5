package dev.trimtab.api.gnmi;

import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.Verdict;
import dev.trimtab.changes.Verdicts;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.PathElem;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A Subscribe in the origin of deferred changes: where one of them stands, as four leaves. It passes any other Subscribe on.
 *
 * <p>A virtual thread answers. It asks for the caller's rights anew each time, and holds only what it has sent last.
 */
final class VerdictCall implements StreamObserver<SubscribeRequest> {
    private static final String ORIGIN = "trimtab-" + Deferral.NAME + "s";
    private static final Duration POLL = Duration.ofMillis(500);

    private final Verdicts verdicts;
    private final SubscribeCall.Services services;
    private final ServerCallStreamObserver<SubscribeResponse> responses;
    private final StreamObserver<SubscribeRequest> others;
    private final Supplier<Principal> principal = Caller.present();
    private final String user = Caller.principal().subject();
    private boolean isFirst = true;
    private boolean isOwn;

    /** {@code others} has asked for the first message, and gets all of a call in another origin. */
    VerdictCall(
            Verdicts verdicts,
            SubscribeCall.Services services,
            ServerCallStreamObserver<SubscribeResponse> responses,
            StreamObserver<SubscribeRequest> others) {
        this.verdicts = verdicts;
        this.services = services;
        this.responses = responses;
        this.others = others;
    }

    @Override
    public void onNext(SubscribeRequest request) {
        SubscriptionList list = request.getSubscribe();
        isOwn = isFirst
                && (list.getPrefix().getOrigin().equals(ORIGIN)
                        || list.getSubscriptionList().stream()
                                .anyMatch(one -> one.getPath().getOrigin().equals(ORIGIN)));
        isFirst = false;
        if (isOwn) {
            Thread.ofVirtual().name("trimtab-verdict").start(Context.current().wrap(() -> run(request)));
        } else {
            others.onNext(request);
        }
    }

    private void run(SubscribeRequest request) {
        try (Shares.Lease counted = services.running().lease(user)) {
            counted.add(1);
            follow(request.getSubscribe(), id(request));
            if (!responses.isCancelled()) {
                responses.onCompleted();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (!responses.isCancelled()) {
                responses.onError(GnmiFailures.ofRead(e));
            }
        }
    }

    private static String id(SubscribeRequest request) {
        SubscriptionList list = request.getSubscribe();
        List<PathElem> elements = Stream.concat(
                        list.getPrefix().getElemList().stream(),
                        list.getSubscriptionList().stream().flatMap(one -> one.getPath().getElemList().stream()))
                .toList();
        if (list.getSubscriptionCount() != 1
                || elements.size() != 1
                || !elements.getFirst().getName().equals(Deferral.NAME)
                || !elements.getFirst().getKeyMap().keySet().equals(Set.of("id"))
                || !elements.getFirst().getKeyOrThrow("id").matches("\\w{1,64}")
                || !Set.of(SubscriptionList.Mode.ONCE, SubscriptionList.Mode.STREAM)
                        .contains(list.getMode())
                || list.getSubscription(0).getMode() == SubscriptionMode.SAMPLE
                || request.getExtensionCount() > 0) {
            throw Extensions.malformed("a subscription in the origin " + ORIGIN + " has the one path /" + Deferral.NAME
                    + "[id=ID], the mode ONCE or STREAM, no samples and no extension");
        }
        return elements.getFirst().getKeyOrThrow("id");
    }

    private void follow(SubscriptionList list, String id) throws InterruptedException {
        Verdict sent = verdicts.of(principal.get(), id);
        if (!list.getUpdatesOnly()) {
            send(list, sent);
        }
        responses.onNext(SubscribeResponse.newBuilder().setSyncResponse(true).build());
        while (list.getMode() == SubscriptionList.Mode.STREAM && !responses.isCancelled()) {
            Thread.sleep(POLL);
            Verdict now = verdicts.of(principal.get(), id);
            if (!now.equals(sent) && responses.isReady()) {
                send(list, now);
                sent = now;
            }
        }
    }

    private void send(SubscriptionList list, Verdict verdict) {
        Path.Builder prefix = Path.newBuilder()
                .setOrigin(ORIGIN)
                .setTarget(list.getPrefix().getTarget())
                .addElem(PathElem.newBuilder().setName(Deferral.NAME).putKey("id", verdict.id()));
        Notification.Builder notification = Notification.newBuilder()
                .setTimestamp(Timestamps.nanos(services.clock().instant()))
                .setPrefix(prefix)
                .addUpdate(leaf("status", TypedValue.newBuilder().setStringVal(verdict.status())))
                .addUpdate(leaf("transaction", TypedValue.newBuilder().setUintVal(verdict.transaction())))
                .addUpdate(leaf("verification", TypedValue.newBuilder().setStringVal(verdict.verification())))
                .addUpdate(leaf("reason", TypedValue.newBuilder().setStringVal(verdict.reason())));
        responses.onNext(SubscribeResponse.newBuilder().setUpdate(notification).build());
    }

    private static Update.Builder leaf(String name, TypedValue.Builder value) {
        return Update.newBuilder()
                .setPath(Path.newBuilder().addElem(PathElem.newBuilder().setName(name)))
                .setVal(value);
    }

    @Override
    public void onCompleted() {
        if (!isOwn) {
            others.onCompleted();
        }
    }

    @Override
    public void onError(Throwable thrown) {
        others.onError(thrown);
    }
}
