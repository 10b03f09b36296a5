package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SystemsHealthTest {
    private static final TargetId ACME = new TargetId("acme");
    private static final URI LYON = URI.create("http://lyon");

    @Test
    void answerThatComesAfterTheSystemIsLeftOutDoesNotBringItBack() {
        List<TargetId> told = new ArrayList<>();
        var health = new SystemsHealth(Clock.systemUTC(), told::add);
        health.changed(ACME, LYON, null);
        health.checked(ACME, LYON, new BackendUnavailableException("does not answer"));
        assertThat(health.systems(ACME).at("/system/0/status").textValue()).isEqualTo("waiting");

        health.retain(ACME, Set.of());
        health.checked(ACME, LYON, null);

        assertThat(health.systems(ACME).at("/system")).isEmpty();
        assertThat(told).hasSize(3);
    }

    @Test
    void theFirstHundredObjectsLeftBehindAreShownUntilTheyAreGone() {
        List<TargetId> told = new ArrayList<>();
        var health = new SystemsHealth(Clock.systemUTC(), told::add);
        health.changed(ACME, LYON, null);
        List<String> lamps =
                IntStream.range(100, 300).mapToObj(i -> "lamp " + i).toList();

        health.leftBehind(ACME, LYON, lamps.reversed());
        health.leftBehind(ACME, LYON, lamps);
        assertThat(health.systems(ACME).at("/system/0/left-behind"))
                .extracting(name -> name.asText())
                .isEqualTo(lamps.subList(0, 100));

        health.leftBehind(ACME, LYON, List.of());
        assertThat(health.systems(ACME).at("/system/0").has("left-behind")).isFalse();
        assertThat(told).hasSize(3);
    }

    @Test
    void aSystemThatKeepsFailingIsUnreachableUntilItSucceeds() {
        var now = new AtomicReference<>(Instant.EPOCH);
        var health = new SystemsHealth(((InstantSource) now::get).withZone(ZoneOffset.UTC), _ -> {});
        Function<BackendException, String> tenSecondsAfter = failure -> {
            health.changed(ACME, LYON, failure);
            now.set(now.get().plusSeconds(10));
            health.pending(ACME, LYON);
            health.checked(ACME, LYON, failure);
            return health.systems(ACME).at("/system/0/status").textValue();
        };

        assertThat(tenSecondsAfter.apply(BackendUnavailableException.unfinished("it starts")))
                .isEqualTo("waiting");
        assertThat(tenSecondsAfter.apply(new BackendUnavailableException("answered 503")))
                .isEqualTo("unreachable");
        health.checked(ACME, LYON, null);
        health.checked(ACME, LYON, new BackendUnavailableException("answered 503"));
        assertThat(health.systems(ACME).at("/system/0/status").textValue()).isEqualTo("waiting");
    }
}
