package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualPageTest {
    private static RestFixture rest;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) {
        rest = new RestFixture(data);
    }

    @AfterAll
    static void stop() {
        System.clearProperty(ManualPage.FOLDER);
        rest.close();
    }

    @BeforeEach
    void build() throws IOException {
        Path site = folder.resolve("site");
        Files.createDirectories(site.resolve("how-to"));
        Files.writeString(site.resolve("index.html"), "<script>a()</script>");
        Files.writeString(site.resolve("how-to/install.html"), "Install");
        Files.writeString(folder.resolve("beside.html"), "not of the manual");
        System.setProperty(ManualPage.FOLDER, site.toString());
    }

    private static Answer get(String path) {
        return rest.sendAs("", "GET", path, "");
    }

    @Test
    void pagesNeedNoLoginAndThePortalNamesThem() {
        assertThat(get("/manual/").header("content-security-policy")).contains("script-src 'self' 'sha256-");
        assertThat(get("/manual/how-to/install.html").text()).isEqualTo("Install");
        assertThat(get("/manual").header("location")).endsWith("/manual/");
        assertThat(get("/portal/").text()).contains("<link rel=\"help\" href=\"/manual/\">");
    }

    @Test
    void withoutAManualThePortalNamesNone() {
        System.setProperty(ManualPage.FOLDER, folder.resolve("missing").toString());

        assertThat(get("/portal/").text()).doesNotContain("/manual");
        assertThat(get("/manual/").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"absent.html", "how-to", "../beside.html", "%2e%2e/beside.html", "..%2Fbeside.html"})
    void onlyFilesOfTheManualAreServed(String path) {
        assertThat(get("/manual/" + path).status()).isIn(400, 404);
    }
}
