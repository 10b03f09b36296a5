package dev.trimtab.southbound.gnmi;

import com.google.common.collect.Lists;
import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.core.read.FetchedState.Gap;
import dev.trimtab.core.vendor.DeviceProfile.GetType;
import dev.trimtab.core.vendor.DeviceProfile.Habit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetRequest.DataType;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ReportListener;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reads what a backend has at a path: with Get, or with a subscription where it has none. */
record DeviceReader(GnmiConnection connection, DeviceValues values, Duration timeout) {
    private static final String BAD_PATH = "Invalid YANG data path";

    /** Returns an empty list if the device has nothing at the path. */
    List<Reading> read(Path at, DataType type) throws BackendRefusedException, BackendUnavailableException {
        try {
            return values.readings(ask(at, type), at);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return List.of();
            }
            if (type == DataType.CONFIG && isBadPath(e) && hasNeverCommitted()) {
                return List.of();
            }
            BackendUnavailableException failure = GnmiStatuses.translated(e);
            if (failure.isReset() && values.paths().has(Habit.FAILS_EMPTY_GETS) && isEmpty(at, type)) {
                return List.of();
            }
            throw failure;
        }
    }

    /**
     * See {@link Backend#fetchState}. A subscription in the mode ONCE takes many paths, also lists without keys, and does not fail for an absent
     * one. Where a device refuses that, each place gets a Get.
     */
    List<Gap> fetchState(List<Path> places, ReportListener reader) {
        List<Gap> gaps = new ArrayList<>();
        int done = 0;
        try {
            for (List<Path> some : Lists.partition(places, Subscriptions.PATHS_MAX)) {
                if (!subscribeOnce(some, reader)) {
                    for (Path place : some) {
                        try {
                            reader.told(List.of(), read(place, DataType.STATE));
                        } catch (BackendRefusedException e) {
                            gaps.add(new Gap(place, String.valueOf(e.getMessage())));
                        }
                    }
                }
                done += some.size();
            }
        } catch (BackendRefusedException | BackendUnavailableException e) {
            places.subList(done, places.size())
                    .forEach(place -> gaps.add(new Gap(place, String.valueOf(e.getMessage()))));
        }
        return gaps;
    }

    /** Returns false if the device refuses. An answer that is too large is no such refusal, since a Get would bring it again. */
    private boolean subscribeOnce(List<Path> places, ReportListener reader)
            throws BackendRefusedException, BackendUnavailableException {
        if (values.paths().has(Habit.LACKS_SUBSCRIBE)) {
            return false;
        }
        try {
            subscribe(places)
                    .forEach(notification -> Reports.tell(
                            values, notification, places.size() == 1 ? places.getFirst() : Path.ROOT, reader));
            return true;
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case OUT_OF_RANGE, RESOURCE_EXHAUSTED, DEADLINE_EXCEEDED, UNAVAILABLE, UNAUTHENTICATED ->
                    throw GnmiStatuses.translated(e);
                default -> false;
            };
        }
    }

    private boolean isBadPath(StatusRuntimeException e) {
        return values.paths().has(Habit.FAILS_EMPTY_GETS)
                && e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT
                && String.valueOf(e.getStatus().getDescription()).startsWith(BAD_PATH);
    }

    /** Whether the device has had no commit yet. Some devices then call every path invalid, even a wildcard that fits any configuration. */
    private boolean hasNeverCommitted() throws BackendRefusedException, BackendUnavailableException {
        try {
            get(List.of(Path.ROOT.child(PathElement.ANY)), DataType.CONFIG, Encoding.PROTO);
            return false;
        } catch (StatusRuntimeException e) {
            if (isBadPath(e)) {
                return true;
            }
            throw GnmiStatuses.translated(e);
        }
    }

    /**
     * Whether a device that has reset a read has nothing at the path. The reset proves nothing, so the read is repeated in the encoding
     * PROTO, where such a device answers without updates.
     */
    private boolean isEmpty(Path at, DataType type) throws BackendRefusedException, BackendUnavailableException {
        try {
            return get(List.of(at), type, Encoding.PROTO).stream().allMatch(one -> one.getUpdateCount() == 0);
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }

    /**
     * Reads the configuration at several paths with one Get. Empty unless the device answers each with a notification, as gNMI says: one
     * path that does not exist fails the whole Get, and some devices take only one path.
     */
    Optional<List<Reading>> readTogether(List<Path> places)
            throws BackendRefusedException, BackendUnavailableException {
        if (values.paths().profile().getType() == GetType.SUBSCRIBE) {
            return Optional.empty();
        }
        List<Notification> answer;
        try {
            answer = get(places, DataType.CONFIG, values.paths().encoding());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED || GnmiStatuses.isThrottling(e.getStatus())) {
                throw GnmiStatuses.translated(e);
            }
            return Optional.empty();
        }
        if (answer.size() != places.size()) {
            return Optional.empty();
        }
        List<Reading> readings = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            readings.addAll(values.readings(List.of(answer.get(i)), places.get(i)));
        }
        return Optional.of(readings);
    }

    /** Returns the output of a command, which is a path under the origin {@code cli}. */
    String output(String command) throws BackendRefusedException, BackendUnavailableException {
        var request = GetRequest.newBuilder().setEncoding(Encoding.ASCII);
        request.addPathBuilder().setOrigin("cli").addElemBuilder().setName(command);
        values.paths().prefix().ifPresent(prefix -> request.getPrefixBuilder().setTarget(prefix.getTarget()));
        try {
            String text = get(request).stream()
                    .flatMap(notification -> notification.getUpdateList().stream())
                    .map(update ->
                            update.getVal().getAsciiVal() + update.getVal().getStringVal())
                    .collect(Collectors.joining());
            if (text.isBlank()) {
                throw new BackendRefusedException("the answer to '" + command + "' has no text");
            }
            return text;
        } catch (StatusRuntimeException e) {
            throw GnmiStatuses.translated(e);
        }
    }

    private List<Notification> ask(Path at, DataType type) {
        if (values.paths().profile().getType() == GetType.SUBSCRIBE) {
            return subscribe(List.of(at));
        }
        try {
            return get(List.of(at), type, values.paths().encoding());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return subscribe(List.of(at));
        }
    }

    private List<Notification> get(List<Path> places, DataType type, Encoding encoding) {
        DevicePaths paths = values.paths();
        var request = GetRequest.newBuilder()
                .setType(paths.profile().getType() == GetType.ALL ? DataType.ALL : type)
                .setEncoding(encoding);
        places.forEach(place -> request.addPath(paths.encode(place)));
        paths.prefix().ifPresent(request::setPrefix);
        return get(request);
    }

    private List<Notification> get(GetRequest.Builder request) {
        return gNMIGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .get(request.build())
                .getNotificationList();
    }

    /**
     * Reads with a subscription. Some devices find nothing unless the path has an origin, although gNMI gives both forms the same meaning.
     */
    private List<Notification> subscribe(List<Path> places) {
        DevicePaths paths = values.paths();
        var list = SubscriptionList.newBuilder().setEncoding(paths.subscribeEncoding());
        places.forEach(place -> list.addSubscription(Subscription.newBuilder().setPath(paths.encode(place))));
        paths.prefix().ifPresent(list::setPrefix);
        List<Notification> told = SubscribeOnce.ask(connection.channel(), list, timeout);
        if (!told.isEmpty() || !paths.mayWantOrigin()) {
            return told;
        }
        list.getPrefixBuilder().setOrigin(GnmiPrefix.NATIVE_ORIGIN);
        return SubscribeOnce.ask(connection.channel(), list, timeout);
    }
}
