package dev.trimtab.core.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SupervisorTest {
    private final Supervisor supervisor = new Supervisor();

    private static class Flaky implements Controller {
        final AtomicBoolean broken = new AtomicBoolean(true);
        final AtomicInteger stops = new AtomicInteger();

        @Override
        public String name() {
            return "flaky";
        }

        @Override
        public boolean isLeaderOnly() {
            return true;
        }

        @Override
        public boolean isEssential() {
            return true;
        }

        @Override
        public void run(Context context) throws InterruptedException {
            if (broken.get()) {
                throw new StackOverflowError();
            }
            context.succeeded();
            context.sleep(Duration.ofDays(1));
        }

        @Override
        public void stop() {
            stops.addAndGet(Thread.currentThread().isInterrupted() ? 100 : 1);
        }
    }

    @Test
    void aControllerIsRestartedUntilItRecoversAndItsFailuresStayCounted() {
        var flaky = new Flaky();
        try (var _ = supervisor.start(flaky)) {
            await().until(() -> supervisor.health() == Health.DOWN);
            flaky.broken.set(false);
            await().until(() -> supervisor.health() == Health.UP);
        }

        assertThat(flaky.stops).hasValue(1);
        assertThat(supervisor.status()).singleElement().matches(one -> one.count() == 0 && one.failures() >= 3);
    }

    @Test
    void aControllerThatIsClosedWhileItFailsIsStoppedOnce() {
        var flaky = new Flaky();
        try (var _ = supervisor.start(flaky)) {
            await().until(() -> supervisor.health() != Health.UP);
        }

        assertThat(flaky.stops).hasValue(1);
        assertThat(supervisor.health()).isEqualTo(Health.UP);
    }

    @Test
    void aControllerThatCannotStartDoesNotRun() {
        assertThatIllegalStateException()
                .isThrownBy(() -> supervisor.start(new Flaky() {
                    @Override
                    public void start() {
                        throw new IllegalStateException("no");
                    }
                }));

        assertThat(supervisor.status()).isEmpty();
    }
}
