package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.conformance.RegisterHistory.Kind;
import dev.trimtab.conformance.RegisterHistory.Operation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker of the cluster's fault test finds what it is there for. */
class RegisterHistoryTest {
    private static final Map<String, List<Long>> COMMITTED = Map.of("a", List.of(1L), "b", List.of(2L));

    private static List<String> violationsWith(Kind kind, String value, long began, long ended) {
        var history = new RegisterHistory();
        history.add(new Operation(Kind.ACKNOWLEDGED, "a", 1, 1, 0, 10));
        history.add(new Operation(Kind.ACKNOWLEDGED, "b", 2, 1, 20, 30));
        history.add(new Operation(kind, value, 3, 2, began, ended));
        return history.violations(COMMITTED);
    }

    @ParameterizedTest
    @CsvSource({"READ, a, 25, 40", "READ, b, 15, 25", "READ, b, 31, 40", "UNKNOWN, c, 0, 40", "REFUSED, c, 0, 40"})
    void linearizableOperationIsAccepted(Kind kind, String value, long began, long ended) {
        assertThat(violationsWith(kind, value, began, ended)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"READ, a, 31, 40", "READ, b, 11, 19", "READ, c, 0, 40", "ACKNOWLEDGED, c, 31, 40", "REFUSED, b, 0, 40"})
    void staleEarlyLostOrRefusedValueIsFound(Kind kind, String value, long began, long ended) {
        assertThat(violationsWith(kind, value, began, ended)).isNotEmpty();
    }
}
