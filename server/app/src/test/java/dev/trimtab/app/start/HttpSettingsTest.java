package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.runtime.StartException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpSettingsTest {

    @Test
    void originsHaveCommasBetweenThem() {
        var config = ServerConfig.parse(Map.of("rest-origins", "https://portal.example.org , http://127.0.0.1:4200"));

        assertThat(config.http().origins())
                .containsExactlyInAnyOrder("https://portal.example.org", "http://127.0.0.1:4200");
        assertThat(ServerConfig.defaults().http().origins()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1:80", "localhost, localhost:80", "::1, [::1]:80", "[::1], [::1]:80"})
    void addressOfIpv6HasBracketsInAUrl(String host, String inUrl) {
        assertThat(new ServerConfig.Address(host, 0).inUrl(80)).isEqualTo(inUrl);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "null",
                "portal.example.org",
                "https://portal.example.org/",
                "https://Portal.example.org",
                "https://a.example,,https://b.example",
                "https://a.example,https://a.example"
            })
    void whatIsNoOriginStopsTheStart(String origins) {
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> ServerConfig.parse(Map.of("rest-origins", origins)))
                .withMessageContaining("rest-origins");
    }
}
