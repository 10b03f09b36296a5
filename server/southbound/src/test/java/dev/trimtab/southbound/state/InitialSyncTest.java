package dev.trimtab.southbound.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class InitialSyncTest {
    private static final TargetId LEAF = new TargetId("leaf");
    private static final TargetId SPINE = new TargetId("spine");

    @Test
    void endsWhenEveryBackendHasConfirmed() throws Exception {
        var sync = new InitialSync(Duration.ofDays(1));
        sync.begin(List.of(LEAF, SPINE));
        sync.confirmed(LEAF);
        sync.confirmed(LEAF);
        var subscription = new FutureTask<>(() -> {
            sync.awaitEnd();
            return true;
        });
        Thread waiter = Thread.ofVirtual().start(subscription);
        await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);

        sync.confirmed(SPINE);

        assertThat(subscription.get()).isTrue();
    }

    @Test
    void endsAlthoughABackendNeverConfirms() throws InterruptedException {
        var sync = new InitialSync(Duration.ofMillis(10));
        sync.begin(List.of(LEAF, SPINE));
        sync.confirmed(LEAF);

        sync.awaitEnd();
    }

    @Test
    void nothingWaitsAfterAStartWithoutBackends() throws InterruptedException {
        var sync = new InitialSync(Duration.ofDays(1));
        sync.begin(List.of());

        sync.awaitEnd();
    }
}
