package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.Stream.list;
import static dev.trimtab.api.gnmi.Stream.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bytes that are no message, and what those may cost who have not said who they are. */
@Tag("rare")
class MalformedMessagesTest extends GnmiTest {
    /** A field that is longer than what follows. */
    private static final byte[] BROKEN = {0x0a, 0x7f, 1};

    private static final String REFLECTION = "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";

    @ParameterizedTest
    @ValueSource(strings = {"Capabilities", "Get", "Set", "Subscribe"})
    @DisplayName("ERR-1: bytes that are no message fail their call alone, and nothing is logged")
    void failTheirCallAlone(String method) {
        try (var log = new Log();
                Stream other = Stream.open(client, request(list(target, Mode.STREAM, "/box/name")))) {
            other.untilSync();

            for (int i = 0; i < 300; i++) {
                assertThat(sendAsAdmin(method, BROKEN).getCode()).isEqualTo(Code.INVALID_ARGUMENT);
            }
            Status gzip = RawBytes.send(
                    client.blocking.getChannel(),
                    "gnmi.gNMI/" + method,
                    CallOptions.DEFAULT.withCompression("gzip"),
                    true,
                    BROKEN);

            assertThat(gzip.getDescription()).contains("gnmi.gNMI/" + method);
            client.update(target, "/box/name", "\"still here\"");
            assertThat(other.change()).containsExactly("/box/name=still here");
            assertThat(log.lines).isEmpty();
        }
    }

    /** Each two bytes are an empty path, an object of fifty. */
    @ParameterizedTest
    @ValueSource(strings = {"Get", "Set"})
    void messageThatWouldFillTheHeapIsRefused(String method) {
        byte[] paths = new byte[Math.toIntExact(Runtime.getRuntime().maxMemory() / 8 / 64 * 2 + 2)];
        for (int i = 0; i < paths.length; i += 2) {
            paths[i] = 0x12;
        }

        Status status = sendAsAdmin(method, paths);

        assertThat(status.getCode()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(status.getDescription()).contains("fields");
    }

    @Test
    void messageWithMoreValuesThanTheServerHasMemoryForIsRefusedBeforeItIsParsed() {
        byte[] commas = ",".repeat(GnmiFixture.MEMORY / 200).getBytes(StandardCharsets.US_ASCII);

        Status status = sendAsAdmin("Set", commas);

        assertThat(status.getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("MB of memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void largeMessageIsRefusedWhileOthersHoldTheMemory(String compression) {
        byte[] large = new byte[100_000];
        CallOptions options = CallOptions.DEFAULT.withCompression(compression);
        try (RequestMemory.Lease others = fixture.memory.lease()) {
            // This takes all that there is for large requests, so every earlier call has given its memory back.
            await().ignoreExceptions().untilAsserted(() -> others.addBytes(GnmiFixture.MEMORY / 8 * 7 / 6));

            Status status = RawBytes.send(client.blocking.getChannel(), "gnmi.gNMI/Set", options, true, large);

            assertThat(status.getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(status.getDescription()).contains("send it again later");
            client.update(target, "/box/name", "\"small\"");
        }
        assertThat(sendAsAdmin("Set", large).getCode()).isEqualTo(Code.INVALID_ARGUMENT);
    }

    private Status sendAsAdmin(String method, byte[] message) {
        return RawBytes.send(client.blocking.getChannel(), "gnmi.gNMI/" + method, CallOptions.DEFAULT, true, message);
    }

    @Test
    @DisplayName("a subscription that goes on with bytes that are no message is ended, and frees its place")
    void endSubscriptions() {
        byte[] subscription = request(list(target, Mode.STREAM, "/box/name")).toByteArray();

        Status status = RawBytes.send(
                client.blocking.getChannel(), "gnmi.gNMI/Subscribe", CallOptions.DEFAULT, false, subscription, BROKEN);

        assertThat(status.getCode()).isEqualTo(Code.INVALID_ARGUMENT);
        await().untilAsserted(() -> assertThat(fixture.server.subscriptions()).isZero());
    }

    @ParameterizedTest
    @CsvSource({
        "gnmi.gNMI/Get, UNAUTHENTICATED",
        "gnmi.gNMI/Subscribe, UNAUTHENTICATED",
        "grpc.health.v1.Health/Check, INVALID_ARGUMENT",
        REFLECTION + ", INVALID_ARGUMENT"
    })
    @DisplayName("TLS-3: who sent it is asked before any byte is read")
    void comeAfterTheQuestionWhoSentThem(String method, Code code) {
        try (var log = new Log()) {
            assertThat(RawBytes.send(client.channel, method, CallOptions.DEFAULT, true, BROKEN)
                            .getCode())
                    .isEqualTo(code);
            assertThat(log.lines).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    @DisplayName(
            "ERR-5: a call without login is refused as soon as it is large, also one that is small when compressed")
    void callsWithoutLoginAreSmall(String compression) {
        byte[] large = "a".repeat(OpenCalls.BYTES_MAX + 1).getBytes(StandardCharsets.US_ASCII);
        CallOptions options = CallOptions.DEFAULT.withCompression(compression);

        assertThat(RawBytes.send(client.channel, REFLECTION, options, false, large)
                        .getCode())
                .isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(client.read(target, "/box/size")).isEqualTo("10");
    }

    @Test
    @DisplayName("ERR-5: calls without login are refused above a thousand at a time, and those with login go on")
    void callsWithoutLoginAreCounted() {
        List<ClientCall<byte[], byte[]>> calls = new ArrayList<>();
        var ended = new CompletableFuture<Status>();
        for (int i = 0; i <= OpenCalls.CALLS_MAX; i++) {
            calls.add(RawBytes.open(client.channel, REFLECTION, CallOptions.DEFAULT, ended));
        }

        assertThat(ended.join().getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(client.read(target, "/box/size")).isEqualTo("10");

        calls.forEach(call -> call.cancel("the test is done", null));
        await().untilAsserted(() -> assertThat(
                        RawBytes.send(client.channel, REFLECTION, CallOptions.DEFAULT, true, new byte[0])
                                .getCode())
                .isEqualTo(Code.OK));
    }

    /** What gRPC logs. */
    private static final class Log extends Handler implements AutoCloseable {
        private final Logger logger = Logger.getLogger("io.grpc");
        private final Queue<String> lines = new ConcurrentLinkedQueue<>();

        Log() {
            logger.addHandler(this);
        }

        @Override
        public void publish(LogRecord line) {
            lines.add(line.getLoggerName() + ": " + line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {
            logger.removeHandler(this);
        }
    }
}
