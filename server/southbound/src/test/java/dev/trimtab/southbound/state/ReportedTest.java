package dev.trimtab.southbound.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend.Reading;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReportedTest {
    private static final Models MODELS = TestModels.with("meter", """
        module meter {
          namespace "urn:meter";
          prefix m;
          list bulb { key n; leaf n { type int32; } leaf watts { config false; type uint64; } }
        }
        """);

    private final TestServer server = new TestServer(MODELS);
    private final Shares budget = new Shares("leaves", 128);
    private final StateStream stream = new StateStream();
    private final Telemetry telemetry =
            new Telemetry(new InitialSync(Duration.ZERO), 1000, budget, new Pacer(1, Duration.ZERO), _ -> {});

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void backendsShareOneBudgetAndGiveTheirPartBack() {
        Reported talkative = report("a", 200);
        assertThat(budget.used()).isEqualTo(96);

        report("b", 3);
        assertThat(budget.used()).isEqualTo(99);

        talkative.told(List.of(Path.parse("/bulb[n=0]")), List.of());
        assertThat(budget.used()).isEqualTo(98);
        talkative.ended(false);
        assertThat(budget.used()).isEqualTo(3);
    }

    @Test
    void streamThatRepeatsAValueAfterItsSynchronisationIsKnownForThat() {
        Reported reported = report("a", 1);
        List<Reading> sample = List.of(new Reading(Path.parse("/bulb[n=0]/watts"), new Value.Uint(60)));
        reported.synced();

        reported.told(List.of(), sample);
        assertThat(stream.repeatsValues()).isFalse();
        reported.told(List.of(), sample);
        assertThat(stream.repeatsValues()).isTrue();

        report("a", 1).synced();
        assertThat(stream.repeatsValues()).isFalse();
    }

    private Reported report(String target, int leaves) {
        var reported = new Reported(
                BackendId.of(new TargetId(target)),
                MODELS.require(new ModelId("meter", "1.0.0")).model(),
                server.targets(),
                Clock.systemUTC(),
                telemetry,
                stream);
        reported.told(
                List.of(),
                IntStream.range(0, leaves)
                        .mapToObj(n -> new Reading(Path.parse("/bulb[n=" + n + "]/watts"), new Value.Uint(n)))
                        .toList());
        return reported;
    }
}
