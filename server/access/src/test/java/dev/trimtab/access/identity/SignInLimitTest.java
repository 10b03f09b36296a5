package dev.trimtab.access.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SignInLimitTest {
    private final SignInLimit turns = new SignInLimit(2, Duration.ofMillis(1));

    @Test
    void oneTooManyIsToldToComeAgainAndATurnThatFailedIsOver() {
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> turns.next(() -> turns.next(() -> turns.next(() -> "third"))))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Throttled.class));

        assertThat(turns.next(() -> turns.next(() -> "second"))).isEqualTo("second");
    }
}
