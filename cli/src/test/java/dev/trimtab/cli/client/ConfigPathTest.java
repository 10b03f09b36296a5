package dev.trimtab.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.client.WrongInputException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigPathTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "net/address[prefix=24][ip=10.0.0.1]/mtu",
                "/a[k=x/y]",
                "/a[k=x\\]y]",
                "/a[k=x\\\\]",
                "/a[k=x=y]",
                "/a[k=[x]",
                "/a[k=]"
            })
    void wellFormedPathIsKeptAsItWasTyped(String text) {
        assertThat(new ConfigPath(text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "//a, 2, an element has no name",
        "/a[k=x]b, 8, a key must be followed by '/' or another key",
        "/a[k], 5, a key has no '='",
        "/a[=x], 4, a key has no name",
        "/a[k=x, 7, a key has no closing ']'",
        "/a[k=x][k=y], 13, key 'k' is given twice",
        "/a], 3, a key must be followed by '/' or another key",
        "/a\\, 4, a backslash ends the text",
    })
    void wrongPathIsRefusedWithThePlace(String text, int place, String reason) {
        assertThatExceptionOfType(WrongInputException.class)
                .isThrownBy(() -> new ConfigPath(text))
                .withMessage("path '%s' is wrong at character %d: %s", text, place, reason);
    }
}
