package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.runtime.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataKeyFileTest {
    @TempDir
    private Path folder;

    private DataKeyFile file(String setting) {
        String data = folder.resolve("data").toString();
        return ServerConfig.parse(setting.isEmpty() ? Map.of("data", data) : Map.of("data", data, "data-key", setting))
                .dataKey();
    }

    @Test
    void keyIsMadeBesideTheDataFolderForItsOwnerAloneAndStays() throws Exception {
        DataKeyFile file = file("");

        String made = file.readOrMake().id();

        assertThat(file.path()).isEqualTo(folder.resolve("data.key"));
        assertThat(file.readOrMake().id()).isEqualTo(made).isEqualTo(file.read().id());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
                .isEqualTo("rw-------");
    }

    @Test
    void missingKeyIsNotReplacedWhereThereIsData() {
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> file("").read())
                .withMessageContaining("data.key is missing");
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "short", "c2hvcnQ=", "not base 64 at all, but 32 bytes"})
    void whatIsNoKeyIsRefusedWithoutItsContent(String content) throws Exception {
        Files.writeString(folder.resolve("data.key"), content);

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> file("").readOrMake())
                .withMessageContaining("does not hold a key")
                .satisfies(e -> assertThat(String.valueOf(e.getMessage()).contains(content))
                        .isEqualTo(content.isEmpty()));
        assertThat(folder.resolve("data.key")).hasContent(content);
    }

    @Test
    void keyInTheDataFolderIsRefused() {
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> file(folder.resolve("data/key").toString()))
                .withMessageContaining("has to lie elsewhere");
        assertThat(file(folder.resolve("data-key").toString()).path()).isEqualTo(folder.resolve("data-key"));
    }
}
