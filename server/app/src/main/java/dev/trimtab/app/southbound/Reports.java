package dev.trimtab.app.southbound;

import static java.util.Objects.requireNonNull;

import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.ReportListener;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One subscription that a backend fills until one of the two ends it. The next message is only taken when the last one has been dealt with, so
 * that a backend that reports more than that has to wait.
 */
final class Reports implements ClientResponseObserver<SubscribeRequest, SubscribeResponse> {
    private static final Logger log = LoggerFactory.getLogger(Reports.class);
    /** What a device says that will answer the same question in the same way again. */
    private static final Set<Status.Code> FOR_GOOD = Set.of(Status.Code.UNIMPLEMENTED, Status.Code.INVALID_ARGUMENT);

    private final TargetId target;
    private final dev.trimtab.model.Path path;
    private final ReportListener follower;
    private final String origin;
    private @Nullable Channel channel;
    private @Nullable ClientCallStreamObserver<SubscribeRequest> request;
    private boolean hasTold;
    private boolean replaced;

    Reports(TargetId target, dev.trimtab.model.Path path, ReportListener follower) {
        this(target, path, follower, "");
    }

    private Reports(TargetId target, dev.trimtab.model.Path path, ReportListener follower, String origin) {
        this.target = target;
        this.path = path;
        this.follower = follower;
        this.origin = origin;
    }

    void begin(Channel on) {
        channel = on;
        var subscription = Subscription.newBuilder()
                .setPath(GnmiPaths.encode(path))
                .setMode(path.isRoot() ? SubscriptionMode.TARGET_DEFINED : SubscriptionMode.ON_CHANGE);
        gNMIGrpc.newStub(on)
                .subscribe(this)
                .onNext(SubscribeRequest.newBuilder()
                        .setSubscribe(SubscriptionList.newBuilder()
                                .setPrefix(Path.newBuilder()
                                        .setTarget(target.value())
                                        .setOrigin(origin))
                                .addSubscription(subscription)
                                .setMode(SubscriptionList.Mode.STREAM)
                                .setEncoding(Encoding.JSON_IETF))
                        .build());
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SubscribeRequest> call) {
        request = call;
        call.disableAutoRequestWithInitial(1);
    }

    @Override
    public void onNext(SubscribeResponse response) {
        if (response.hasUpdate()) {
            hasTold = true;
            tell(response.getUpdate());
        } else if (response.getSyncResponse() && !hasTold && origin.isEmpty()) {
            // Some devices find nothing where the origin is left out, though that means the same.
            replaced = true;
            requireNonNull(request).cancel("asked again with an origin", null);
            new Reports(target, path, follower, GnmiPrefix.NATIVE_ORIGIN).begin(requireNonNull(channel));
            return;
        }
        requireNonNull(request).request(1);
    }

    private void tell(Notification notification) {
        try {
            List<dev.trimtab.model.Path> gone = new ArrayList<>();
            Path prefix = Readings.plain(notification.getPrefix());
            for (Path deleted : notification.getDeleteList()) {
                gone.add(GnmiPaths.decode(prefix, Readings.plain(deleted)));
            }
            follower.told(gone, Readings.of(List.of(notification)));
        } catch (BackendRefusedException | CodecException e) {
            log.atWarn().addKeyValue("target", target).setCause(e).log("a report is not understood");
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (!replaced) {
            Status status = Status.fromThrowable(failure);
            log.atInfo()
                    .addKeyValue("target", target)
                    .addKeyValue("path", path)
                    .addKeyValue("reason", status)
                    .log("the backend reports nothing more");
            follower.ended(FOR_GOOD.contains(status.getCode()));
        }
    }

    @Override
    public void onCompleted() {
        follower.ended(false);
    }
}
