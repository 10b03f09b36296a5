package dev.trimtab.feature.machines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.feature.machines.Installation.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeadlinesTest {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Instant END = START.plus(HOUR);

    @Test
    void aRequestExpiresAndAClockThatGoesBackDoesNotRenewIt() {
        var request = Installation.requested(START, HOUR, "admin", List.of());

        assertThat(request.at(END.minusSeconds(1)).phase()).isEqualTo(Phase.REQUESTED);
        assertThat(request.at(END).at(START).phase()).isEqualTo(Phase.OVERDUE);
        assertThat(request.at(END).mayBeRunning()).isFalse();
        assertThat(request.accepts("", START)).isFalse();
    }

    @Test
    void anOverdueMachineMayReportForADay() {
        var late = Installation.installing(START, HOUR, "02:00:00:00:00:01", "token")
                .at(END);

        assertThat(late.mayBeRunning()).isTrue();
        assertThat(late.phase()).isEqualTo(Phase.OVERDUE);
        assertThat(late.accepts("token", END.plus(HOUR))).isTrue();
        assertThat(late.accepts("token", END.plus(Duration.ofDays(1)))).isFalse();
    }
}
