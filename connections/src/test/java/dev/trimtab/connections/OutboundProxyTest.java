package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.connections.proxy.NoProxy;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.connections.proxy.ProxiedUri;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutboundProxyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                     | https://example.org         | true
            ''                     | http://localhost:9093       | false
            ''                     | http://[::1]                | false
            *                      | https://example.org         | false
            a.example, Example.org | https://git.EXAMPLE.org     | false
            example.org            | https://example.org         | false
            example.org            | https://badexample.org      | true
            .example.org           | https://example.org         | true
            *.example.org          | https://git.example.org     | false
            example.org:443        | https://example.org         | false
            example.org:443        | http://example.org          | true
            192.0.2.0/25           | http://192.0.2.127          | false
            192.0.2.0/25           | http://192.0.2.128          | true
            2001:db8::/32          | http://[2001:db8::1]        | false
            2001:db8:0::1          | http://[2001:db8::1]        | false
            """)
    void exceptionsAreThoseOfNoProxy(String exceptions, URI address, boolean isProxied) {
        try (var proxy = new OutboundProxy(new OutboundProxy.Settings(
                URI.create("http://proxy.example:3128"), Optional.empty(), new NoProxy(exceptions)))) {
            assertThat(ProxiedUri.proxy(proxy.route(address)).isPresent()).isEqualTo(isProxied);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/33", "10.*", "https://example.org", "a|b"})
    void wrongExceptionIsNamed(String entry) {
        assertThatThrownBy(() -> new NoProxy("example.org," + entry)).hasMessageContaining(entry);
    }
}
