package dev.trimtab.southbound.gnmi;

import com.google.protobuf.Timestamp;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.grpc.StatusReason;
import dev.trimtab.instruments.trace.Applying;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.MasterArbitration;
import dev.trimtab.proto.gnmi.ext.Uint128;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.ChangeMarks;
import dev.trimtab.proto.v1.Reminder;
import dev.trimtab.proto.v1.Transaction;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the Sets for one backend and sends them, with the term unless the backend lacks master arbitration. Thread-safe. */
final class SetSender {
    private static final Logger log = LoggerFactory.getLogger(SetSender.class);

    /** Matches the descriptions of an INTERNAL that gRPC itself has raised. The device may have carried out the Set then. */
    private static final Pattern OF_TRANSPORT =
            Pattern.compile("RST_STREAM|GOAWAY|HTTP/2|HTTP status|unexpected EOS|end-of-stream|for unary call");

    private final GnmiConnection connection;
    private final DeviceValues values;
    private final Duration timeout;
    private final long messageBytesMax;
    private volatile long sessionWithoutArbitration = -1;

    SetSender(GnmiConnection connection, DeviceValues values, ConnectionSettings settings) {
        this.connection = connection;
        this.values = values;
        this.timeout = settings.requestTimeout();
        this.messageBytesMax = settings.messages().bytesMax();
    }

    Backend.Access probe(Channel channel, long term) {
        try {
            var _ = gNMIGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(timeout)
                    .set(request(new BackendChange(term, List.of(), List.of(), List.of()), takesTerm()));
            return Backend.Access.WRITE;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.PERMISSION_DENIED
                    ? Backend.Access.WRITE_DENIED
                    : Backend.Access.LOGIN;
        }
    }

    boolean takesTerm() {
        return sessionWithoutArbitration != connection.session();
    }

    /** @param request makes the Set with its term, or without */
    void send(Function<Boolean, SetRequest> request) throws BackendRefusedException, BackendUnavailableException {
        long session = connection.session();
        try {
            if (takesTerm()) {
                setWithTerm(request);
            } else {
                call(request.apply(false));
            }
        } catch (StatusRuntimeException e) {
            BackendUnavailableException failure = GnmiStatuses.translated(e);
            // A backend that shuts down resets its calls too.
            throw failure.isReset() && connection.session() != session
                    ? new BackendUnavailableException(GnmiStatuses.ENDED, true)
                    : failure;
        }
    }

    /**
     * UNIMPLEMENTED may have any cause, and a proxy says it while its backend restarts. A device counts as one without master arbitration
     * only if it says so twice and then takes the same Set without the term, and only for this session.
     */
    private void setWithTerm(Function<Boolean, SetRequest> request) throws BackendRefusedException {
        long session = connection.session();
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                call(request.apply(true));
                return;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                    throw e;
                }
            }
        }
        call(request.apply(false));
        sessionWithoutArbitration = session;
        log.atWarn()
                .addKeyValue("target", values.paths().target())
                .log("the backend has no master arbitration: changes are sent without the term");
    }

    void call(SetRequest request) throws BackendRefusedException {
        if (request.getSerializedSize() > messageBytesMax) {
            throw tooLarge(request, "connection/message-bytes-max is " + messageBytesMax);
        }
        SetResponse answer;
        try {
            answer = gNMIGrpc.newBlockingStub(Applying.traced(connection.channel()))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .set(request);
        } catch (StatusRuntimeException e) {
            String reason = String.valueOf(e.getStatus().getDescription());
            if (e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                    && !GnmiStatuses.isThrottling(e.getStatus())) {
                throw tooLarge(request, reason);
            }
            if (values.paths().has(DeviceProfile.Habit.REFUSES_WITH_EXHAUSTED)
                    && GnmiStatuses.isThrottling(e.getStatus())) {
                throw new BackendRefusedException(StatusReason.of(e.getStatus()))
                        .withStatus(e.getStatus().getCode().name());
            }
            if (values.paths().has(DeviceProfile.Habit.REFUSES_WITH_INTERNAL)
                    && e.getStatus().getCode() == Status.Code.INTERNAL
                    && e.getCause() == null
                    && !OF_TRANSPORT.matcher(reason).find()) {
                throw new BackendRefusedException(StatusReason.of(e.getStatus()))
                        .withStatus(e.getStatus().getCode().name());
            }
            throw e;
        }
        int operations = request.getDeleteCount() + request.getReplaceCount() + request.getUpdateCount();
        // OK means that all operations were applied. Some devices do not list them in the answer.
        if (answer.getResponseCount() > 0 && answer.getResponseCount() != operations) {
            throw Status.INTERNAL
                    .withDescription("the answer names " + answer.getResponseCount() + " operations of " + operations)
                    .asRuntimeException();
        }
    }

    private static BackendRefusedException tooLarge(SetRequest request, String limit) {
        return new BackendRefusedException("the Set has " + request.getSerializedSize()
                + " bytes, more than the backend takes (" + limit + "). Make the change smaller, or for a device set"
                + " connection/message-bytes-max and connection/send-in-parts");
    }

    SetRequest request(BackendChange change, boolean withTerm) {
        return request(values.operations(change), change, withTerm);
    }

    SetRequest request(SetRequest.Builder request, BackendChange change, boolean withTerm) {
        values.paths().prefix().ifPresent(request::setPrefix);
        BackendChange.Reminder reminder = change.reminder();
        if (reminder != null) {
            Reminder.Builder message = Reminder.newBuilder().setDifference(reminder.isDifference());
            reminder.earlier().forEach(back -> message.addEarlier(values.operations(back)));
            request.addExtension(SetExtension.of(message.build()));
        }
        BackendChange.Origin origin = change.origin();
        if (origin != null) {
            Instant time = origin.time();
            request.addExtension(SetExtension.of(Transaction.newBuilder()
                    .setNumber(origin.transaction())
                    .setAuthor(origin.author())
                    .setComment(origin.comment())
                    .setTime(Timestamp.newBuilder()
                            .setSeconds(time.getEpochSecond())
                            .setNanos(time.getNano()))
                    .build()));
        }
        BackendChange.Marks marks = change.marks();
        if (marks != null) {
            request.addExtension(SetExtension.of(ChangeMarks.newBuilder()
                    .setName(marks.name())
                    .setUndo(marks.isUndo())
                    .setUnconfirmed(marks.isUnconfirmed())
                    .setRevision(marks.revision())
                    .addAllDeleted(marks.deleted().stream().map(Path::toString).toList())
                    .setReportsDrift(marks.reportsDrift())
                    .setUndoesImport(marks.undoesImport())
.addAllTakesOver(marks.takesOver())
                    .build()));
        }
        if (withTerm) {
            request.addExtension(Extension.newBuilder()
                    .setMasterArbitration(MasterArbitration.newBuilder()
                            .setElectionId(Uint128.newBuilder().setLow(change.term()))));
        }
        return request.build();
    }
}
