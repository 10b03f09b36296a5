package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class SettingsReferenceTest {
    @Test
    void defaultsAndRangesAreTheParsers() {
        List<String> words = ServerConfig.definitions().keySet().stream()
                .map(key -> key + " | words")
                .toList();

        assertThat(SettingsReference.page(words)).contains("| `rest-port` | `8080` | 0 to 65535 | words |");
    }

    @Test
    void wordsMustFitTheSettings() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SettingsReference.page(List.of("data | words")))
                .withMessageContaining("rest-port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SettingsReference.page(List.of("gone | words")))
                .withMessageContaining("gone is no setting");
    }
}
