package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoopTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final Loop loop = new Loop();
    private final AtomicInteger passes = new AtomicInteger();

    /** Runs two passes. */
    private void run(Runnable inFirst, Loop.Pause pause) throws InterruptedException {
        loop.run(() -> {
            if (passes.incrementAndGet() == 1) {
                inFirst.run();
            } else {
                loop.stop();
            }
            return pause;
        });
    }

    @Test
    void signalDuringAPassIsNotLost() throws InterruptedException {
        run(loop::wake, Loop.Pause.atMost(LONG));
        assertThat(passes).hasValue(2);
    }

    @Test
    void signalOfAnotherThreadEndsThePauseButNotItsFirstStep() throws InterruptedException {
        Duration step = Duration.ofMillis(30);
        long start = System.nanoTime();
        run(() -> CompletableFuture.runAsync(loop::wake).join(), new Loop.Pause(step, LONG));
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(step.toNanos());
    }

    @Test
    void deadlineEndsThePauseWithoutASignal() throws InterruptedException {
        run(() -> {}, Loop.Pause.polling(Duration.ofMillis(1), false));
        assertThat(passes).hasValue(2);
    }

    @Test
    void stopEndsEachWait() throws InterruptedException {
        run(() -> Thread.startVirtualThread(loop::stop), Loop.Pause.atMost(LONG));
        assertThat(passes).hasValue(1);
        assertThat(loop.sleep(LONG)).isFalse();
    }
}
