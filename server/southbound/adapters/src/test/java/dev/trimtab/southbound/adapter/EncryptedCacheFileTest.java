package dev.trimtab.southbound.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.encryption.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedCacheFileTest {
    private static final String IMSI = "208930100007487";

    @TempDir
    private Path folder;

    @Test
    void fileOfAnEarlierReleaseIsEncryptedAndOnlyItsKeyReadsIt() throws IOException {
        Path plain = Files.writeString(folder.resolve("subscribers.json"), IMSI);
        var file = new EncryptedCacheFile(plain, Keyring.inMemory());

        assertThat(file.read()).contains(IMSI.getBytes(ISO_8859_1));

        assertThat(plain).doesNotExist();
        assertThat(folder.resolve("subscribers.json.encrypted"))
                .content(ISO_8859_1)
                .doesNotContain(IMSI);
        assertThat(file.read()).contains(IMSI.getBytes(ISO_8859_1));
        assertThat(new EncryptedCacheFile(plain, Keyring.inMemory()).read()).isEmpty();
    }
}
