package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedLoggersTest {
    @ParameterizedTest
    @CsvSource({
        "app.gitops.repository.Writer, feature.gitops.repository.Writer",
        "app, api.rest",
        "app, store.raft",
        "app.cluster.ClusterLog, cluster.ClusterLog",
        "core.southbound.reconcile, southbound.reconcile",
        "core, southbound",
        "api, access.audit"
    })
    void loggerOfAnEarlierReleaseStandsForItsPresentPackage(String stored, String present) {
        assertThat(MovedLoggers.withPresentNames(Map.of("dev.trimtab." + stored, "warn")))
                .containsEntry("dev.trimtab." + present, "warn");
    }

    @Test
    void otherLoggersStayAlone() {
        Map<String, String> levels = Map.of("dev.trimtab.app.restless", "warn", "dev.trimtab", "debug");

        assertThat(MovedLoggers.withPresentNames(levels)).isEqualTo(levels);
    }

    @Test
    void mostSpecificLoggerWins() {
        assertThat(MovedLoggers.withPresentNames(Map.of(
                        "dev.trimtab.core", "debug",
                        "dev.trimtab.core.southbound", "warn",
                        "dev.trimtab.queries.list", "error")))
                .containsEntry("dev.trimtab.southbound", "warn")
                .containsEntry("dev.trimtab.queries.past", "debug")
                .containsEntry("dev.trimtab.queries.list", "error");
    }
}
