package dev.trimtab.adapter.kit;

import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.codec.UnsupportedValueException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What went wrong, as gRPC says it. */
final class Statuses {
    private static final Logger log = LoggerFactory.getLogger(Statuses.class);

    private static final Metadata.Key<String> REFUSAL =
            Metadata.Key.of(SetExtension.REFUSAL_TRAILER, Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> CAUSE =
            Metadata.Key.of(SetExtension.CAUSE_TRAILER, Metadata.ASCII_STRING_MARSHALLER);

    private Statuses() {}

    /** What a call failed with; the log has the cause of what is a defect. */
    static StatusException of(RuntimeException e) {
        return switch (e) {
            case FailureException failure -> of(failure.failure());
            case CodecException malformed -> of(malformed);
            default -> {
                var defect = new Failure.Internal(e);
                log.atError()
                        .addKeyValue("reference", defect.reference())
                        .setCause(e)
                        .log("call failed");
                yield of(defect);
            }
        };
    }

    private static StatusException of(Failure failure) {
        Status status = switch (failure) {
            case Failure.Unauthenticated _ -> Status.UNAUTHENTICATED;
            case Failure.Denied _ -> Status.PERMISSION_DENIED;
            case Failure.NotFound _ -> Status.NOT_FOUND;
            case Failure.Malformed _, Failure.Invalid _, Failure.KeyReused _, Failure.UnknownNode _ ->
                Status.INVALID_ARGUMENT;
            case Failure.Unsupported _ -> Status.UNIMPLEMENTED;
            case Failure.Conflict _, Failure.Refused _ -> Status.ABORTED;
            case Failure.FailedPrecondition _, Failure.GuardRail _, Failure.ApprovalRequired _, Failure.Proposed _ ->
                Status.FAILED_PRECONDITION;
            case Failure.ActionFailed _ -> Status.UNKNOWN;
            case Failure.Throttled _, Failure.NoRoom _ -> Status.RESOURCE_EXHAUSTED;
            case Failure.Unavailable _ -> Status.UNAVAILABLE;
            case Failure.OutcomeUnknown _ -> Status.DEADLINE_EXCEEDED;
            case Failure.Internal _ -> Status.INTERNAL;
        };
        return described(status, failure.message());
    }

    static StatusException of(BackendException failure) {
        return switch (failure) {
            case BackendRefusedException refused -> {
                var trailers = new Metadata();
                trailers.put(CAUSE, refused.code().name().toLowerCase(Locale.ROOT));
                if (refused.isRepeated()) {
                    trailers.put(REFUSAL, SetExtension.REFUSAL_REPEATED);
                }
                yield Status.ABORTED.withDescription(refused.reason()).asException(trailers);
            }
            case BackendUnavailableException unavailable -> {
                var trailers = new Metadata();
                if (unavailable.isUnfinished()) {
                    trailers.put(REFUSAL, SetExtension.REFUSAL_UNFINISHED);
                }
                yield Status.UNAVAILABLE.withDescription(unavailable.reason()).asException(trailers);
            }
        };
    }

    private static StatusException of(CodecException failure) {
        Status status = failure instanceof UnsupportedValueException ? Status.UNIMPLEMENTED : Status.INVALID_ARGUMENT;
        return described(status, String.valueOf(failure.getMessage()));
    }

    private static StatusException described(Status status, String message) {
        return status.withDescription(message).asException();
    }
}
