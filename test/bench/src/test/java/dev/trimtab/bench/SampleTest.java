package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SampleTest {
    @Test
    void rateThatRisesOrFallsByMoreThanATenthIsUnsteady() {
        Sample sample = Sample.ofOneByOne(new long[] {1, 2});

        assertThat(sample.checkedBy(100, 109).isUnsteady()).isFalse();
        assertThat(sample.checkedBy(100, 112).isUnsteady()).isTrue();
        assertThat(sample.checkedBy(112, 100).checkedBy(100, 100).isUnsteady()).isTrue();
    }
}
