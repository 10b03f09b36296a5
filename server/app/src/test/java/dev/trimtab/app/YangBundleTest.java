package dev.trimtab.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.plugins.YangBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YangBundleTest {
    @Test
    void boundIsOnWhatAllFilesReallyUnpackTo(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("lamp.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("model.json"));
            zip.write("{\"name\": \"lamp\", \"version\": \"1.0.0\"}".getBytes(ISO_8859_1));
            for (String name : List.of("a.yang", "b.yang")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("x".repeat(0x4141).getBytes(ISO_8859_1));
            }
        }
        String withWrongSizes = Files.readString(file, ISO_8859_1).replace("AA\0\0", "A\0\0\0");
        Path lying = Files.writeString(folder.resolve("lying.zip"), withWrongSizes, ISO_8859_1);

        assertThat(new YangBundle(40_000).read(file).sources()).hasSize(2);
        for (Path zip : List.of(file, lying)) {
            assertThatThrownBy(() -> new YangBundle(20_000).read(zip))
                    .hasMessage("with b.yang, the model has more than 20000 bytes");
        }
    }
}
