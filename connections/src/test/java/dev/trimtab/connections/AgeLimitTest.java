package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgeLimitTest {
    private static final Instant START = Instant.parse("2027-06-01T00:00:00Z");

    private Instant now = START;
    private long nanos;
    private AgeLimit age = restarted();

    private AgeLimit restarted() {
        return new AgeLimit(() -> now, () -> nanos);
    }

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    private void pass(int days) {
        now = now.plus(Duration.ofDays(days));
        nanos += Duration.ofDays(days).toNanos();
    }

    private Instant limit(int... days) {
        return age.of(Duration.ofDays(30), () -> IntStream.of(days).mapToObj(AgeLimitTest::day));
    }

    @Test
    void followsAClockThatIsRightHoweverSeldomItIsAsked() {
        assertThat(limit()).isEqualTo(day(-30));
        pass(100);
        assertThat(limit(1)).isEqualTo(day(70));
    }

    @Test
    void catchesUpWithAJumpOnlyFromWhenItWasSeen() {
        limit(0);
        pass(5);
        now = day(400);
        assertThat(limit(0)).isEqualTo(day(-25));
        pass(1);
        assertThat(limit(0)).isEqualTo(day(-15));
        now = day(6);
        assertThat(limit(0)).isEqualTo(day(-24));
    }

    @Test
    void startsWithAWrongClockTakeNothing() {
        now = day(400);
        age = restarted();
        assertThat(limit(-10, 0)).isEqualTo(day(-30));
        age = restarted();
        assertThat(limit(-10, 0, 399, 400)).isEqualTo(day(-30));
    }

    @Test
    void backlogGoesFromTheOldestAndAClockThatWasBehindDelaysNothing() {
        assertThat(limit(-20_000, -60, -40, -20, 0)).isEqualTo(day(-60));
        now = Instant.EPOCH;
        limit();
        now = START;
        limit();
        pass(4);
        assertThat(limit()).isEqualTo(day(-26));
    }
}
