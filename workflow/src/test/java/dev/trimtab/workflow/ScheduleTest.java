package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    /** Thursday, 17 December 2026. */
    private static final Instant NOON = Instant.parse("2026-12-17T12:00:30Z");

    @ParameterizedTest
    @CsvSource({
        "* * * * *,        2026-12-17T12:01:00Z",
        "0 3 * * *,        2026-12-18T03:00:00Z",
        "'0,30 * * * *',   2026-12-17T12:30:00Z",
        "*/20 13-14 * * *, 2026-12-17T13:00:00Z",
        "5/20 12 * * *,    2026-12-17T12:05:00Z",
        "0 8 * * 1-5,      2026-12-18T08:00:00Z",
        "0 8 * * 6,        2026-12-19T08:00:00Z",
        "0 8 * * 7,        2026-12-20T08:00:00Z",
        "0 8 * * 0,        2026-12-20T08:00:00Z",
        "0 0 1 * *,        2027-01-01T00:00:00Z",
        "0 0 31 */2 *,     2027-01-31T00:00:00Z",
        "0 0 29 2 *,       2028-02-29T00:00:00Z",
        "0 0 1 * 1,        2026-12-21T00:00:00Z", // the first, or any Monday
    })
    void theNextTimeIsTheFirstThatFitsAllFields(String cron, Instant next) {
        assertThat(Schedule.At.parse(cron).next(NOON)).isEqualTo(next);
    }

    /** In Rome the clocks go forward on 28 March 2027 at 01:00 UTC, and back on 31 October at 01:00 UTC. */
    @ParameterizedTest
    @CsvSource({
        "0 3 * * *,    2026-12-17T12:00:00Z, 2026-12-18T02:00:00Z",
        "0 3 * * *,    2027-07-01T12:00:00Z, 2027-07-02T01:00:00Z",
        "30 2 * * *,   2027-03-27T12:00:00Z, 2027-03-28T01:00:00Z", // skipped: when the clocks have jumped
        "30 2 * * *,   2027-03-28T01:00:00Z, 2027-03-29T00:30:00Z",
        "30 2 * * *,   2027-10-30T12:00:00Z, 2027-10-31T00:30:00Z",
        "30 2 * * *,   2027-10-31T00:30:00Z, 2027-11-01T01:30:00Z", // not a second time
        "30 2 * * *,   2027-10-31T01:10:00Z, 2027-11-01T01:30:00Z",
        "*/30 * * * *, 2027-10-31T00:30:00Z, 2027-10-31T01:00:00Z", // no hour is left out
        "0 * 1 7 *,    2026-12-17T12:00:00Z, 2027-06-30T22:00:00Z",
    })
    void aScheduleFollowsItsTimeZone(String cron, Instant after, Instant next) {
        assertThat(Schedule.At.parse("CRON_TZ=Europe/Rome " + cron).next(after)).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "* * * *",
                "* * * * * *",
                "60 * * * *",
                "* 24 * * *",
                "* * 0 * *",
                "* * 32 * *",
                "* * * 13 *",
                "* * * * 8",
                "5-3 * * * *",
                "*/0 * * * *",
                "1,, * * * *",
                "a * * * *",
                "@daily",
                "0 0 30 2 *"
            })
    void whatIsNoTimeIsRefused(String cron) {
        assertThatIllegalArgumentException().isThrownBy(() -> Schedule.At.parse(cron));
    }
}
