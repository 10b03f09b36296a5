package dev.trimtab.southbound.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimtab.model.Revision;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateKeyTest {
    private record Unheard(List<Object> news) {}

    @Test
    void memberThatTheKeyHasNeverHeardOfTellsStatesApart() {
        assertThat(key(new Unheard(List.of(1)))).isNotEqualTo(key(new Unheard(List.of(2))));
    }

    @Test
    void memberThatCannotBeLookedIntoFailsTheCheck() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> key(new Unheard(List.of(new Object()))))
                .withMessageContaining("java.lang.Object");
    }

    @Test
    void timesCountOnlyByWhetherTheyHavePassed() {
        assertThat(key(Instant.EPOCH.minusSeconds(1)))
                .isEqualTo(key(Instant.MIN))
                .isNotEqualTo(key(Instant.MAX));
    }

    private static String key(Object value) {
        var key = new StringBuilder();
        new StateKey(Instant.EPOCH, Revision.NONE, 1, _ -> "").add(value, key);
        return key.toString();
    }
}
