package dev.trimtab.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinesTest {
    @Test
    void valuesAreEscapedAndNeverReadAsATemplate() {
        assertThat(Lines.of("{} and {}", "{}\u001b", List.of(1, 2))).containsExactly("{}\\u001b and 1, 2");
    }

    @Test
    void timeIsShownToTheSecondAndWhatIsMissingIsEmpty() {
        assertThat(Lines.of("{}|{}|{}", Instant.parse("2026-11-21T10:00:00.5Z"), Instant.EPOCH, null))
                .containsExactly("2026-11-21T10:00:00Z||");
    }
}
