package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.api.rest.http.Proxies;
import dev.trimtab.core.runtime.StartException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
    private static final Proxies PROXIES = new Proxies(List.of("10.0.0.0/8", "192.0.2.1", "2001:db8::/32"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            203.0.113.7 | 198.51.100.1            | 203.0.113.7
            10.0.0.5    | 203.0.113.7             | 203.0.113.7
            10.0.0.5    | 1.1.1.1, 203.0.113.7    | 203.0.113.7
            10.0.0.5    | 203.0.113.7, 192.0.2.1  | 203.0.113.7
            10.0.0.5    | 10.0.0.6,192.0.2.1      | 10.0.0.6
            2001:db8::1 | 203.0.113.7             | 203.0.113.7
            192.0.2.2   | 203.0.113.7             | 192.0.2.2
            [fe80::1%9] | 203.0.113.7             | fe80:0:0:0:0:0:0:1
            10.0.0.5    | 203.0.113.7, unknown    | 10.0.0.5
            10.0.0.5    | ''                      | 10.0.0.5
            """)
    void senderIsTheNearestThatIsNoTrustedProxy(String peer, String forwarded, String sender) {
        assertThat(PROXIES.sender(peer, List.of(forwarded))).isEqualTo(sender);
    }

    @Test
    void requestOfAProxyThatSaysNothingIsItsOwn() {
        assertThat(PROXIES.sender("10.0.0.5", List.of())).isEqualTo("10.0.0.5");
    }

    @Test
    void severalHeadersAreOneList() {
        assertThat(PROXIES.sender("10.0.0.5", List.of("203.0.113.7", "10.0.0.6")))
                .isEqualTo("203.0.113.7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "proxy.example.org", "10.0.0.0/33", "10.0.0.0/x", "10.0.0.5,,10.0.0.6", "10.0.0.1-9"})
    void whatIsNoNetworkStopsTheStart(String proxies) {
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> ServerConfig.parse(Map.of("rest-proxies", proxies)))
                .withMessageStartingWith("setting rest-proxies has '");
    }
}
