package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.ListenableFuture;
import dev.trimtab.core.log.TransactionLog;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Context;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Set whose client has stopped waiting before its turn came changes nothing. */
@Tag("rare")
class AbandonedSetTest {
    private final CountDownLatch released = new CountDownLatch(1);
    private GnmiFixture fixture;
    private GnmiClient client;
    private gNMIGrpc.gNMIFutureStub calls;
    private String target;

    @BeforeEach
    void start() throws IOException {
        fixture = GnmiFixture.start();
        client = fixture.client(GnmiFixture.ADMIN);
        calls = gNMIGrpc.newFutureStub(client.blocking.getChannel());
        target = client.target();
    }

    @AfterEach
    void stop() {
        client.close();
        fixture.close();
    }

    @Test
    void setThatItsClientCancelledIsNotCommitted() throws Exception {
        assertThatNothingIsCommittedOf(calls, call -> call.cancel(true));
    }

    @Test
    void setWhoseDeadlineHasPassedIsNotCommitted() throws Exception {
        assertThatNothingIsCommittedOf(calls.withDeadlineAfter(1, TimeUnit.SECONDS), _ -> {});
    }

    private void assertThatNothingIsCommittedOf(
            gNMIGrpc.gNMIFutureStub impatient, Consumer<ListenableFuture<SetResponse>> leave) throws Exception {
        var busy = new CountDownLatch(1);
        try (TransactionLog.Watch _ = fixture.store.watch(() -> {
            busy.countDown();
            awaitWithoutException(released);
        })) {
            ListenableFuture<SetResponse> first = calls.set(name("first"));
            busy.await(); // with the first one, until it is released
            Context before = fixture.call;
            ListenableFuture<SetResponse> second = impatient.set(name("second"));
            await().until(() -> !fixture.call.equals(before));
            leave.accept(second);
            await().until(() -> fixture.call.isCancelled());
            released.countDown();
            first.get();
        }

        client.update(target, "/box/size", "1"); // comes after the second one
        assertThat(client.read(target, "/box/name")).isEqualTo("\"first\"");
    }

    private SetRequest name(String name) {
        return SetRequest.newBuilder()
                .setPrefix(prefix(target))
                .addUpdate(json("/box/name", "\"" + name + "\""))
                .build();
    }

    private static void awaitWithoutException(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
