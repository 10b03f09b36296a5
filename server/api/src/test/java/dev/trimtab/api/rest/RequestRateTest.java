package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.api.rest.http.RequestRate;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RequestRateTest {
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5); // the clock of a JVM may begin anywhere
    private final RequestRate rate = new RequestRate(10, now::get);

    private void count(String user, int requests) {
        IntStream.range(0, requests).forEach(_ -> rate.count(user));
    }

    @Test
    void userHasASecondsWorthAtOnceAndThenTheRate() {
        count("ann", 10);

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> rate.count("ann"))
                .satisfies(e -> assertThat(((Failure.Throttled) e.failure()).retryAfter())
                        .isEqualTo(Duration.ofMillis(100)));
        count("bob", 10);
        now.addAndGet(Duration.ofMillis(100).toNanos());
        count("ann", 1);
        assertThatExceptionOfType(FailureException.class).isThrownBy(() -> rate.count("ann"));
        now.addAndGet(Duration.ofHours(1).toNanos());
        count("ann", 10);
        assertThatExceptionOfType(FailureException.class).isThrownBy(() -> rate.count("ann"));
    }

    @Test
    void withoutABoundNobodyIsRefused() {
        var any = new RequestRate(0, now::get);

        IntStream.range(0, 100_000).forEach(_ -> any.count("ann"));
    }

    @Test
    void requestTooManyIsToldWhenToComeAgain(@TempDir Path folder) {
        try (var rest = new RestFixture(folder, 3)) {
            String reader = RestFixture.basic("reader");
            Answer last = IntStream.range(0, 100)
                    .mapToObj(_ -> rest.sendAs(reader, "GET", "/api/v1/me", ""))
                    .filter(answer -> answer.status() != 200)
                    .findFirst()
                    .orElseThrow();

            assertThat(last.status()).isEqualTo(429);
            assertThat(last.problem()).isEqualTo("throttled");
            assertThat(last.header("retry-after")).isEqualTo("1");
            assertThat(rest.sendAs("", "GET", "/api/v1/health", "").status()).isEqualTo(200);
        }
    }
}
