package dev.trimtab.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeakHashesTest {
    @ParameterizedTest
    @CsvSource({
        "module/target/classes, true",
        "module/target/access.jar, true",
        "module/target/lib/access.jar, true",
        "module/target/distribution/trimtab/app/lib/access.jar, false",
        "module/app/lib/access.jar, false",
        "opt/target/lib/access.jar, false"
    })
    void onlyTheOutputOfAMavenModuleIsACheckout(String code, boolean isCheckout, @TempDir Path folder)
            throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("module")).resolve("pom.xml"));

        assertThat(WeakHashes.isInCheckout(folder.resolve(code))).isEqualTo(isCheckout);
    }
}
