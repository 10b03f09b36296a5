package dev.trimtab.queries.list;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowSearchTest {
    private record Port(String path, Map<String, String> values) implements RowQuestion.Row {}

    @ParameterizedTest
    @CsvSource({"desk 7, true", "desk 5, false", "1500, true", "30, true", "36, false", "00101, true"})
    void numberIsFoundWholeOrInARange(String words, boolean isFound) {
        var port = new Port("/port[name=eth7]", Map.of("mtu", "1500", "vlans", "10, 25..35", "text", "Desk 001019"));

        assertThat(RowSearch.of(words).among(new TargetId("sw"), List.of(port))).hasSize(isFound ? 1 : 0);
    }
}
