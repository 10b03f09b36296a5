package dev.trimtab.feature.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PolicyTest {
    /** December 29, 2026 is a Tuesday. Berlin is one hour ahead of UTC then, and two from March 28, 2027. */
    @ParameterizedTest
    @CsvSource({
        "2026-12-29T20:59:00Z, 2026-12-29T21:00:00Z",
        "2026-12-29T21:00:00Z,",
        "2026-12-30T02:59:00Z,",
        "2026-12-30T03:00:00Z, 2027-01-05T21:00:00Z",
        "2027-03-27T12:00:00Z, 2027-03-30T20:00:00Z"
    })
    void windowOverMidnightBelongsToTheDayOnWhichItStarts(Instant now, @Nullable Instant opening) throws IOException {
        var policy = new Policy(Rollout.JSON.readTree("""
                {"window": [{"day": ["tuesday"], "start": "22:00", "end": "04:00", "time-zone": "Europe/Berlin"}]}"""));

        assertThat(policy.closedUntil(now)).isEqualTo(Optional.ofNullable(opening));
    }
}
