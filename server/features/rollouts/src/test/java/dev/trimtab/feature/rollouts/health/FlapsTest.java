package dev.trimtab.feature.rollouts.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.feature.rollouts.health.Snapshot.Check;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The counters of a device without a stream. */
final class FlapsTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");
    private static final String PORT = "/interfaces/interface[name=e1]";
    private static final String COUNTER = "state/counters/carrier-transitions";
    private static final String YANG = """
        module openconfig-interfaces { namespace urn:i; prefix i; container interfaces { list interface {
          key name; leaf name { type string; } container state { config false; leaf oper-status { type string; } } } } }""";

    private static final WatchedList PORTS = WatchedList.of(
                    LoadedModel.load(new ModelDescription(
                            new ModelId("ports", "1.0.0"),
                            "Ports",
                            List.of(new YangSource("openconfig-interfaces.yang", YANG, true)))),
                    Map.of("/interfaces/interface", (ObjectNode) Json.read("""
                            {"health": [{"title": "up", "leaf": "state/oper-status", "value": "UP", "tone": "good"}]}""".getBytes(StandardCharsets.UTF_8))))
            .getFirst();

    @ParameterizedTest
    @CsvSource({"9, 9, 0", "9, 11, 1", "9, 13, 2", "9, 1, 1"})
    void twoTransitionsOfAPortAreOneFall(long before, long after, int falls) {
        var was = new Item("up", Tone.GOOD, null, Map.of(COUNTER, before), 0);
        var check = new Check(Kind.ENTRIES, "Ports up", "", PORTS.path, Map.of(PORT, was));
        var baseline = new Snapshot(Map.of("t", Map.of(PORTS.path, check)), List.of(), NOW);

        assertThat(Flaps.since(baseline, "t", _ -> List.of()).falls(PORTS, PORT, Map.of(COUNTER, after), null))
                .isEqualTo(falls);
    }

    @ParameterizedTest
    @CsvSource({"15, 5, 3600, true", "15, 600, 3600, false", "15, 5, 10, false", "3, 5, 3600, false"})
    void portHasFlappedIfItHasOftenFallenAndHasJustComeUpByItself(
            long transitions, int upSeconds, int unchangedSeconds, boolean flaps) {
        String upSince = NOW.minusSeconds(upSeconds).getEpochSecond() + "000000000";

        int falls = Flaps.before(NOW, NOW.minusSeconds(unchangedSeconds), _ -> List.of())
                .falls(PORTS, PORT, Map.of(COUNTER, transitions), upSince);

        assertThat(falls > 1).isEqualTo(flaps);
    }
}
