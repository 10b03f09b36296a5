package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
    @ParameterizedTest
    @CsvSource({
        "100, 0, 100",
        "100, 1, 100",
        "100, 2, 200",
        "100, 7, 6400",
        "100, 8, 10000",
        "100, 2147483647, 10000",
        "0, 2147483647, 0",
        "20000, 1, 10000"
    })
    void pauseDoublesUpToItsBound(long firstMillis, int failures, long millis) {
        var backoff = new Backoff(Duration.ofMillis(firstMillis), Duration.ofSeconds(10));

        assertThat(backoff.withoutJitter(failures)).hasMillis(millis);
    }

    @Test
    void jitterTakesUpToAFifthOff() {
        assertThat(Stream.generate(() -> Backoff.DEFAULT.after(20).toMillis())
                        .limit(1000)
                        .distinct())
                .hasSizeGreaterThan(100)
                .allSatisfy(millis -> assertThat(millis).isBetween(8_000L, 10_000L));
    }

    @Test
    void redialsOfALongOutageAreRareAndSpread() {
        var usual = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

        assertThat(usual.beforeRedial(10)).isLessThanOrEqualTo(Duration.ofSeconds(5));
        assertThat(IntStream.range(0, 100).mapToObj(_ -> usual.beforeRedial(20)).distinct())
                .hasSizeGreaterThan(10)
                .allSatisfy(pause -> assertThat(pause).isBetween(Duration.ofSeconds(48), Duration.ofSeconds(60)));
    }
}
