package dev.trimtab.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusReasonTest {
    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, io exception, the connection failed or was closed",
        "UNAVAILABLE, Connection closed after GOAWAY. HTTP/2 error code: NO_ERROR, the connection failed or was closed",
        "UNAVAILABLE, the line card restarts, the line card restarts",
        "DEADLINE_EXCEEDED, CallOptions deadline exceeded after 0.05s, it did not answer in time",
        "UNKNOWN, rpc error: code = InvalidArgument desc = MTU: too large, MTU: too large",
        "PERMISSION_DENIED, , permission denied",
        "ABORTED, no VRF INTERNAL: add it, no VRF INTERNAL: add it"
    })
    void keepsOnlyThePeersOwnWords(Status.Code code, String description, String text) {
        assertThat(StatusReason.of(code.toStatus().withDescription(description)))
                .isEqualTo(text);
    }
}
