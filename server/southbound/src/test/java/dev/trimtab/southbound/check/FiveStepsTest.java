package dev.trimtab.southbound.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The longest run of the {@link DeliveryCheckTest}. Each policy is a part of {@code --thorough}. */
@Tag("thorough")
class FiveStepsTest {
    @Test
    void everySequenceOfFiveStepsKeepsTheRules() {
        assertThat(DeliveryCheckTest.check(5)).isGreaterThan(1_000_000);
    }
}
