package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What browsers are told about pages of other sites. */
final class CrossOriginTest {
    private static final String SITE = "/aether/v2.1.x/acme/site";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static Answer preflight(String origin) {
        return rest.sendAs(
                "",
                "OPTIONS",
                SITE,
                "",
                "Origin",
                origin,
                "Access-Control-Request-Method",
                "PATCH",
                "Access-Control-Request-Headers",
                "authorization,content-type");
    }

    @Test
    void pageOfATrustedSiteMaySendWhatItAsksFor() {
        Answer answer = preflight(RestFixture.OTHER_SITE);

        assertThat(answer.status()).isEqualTo(204);
        assertThat(answer.header("access-control-allow-origin")).isEqualTo(RestFixture.OTHER_SITE);
        assertThat(answer.header("access-control-allow-credentials")).isEqualTo("true");
        assertThat(answer.header("access-control-allow-methods")).contains("PATCH");
        assertThat(answer.header("access-control-allow-headers")).isEqualTo("authorization,content-type");
    }

    @Test
    void pageOfATrustedSiteMayReadAnswersAndRefusals() {
        Answer read = rest.get(SITE, "Origin", RestFixture.OTHER_SITE);
        Answer refused = rest.sendAs("", "GET", SITE, "", "Origin", RestFixture.OTHER_SITE);

        assertThat(read.status()).isEqualTo(200);
        assertThat(read.header("access-control-allow-origin")).isEqualTo(RestFixture.OTHER_SITE);
        assertThat(read.header("access-control-expose-headers")).contains("ETag");
        assertThat(read.response().headers().allValues("vary")).anyMatch(vary -> vary.contains("Origin"));
        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("access-control-allow-origin")).isEqualTo(RestFixture.OTHER_SITE);
    }

    @Test
    void pagesOfOtherSitesMayNothing() {
        Answer asked = preflight("https://evil.example");
        Answer read = rest.get(SITE, "Origin", "https://evil.example");

        assertThat(asked.status()).isEqualTo(401);
        assertThat(asked.header("access-control-allow-origin")).isEmpty();
        assertThat(read.header("access-control-allow-origin")).isEmpty();
    }
}
