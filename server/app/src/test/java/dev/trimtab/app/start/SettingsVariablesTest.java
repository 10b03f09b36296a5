package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsVariablesTest {
    private final List<String> warnings = new ArrayList<>();

    private ServerConfig read(Map<String, String> environment) {
        return ServerConfig.read(Optional.empty(), environment, warnings::add);
    }

    @Test
    void variableOverridesTheFileAndSaysSo(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("settings"), "rest-port = 1\ngnmi-port = 2\nmodels-max = 5\n");

        ServerConfig config = ServerConfig.read(
                Optional.of(file),
                Map.of("TRIMTAB_REST_PORT", "3", "TRIMTAB_DATA", "/srv/a #b", "TRIMTAB_MODELS_MAX", "5"),
                warnings::add);

        assertThat(config.rest().port()).isEqualTo(3);
        assertThat(config.gnmi().port()).isEqualTo(2);
        assertThat(config.data()).isEqualTo(Path.of("/srv/a #b"));
        assertThat(warnings).containsExactly("variable TRIMTAB_REST_PORT overrides setting rest-port of " + file);
    }

    @Test
    void whatKubernetesAndOtherProgramsSetChangesNothing() {
        ServerConfig config = read(Map.of(
                "TRIMTAB_PORT", "tcp://10.0.0.1:8080",
                "TRIMTAB_REST_PORT", "tcp://10.0.0.2:80",
                "TRIMTAB_SERVICE_HOST", "10.0.0.1",
                "TRIMTAB_GNMI_SERVICE_PORT_GRPC", "9339",
                "TRIMTAB_PORT_8080_TCP_PORT", "8080",
                "TRIMTAB_URL", "http://127.0.0.1:1",
                "TRIMTAB_DATA", "",
                "REST_PORT", "1"));

        assertThat(config.rest().port()).isEqualTo(8080);
        assertThat(config.data()).isEqualTo(Path.of("data"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void misspelledVariableIsAWarningWithoutItsValue() {
        assertThat(read(Map.of("TRIMTAB_RESTPORT", "1")).rest().port()).isEqualTo(8080);
        assertThat(warnings).containsExactly("variable TRIMTAB_RESTPORT names no setting and is ignored");
    }

    @Test
    void readOnlyFolderGivesWayOnlyForWhatIsNeitherSetNorThere(@TempDir Path current) throws IOException {
        Map<String, String> home = Map.of("HOME", "/h");

        assertThat(UserFolders.insteadOf(current, Set.of("plugins"), home, warnings::add))
                .isEqualTo(Map.of(
                        "data", "/h/.local/share/trimtab/data", "credentials", "/h/.local/share/trimtab/credentials"));
        Files.createDirectory(current.resolve("data"));
        assertThat(UserFolders.insteadOf(current, Set.of(), Map.of("XDG_DATA_HOME", "/x"), warnings::add))
                .isEqualTo(Map.of("plugins", "/x/trimtab/plugins"));
        assertThat(warnings).hasSize(2);
    }

    @Test
    void wrongValueStopsTheStartAndNamesTheVariable() {
        assertThatThrownBy(() -> read(Map.of("TRIMTAB_REST_PORT", "http", "TRIMTAB_DATA", "elsewhere")))
                .isInstanceOf(StartException.class)
                .hasMessage("setting rest-port is not a number: 'http' (rest-port comes from TRIMTAB_REST_PORT)");
        assertThatThrownBy(() -> read(Map.of("TRIMTAB_REST_ADDRESS", "0.0.0.0")))
                .hasMessageContaining("without TLS");
    }
}
