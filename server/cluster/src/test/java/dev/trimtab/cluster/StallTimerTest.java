package dev.trimtab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cluster.status.Stall;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StallTimerTest {
    private final StallTimer timer = new StallTimer(Duration.ofMillis(750));

    private static Duration untilOverdue(StallTimer timer, Stall cause) {
        timer.observe(null, 0, true);
        timer.observe(cause, 0, true);
        Duration waited = Duration.ZERO;
        while (!timer.isOverdue()) {
            timer.observe(cause, 0, true);
            waited = waited.plus(StallTimer.TICK);
        }
        return waited;
    }

    private void observe(int ticks, Runnable tick) {
        for (int i = 0; i < ticks; i++) {
            tick.run();
        }
    }

    @Test
    void deadlineScalesWithALongerElectionTimeoutOnly() {
        assertThat(untilOverdue(timer, Stall.NO_COMMIT)).hasSeconds(6);
        assertThat(untilOverdue(new StallTimer(Duration.ofSeconds(3)), Stall.NO_COMMIT))
                .hasSeconds(24);
        assertThat(untilOverdue(new StallTimer(Duration.ofMillis(300)), Stall.NO_COMMIT))
                .hasSeconds(6);
        assertThat(untilOverdue(timer, Stall.RAFT_STOPPED)).hasMillis(750);
    }

    @Test
    void timeThatConfirmedACauseCountsTowardsItsDeadline() {
        timer.observe(Stall.DISK, 0, false);
        assertThat(timer.stall()).hasValue(Stall.DISK);
        assertThat(untilOverdue(timer, Stall.DISK)).hasMillis(1500);
        assertThat(untilOverdue(timer, Stall.UNREACHABLE)).hasMillis(1500);
        timer.fail();
        assertThat(untilOverdue(timer, Stall.DISK)).hasMillis(7500);
    }

    @Test
    void slowProgressIsNoStall() {
        for (int progress = 0; progress < 100; progress++) {
            for (int tick = 0; tick < 12; tick++) {
                timer.observe(Stall.NO_COMMIT, progress, true);
                assertThat(timer.stall()).isEmpty();
            }
        }
    }

    @Test
    void memberThatFindsItsLeaderGetsAWholeDeadline() {
        observe(1000, () -> timer.observe(Stall.NO_LEADER, 0, false));
        assertThat(timer.stall()).hasValue(Stall.NO_LEADER);

        timer.observe(Stall.BEHIND, 0, true);

        assertThat(timer.isOverdue()).isFalse();
    }

    @Test
    void deadlineDoublesUpToABoundAndTheReportDoesNotWaitLonger() {
        for (int seconds : new int[] {6, 12, 24, 48, 96, 192, 384, 384}) {
            assertThat(untilOverdue(timer, Stall.BEHIND)).hasSeconds(seconds);
            timer.fail();
        }

        observe(12, () -> timer.observe(Stall.BEHIND, 0, true));
        assertThat(timer.stall()).hasValue(Stall.BEHIND);
    }

    @Test
    void failuresAreForgottenOnlyWhenTheClusterHasBeenWellForADeadline() {
        timer.fail();
        observe(1000, () -> timer.observe(null, 0, false));
        observe(47, () -> timer.observe(null, 0, true));
        assertThat(timer.hasFailedLately()).isTrue();

        timer.observe(null, 0, true);

        assertThat(timer.hasFailedLately()).isFalse();
        assertThat(untilOverdue(timer, Stall.BEHIND)).hasSeconds(6);
    }
}
