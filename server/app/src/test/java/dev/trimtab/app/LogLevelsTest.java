package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogLevelsTest {
    @Test
    void loggersOfEarlierReleasesStandForTheirPresentPackages() {
        assertThat(LogLevels.renamed("dev.trimtab.app.gitops.repository.Writer"))
                .containsExactly("dev.trimtab.feature.gitops.repository.Writer");
        assertThat(LogLevels.renamed("dev.trimtab.app")).contains("dev.trimtab.api", "dev.trimtab.store");
        assertThat(LogLevels.renamed("dev.trimtab.app.restless")).isEmpty();
    }
}
