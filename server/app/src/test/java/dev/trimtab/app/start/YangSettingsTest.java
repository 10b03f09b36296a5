package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YangSettingsTest {
    private static List<String> listed(String setting) {
        return ServerConfig.parse(Map.of("yang-repositories", setting))
                .yangRepositories()
                .urls();
    }

    @Test
    void knownRepositoriesAreTheDefaultAndCanBeExtendedOrTurnedOff() {
        List<String> known = ServerConfig.parse(Map.of()).yangRepositories().urls();

        assertThat(known).contains("https://github.com/openconfig/public").doesNotHaveDuplicates();
        assertThat(listed("known, https://git.example.org/yang"))
                .containsAll(known)
                .endsWith("https://git.example.org/yang");
        assertThat(listed("none")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://git.example.org/yang",
                "/srv/yang",
                "https://ann:secret@git.example.org/yang",
                "known,",
                "known, none"
            })
    void onlyHttpsWithoutALoginIsTaken(String setting) {
        assertThatThrownBy(() -> listed(setting))
                .hasMessageContaining("setting yang-repositories is wrong")
                .hasMessageNotContaining("secret");
    }
}
