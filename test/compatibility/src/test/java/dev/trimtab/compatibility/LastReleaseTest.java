package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.testing.LastRelease;
import org.junit.jupiter.api.Test;

class LastReleaseTest {
    @Test
    void onlyTheNewestChangedBehaviourWithAStepAllowsABreak() {
        var release = new LastRelease("""
                # Changelog
                ## 2.0.0
                ### Changed behaviour
                - `get` has lost `--old`. Give `--new`.
                - `stepless` is gone.
                ### New
                - `added` is new. Try it.
                ## 1.0.0
                ### Changed behaviour
                - `earlier` is gone. Do without it.
                """);

        assertThat(release.mayBreak("get", "--old")).isTrue();
        assertThat(release.mayBreak("set", "--old")).isFalse();
        assertThat(release.mayBreak("old")).isFalse();
        assertThat(release.mayBreak("stepless")).isFalse();
        assertThat(release.mayBreak("added")).isFalse();
        assertThat(release.mayBreak("earlier")).isFalse();
    }
}
