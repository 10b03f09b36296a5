package dev.trimtab.core.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.encryption.TestKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final Map<String, String> FILES =
            Map.of("origin", "the state", "transactions/1.transactions", "the history");

    @Test
    void flippedBitIsRefusedWhereverItWouldChangeWhatIsRestored(@TempDir Path folder) throws IOException {
        byte[] whole = backup();
        Path file = folder.resolve("backup.zip");
        int harmless = 0;

        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(file, damaged);
            Path data = folder.resolve("data-" + at);
            try {
                new BackupFile(file).restore(data, TestKey.KEY);
            } catch (IOException refusal) {
                assertThat(refusal).as("byte %d", at).hasMessageContaining(file.toString());
                assertThat(data).as("byte %d", at).doesNotExist();
                continue;
            }
            Files.delete(data.resolve(BackupFile.MARK));
            Files.delete(data.resolve(BackupFile.KEY_IDS));
            assertThat(files(data)).as("byte %d", at).isEqualTo(FILES);
            harmless++;
        }

        assertThat(harmless)
                .as("bytes that do not matter, such as those of dates")
                .isPositive();
    }

    private static byte[] backup() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = new BackupWriter(bytes, TestKey.KEY.id());
        for (var file : FILES.entrySet()) {
            writer.add(file.getKey(), file.getValue().getBytes(UTF_8));
        }
        writer.finish();
        return bytes.toByteArray();
    }

    private static Map<String, String> files(Path data) throws IOException {
        Map<String, String> contents = new HashMap<>();
        try (var all = Files.walk(data)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(data.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }
}
