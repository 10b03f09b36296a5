package dev.trimtab.api.gnmi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import dev.trimtab.cluster.Routing;
import dev.trimtab.engine.failure.Failure;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class UnknownOutcomeTest {
    @Test
    void transactionIsNamedOnlyIfItIsTheCallersOwn() throws InvalidProtocolBufferException {
        assertThat(metadata(new Failure.OutcomeUnknown("7"))).containsEntry("transaction", "7");
        assertThat(metadata(new Failure.OutcomeUnknown())).isEmpty();
    }

    @Test
    void nodeThatForwardsSaysHowToAsk() {
        Failure lost = new Routing(Duration.ZERO).noAnswer();

        assertThat(GnmiFailures.ofSet(lost.asException()))
                .hasMessageStartingWith("DEADLINE_EXCEEDED")
                .hasMessageContaining("same idempotency key");
        assertThat(lost.message()).doesNotContainPattern("\\d");
    }

    private static Map<String, String> metadata(Failure failure) throws InvalidProtocolBufferException {
        return Objects.requireNonNull(StatusProto.fromThrowable(GnmiFailures.ofSet(failure.asException())))
                .getDetails(0)
                .unpack(ErrorInfo.class)
                .getMetadataMap();
    }
}
