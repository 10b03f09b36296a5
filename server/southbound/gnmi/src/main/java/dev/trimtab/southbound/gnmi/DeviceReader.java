package dev.trimtab.southbound.gnmi;

import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.core.target.DeviceProfile.GetType;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetRequest.DataType;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads what a backend has at a path: with Get, or with a subscription where it has none. */
record DeviceReader(GnmiConnection connection, DeviceValues values, Duration timeout) {

    /** Empty if nothing is there. */
    List<Reading> read(Path at, DataType type) throws BackendRefusedException, BackendUnavailableException {
        try {
            return values.readings(ask(at, type), at);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return List.of();
            }
            throw GnmiBackend.translated(e);
        }
    }

    private List<Notification> ask(Path at, DataType type) {
        DevicePaths paths = values.paths();
        GetType how = paths.profile().getType();
        if (how == GetType.SUBSCRIBE) {
            return subscribe(at);
        }
        var request = GetRequest.newBuilder()
                .addPath(paths.encode(at))
                .setType(how == GetType.ALL ? DataType.ALL : type)
                .setEncoding(paths.encoding());
        paths.prefix().ifPresent(request::setPrefix);
        try {
            return gNMIGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .get(request.build())
                    .getNotificationList();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return subscribe(at);
        }
    }

    /** Some devices find nothing where the origin is left out, though that means the same. */
    private List<Notification> subscribe(Path at) {
        DevicePaths paths = values.paths();
        var list = SubscriptionList.newBuilder()
                .addSubscription(Subscription.newBuilder().setPath(paths.encode(at)))
                .setEncoding(paths.encoding());
        paths.prefix().ifPresent(list::setPrefix);
        List<Notification> told = SubscribeOnce.ask(connection.channel(), list, timeout);
        if (!told.isEmpty() || !paths.mayWantOrigin()) {
            return told;
        }
        list.getPrefixBuilder().setOrigin(GnmiPrefix.NATIVE_ORIGIN);
        return SubscribeOnce.ask(connection.channel(), list, timeout);
    }
}
