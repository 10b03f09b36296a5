package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way the portal's files are served; the files here stand in its place, so that the test needs no Node. */
class PortalPageTest {
    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static Answer get(String path) {
        return rest.sendAs("", "GET", path, "");
    }

    @Test
    void rootLeadsToThePortal() {
        Answer answer = get("/");

        assertThat(answer.status()).isEqualTo(302);
        assertThat(answer.header("location")).endsWith("/portal/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/portal",
                "/portal/",
                "/portal/targets/acme?path=/site[site-id=a.js]",
                "/portal/models/aether/2.1.0"
            })
    void everyPageSurvivesAReload(String path) {
        Answer answer = get(path.replace("[", "%5B").replace("]", "%5D"));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("content-type")).startsWith("text/html");
        assertThat(answer.text()).contains("<tt-root");
    }

    @Test
    void stylesOfThePageAloneMayBeInIt() {
        Answer first = get("/portal/");
        Answer second = get("/portal/");
        String nonce = first.text().replaceAll("(?s).*ngCspNonce=\"([^\"]+)\".*", "$1");

        assertThat(first.header("content-security-policy"))
                .startsWith("default-src 'none'")
                .contains("style-src 'self' 'nonce-" + nonce + "'")
                .doesNotContain("unsafe");
        assertThat(second.text()).doesNotContain(nonce);
    }

    @Test
    void filesThatNeverChangeAreKeptByTheBrowser() {
        assertThat(get("/portal/main-Ab_3-EFG.js").header("cache-control")).contains("immutable");
        assertThat(get("/portal/favicon.svg").header("cache-control")).isEqualTo("no-cache");
        assertThat(get("/portal/").header("cache-control")).isEqualTo("no-store");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/portal/absent.js", "/portal/index.js", "/portal/old-ABCDEFGH.css"})
    void fileThatIsNotThereIsNotAnsweredWithAPage(String path) {
        Answer answer = get(path);

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.problem()).isEqualTo("not-found");
    }

    @Test
    void nothingButThePortalsFilesCanBeRead() {
        Answer answer = get("/portal/..%2Frest%2Fswagger-initializer.js");

        assertThat(answer.text()).contains("<tt-root").doesNotContain("Swagger");
    }
}
