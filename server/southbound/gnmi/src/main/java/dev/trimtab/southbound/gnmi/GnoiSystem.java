package dev.trimtab.southbound.gnmi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.grpc.StatusReason;
import dev.trimtab.proto.gnoi.PingRequest;
import dev.trimtab.proto.gnoi.PingResponse;
import dev.trimtab.proto.gnoi.RebootMethod;
import dev.trimtab.proto.gnoi.RebootRequest;
import dev.trimtab.proto.gnoi.SystemGrpc;
import dev.trimtab.southbound.backend.Backend;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** Calls the System service of gNOI over a device's gNMI connection. */
record GnoiSystem(GnmiConnection connection) implements Backend.Gnoi {
    /** A call ends before its action does, so that the caller gets the device's own status. */
    private static final Duration TIMEOUT = ActionService.TIMEOUT.minusSeconds(3);

    private static final int PING_RESPONSES_MAX = 1000;

    private static final String VRF_CAVEAT = "The device does not say which network instance it has used."
            + " If its gNOI is older than October 2023, it has ignored network-instance.";

    @Override
    public void reboot(String reason, boolean force) {
        try {
            var _ = stub().reboot(RebootRequest.newBuilder()
                    .setMethod(RebootMethod.COLD)
                    .setMessage(reason)
                    .setForce(force)
                    .build());
        } catch (StatusRuntimeException e) {
            throw failure("Reboot", e.getStatus());
        }
    }

    @Override
    public JsonNode ping(JsonNode input) {
        PingRequest request = PingRequest.newBuilder()
                .setDestination(input.path("destination").asText())
                .setSource(input.path("source").asText())
                .setNetworkInstance(input.path("network-instance").asText())
                .setCount(input.path("count").asInt())
                .setSize(input.path("size").asInt())
                .setDoNotFragment(input.path("do-not-fragment").asBoolean())
                .build();
        // Closing the context ends a stream that goes on after its summary.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context before = call.attach();
            try {
                ObjectNode output = output(summary(stub().ping(request)));
                return request.getNetworkInstance().isEmpty() ? output : output.put("caveat", VRF_CAVEAT);
            } finally {
                call.detach(before);
            }
        } catch (StatusRuntimeException e) {
            throw failure("Ping", e.getStatus());
        }
    }

    private static PingResponse summary(Iterator<PingResponse> responses) {
        for (int read = 0; read < PING_RESPONSES_MAX && responses.hasNext(); read++) {
            PingResponse response = responses.next();
            if (response.getSent() > 0) {
                return response;
            }
        }
        throw new Failure.ActionFailed("the device has not said how many of its pings were answered", false)
                .asException();
    }

    private static ObjectNode output(PingResponse summary) {
        ObjectNode output = JsonNodeFactory.instance
                .objectNode()
                .put("sent", summary.getSent())
                .put("received", summary.getReceived());
        return summary.getReceived() == 0
                ? output
                : output.put("min-time", milliseconds(summary.getMinTime()))
                        .put("average-time", milliseconds(summary.getAvgTime()))
                        .put("max-time", milliseconds(summary.getMaxTime()));
    }

    private static String milliseconds(long nanoseconds) {
        return BigDecimal.valueOf(TimeUnit.NANOSECONDS.toMicros(nanoseconds), 3).toPlainString();
    }

    private SystemGrpc.SystemBlockingStub stub() {
        return SystemGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(TIMEOUT);
    }

    private static FailureException failure(String call, Status status) {
        String reason = StatusReason.of(status);
        return switch (status.getCode()) {
            case UNIMPLEMENTED ->
                new Failure.Unsupported("the device does not offer gNOI's " + call + " at its gNMI port: " + reason)
                        .asException();
            case INVALID_ARGUMENT,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    FAILED_PRECONDITION,
                    OUT_OF_RANGE,
                    RESOURCE_EXHAUSTED ->
                new Failure.FailedPrecondition("the device refuses gNOI's " + call + ": " + reason).asException();
            case UNAVAILABLE, CANCELLED, DEADLINE_EXCEEDED ->
                new Failure.ActionFailed("the device has not answered gNOI's " + call + ": " + reason, true)
                        .asException();
            default ->
                new Failure.ActionFailed("gNOI's " + call + " has failed at the device: " + reason, false)
                        .asException();
        };
    }
}
