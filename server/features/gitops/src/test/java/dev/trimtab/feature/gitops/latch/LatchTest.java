package dev.trimtab.feature.gitops.latch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.feature.gitops.settings.LatchPolicy;
import dev.trimtab.feature.gitops.settings.Rounding;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LatchTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int SAMPLE_SECONDS = 15;
    private static final int SAMPLES = 86_400 / SAMPLE_SECONDS;

    private static BigDecimal number(Object value) {
        return new BigDecimal(value.toString());
    }

    private static LatchPolicy policy(Rounding rounding, int hysteresis, int hold, int interval) {
        return policy(rounding, hysteresis, hold, interval, null);
    }

    private static LatchPolicy policy(
            Rounding rounding, int hysteresis, int hold, int interval, @Nullable BigDecimal jump) {
        return new LatchPolicy(
                "p",
                Set.of(),
                new RulePattern(Path.ROOT),
                null,
                rounding,
                hysteresis,
                Duration.ofSeconds(hold),
                Duration.ofSeconds(interval),
                number(2),
                number(200),
                jump,
                false);
    }

    private static Rounding multiple(int of) {
        return new Rounding(new Rounding.Multiple(number(of)), Rounding.Direction.UP);
    }

    @ParameterizedTest
    @CsvSource({
        "multiple, UP, 11, 15", "multiple, UP, 10, 10", "multiple, DOWN, -1, -5", "multiple, NEAREST, 12.5, 15",
                "multiple, NEAREST, 12, 10",
        "magnitude, UP, 101, 1000", "magnitude, UP, 100, 100", "magnitude, DOWN, 0.07, 0.01", "magnitude, UP, 0, 0",
                "magnitude, UP, -20, -10",
        "steps, UP, 4, 8", "steps, UP, 99, 20", "steps, DOWN, 1, 3", "steps, NEAREST, 13, 8"
    })
    void rounds(String kind, Rounding.Direction direction, BigDecimal value, BigDecimal step) {
        Rounding.Steps steps = switch (kind) {
            case "multiple" -> new Rounding.Multiple(number(5));
            case "magnitude" -> new Rounding.Magnitude();
            default -> new Rounding.Listed(new TreeSet<>(List.of(number(3), number(8), number(20))));
        };

        assertThat(new Rounding(steps, direction).round(value)).isEqualByComparingTo(step);
    }

    /** One sample a minute, beginning with 10 in Git; each latch as minute:value. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            inside the hysteresis   | 11 11 11 11 11 11       | ''
            a spike                 | 30 30 10 30 30 10       | ''
            it stays                | 30 30 30 30             | 2:30
            the shortest interval   | 30 30 30 50 50 50 50 50 | 2:30 7:50
            it never settles        | 20 30 20 30 20 30 20    | 6:20
            the minimum             | 0 0 0                   | 2:2
            a jump, and the maximum | 900 900 900             | 2:200!
            """)
    void latches(String name, String samples, String expected) {
        var latch = new Latch(policy(multiple(5), 10, 120, 300, number(50)), Instant.EPOCH);
        BigDecimal latched = number(10);
        List<String> latches = new ArrayList<>();
        String[] values = samples.split(" ", -1);
        for (int minute = 0; minute < values.length; minute++) {
            Instant now = START.plusSeconds(60L * minute);
            Optional<Latch.Due> due = latch.observe(number(values[minute]), latched, now);
            if (due.isPresent()) {
                latched = due.get().step();
                latches.add(minute + ":" + latched + (due.get().isJump() ? "!" : ""));
                latch.done(now);
            }
        }

        assertThat(String.join(" ", latches)).as(name).isEqualTo(expected);
    }

    @Test
    void tableOfTheManualIsThatOfTheSimulatedDay() throws IOException {
        String table = String.join(
                "\n",
                row("no latching", null),
                row("every value", policy(multiple(1), 0, 0, 0)),
                row("`multiple: 5`", policy(multiple(5), 10, 300, 900)),
                row("`multiple: 10`", policy(multiple(10), 10, 300, 900)),
                row(
                        "`magnitude`",
                        policy(new Rounding(new Rounding.Magnitude(), Rounding.Direction.UP), 10, 300, 900)));

        assertThat(Files.readString(java.nio.file.Path.of(
                        System.getProperty("trimtab.home"), "docs/adr/0069-one-controller-for-each-repository.md")))
                .contains(table);
    }

    /** The replicas that an autoscaler wants: 4 at night, 40 by day, 20 more for an hour in the evening, with 5 % of noise. */
    private static int[] day() {
        var random = new Random(1);
        double noise = 0;
        int[] replicas = new int[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            double hour = i * SAMPLE_SECONDS / 3600.0;
            noise = 0.95 * noise + 0.0156 * random.nextGaussian();
            double wanted = 4
                    + 36 * Math.max(0, StrictMath.sin((hour - 6) / 17 * Math.PI))
                    + (hour >= 20 && hour < 21 ? 20 : 0);
            replicas[i] = (int) Math.ceil(wanted * (1 + noise));
        }
        return replicas;
    }

    private static String row(String name, @Nullable LatchPolicy policy) {
        Latch latch = policy == null ? null : new Latch(policy, Instant.EPOCH);
        int[] day = day();
        int latched = 4;
        int commits = 0;
        long error = 0;
        long lacking = 0;
        long minutes = 0;
        int worst = 0;
        for (int i = 0; i < SAMPLES; i++) {
            Instant now = START.plusSeconds((long) i * SAMPLE_SECONDS);
            Optional<Latch.Due> due =
                    latch == null ? Optional.empty() : latch.observe(number(day[i]), number(latched), now);
            if (latch != null && due.isPresent()) {
                latched = due.get().step().intValueExact();
                latch.done(now);
                commits++;
            }
            error += Math.abs(latched - day[i]);
            lacking += Math.max(0, day[i] - latched);
            minutes += minutesToRecover(latched, day[i]);
            worst = Math.max(worst, minutesToRecover(latched, day[i]));
        }
        return String.format(
                Locale.ROOT,
                "| %s | %d | %.1f | %.1f | %.1f min | %d min |",
                name,
                commits,
                (double) error / SAMPLES,
                (double) lacking / SAMPLES,
                (double) minutes / SAMPLES,
                worst);
    }

    /** Pods take a minute to start; the autoscaler then doubles them until they are within 10 % of what is needed. */
    private static int minutesToRecover(int replicas, int needed) {
        return replicas * 1.1 >= needed ? 1 : 1 + minutesToRecover(2 * replicas, needed);
    }
}
