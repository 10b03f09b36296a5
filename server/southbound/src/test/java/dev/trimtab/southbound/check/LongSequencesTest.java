package dev.trimtab.southbound.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seeded sample of the {@link DeliveryCheckTest}, which is a part of {@code --thorough}. */
@Tag("thorough")
class LongSequencesTest {
    @Test
    void sampleOfSixToEightStepsKeepsTheRules() {
        List<String> stories = LongSequences.findings(0, 100_000);

        stories.forEach(System.err::println);
        assertThat(stories.stream().map(story -> story.lines().findFirst().orElseThrow()))
                .as("the log has each step")
                .isEmpty();
    }
}
