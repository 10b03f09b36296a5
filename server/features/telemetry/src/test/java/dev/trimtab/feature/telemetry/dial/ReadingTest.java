package dev.trimtab.feature.telemetry.dial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.authz.RulePattern;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadingTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static JsonNode json(String text) throws IOException {
        return JSON.readTree(text.replace('\'', '"'));
    }

    @Test
    void duplicateSeriesFailOnlyTheirInstance() throws Exception {
        Dial dial = new Dial(
                LabelledLeaf.of("load", "m", RulePattern.parse("/load"), "enterprise", List.of()), "load", null, null);
        JsonNode series = json("""
                [{'metric': {'enterprise': 'north'}, 'value': [1, '5']},
                 {'metric': {'enterprise': 'south'}, 'value': [1, '5']},
                 {'metric': {'enterprise': 'south', 'pod': 'new'}, 'value': [1, '6']}]""");

        Reading reading = Reading.none(Instant.EPOCH).read(dial, series, Instant.EPOCH);

        assertThat(reading.samples()).isEqualTo(Map.of(Map.of("enterprise", "north"), 5.0));
        assertThat(reading.status(Set.of(Map.of("enterprise", "north")))).isEqualTo(Dials.Status.OK);
        assertThat(reading.status(Set.of(Map.of("enterprise", "south")))).isEqualTo(Dials.Status.FAILED);
        assertThat(reading.sum(Set.of(Map.of("enterprise", "north"), Map.of("enterprise", "west"))))
                .isEqualTo(5.0);
        assertThat(reading.sum(Set.of(Map.of("enterprise", "north"), Map.of("enterprise", "south"))))
                .isNull();
        assertThat(reading.problem()).contains("several series", "south");
    }
}
