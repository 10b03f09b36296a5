package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSettingsTest {
    @TempDir
    private Path folder;

    private Map<String, String> settings() throws IOException {
        String file = Files.writeString(folder.resolve("any.pem"), "").toString();
        return new HashMap<>(Map.of(
                "cluster-address",
                "Node-1.example.org",
                "cluster-certificate",
                file,
                "cluster-key",
                file,
                "cluster-authorities",
                file));
    }

    @Test
    void addressesHaveAUsualPortAndMayBeOfIpv6() throws IOException {
        Map<String, String> settings = settings();
        settings.put("cluster-join", "[2001:db8::1]:7000, 10.0.0.2");

        ClusterSettings cluster = ServerConfig.parse(settings).cluster().orElseThrow();

        assertThat(cluster.address()).hasToString("node-1.example.org:9340");
        assertThat(cluster.listen()).isEqualTo("node-1.example.org");
        assertThat(cluster.join()).map(NodeAddress::toString).containsExactly("[2001:db8::1]:7000", "10.0.0.2:9340");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster-address, ,                cluster-address is missing",
        "cluster-address, 0.0.0.0:9340,    where other nodes reach this one",
        "cluster-address, node:65534,      with a port up to 65533",
        "cluster-address, https://node,    is no address",
        "cluster-key,     ,                go together",
        "cluster-join,    'a,,b',          setting cluster-join is wrong",
        "cluster-name,    Node 1,          small letters",
        "cluster-election-timeout-ms, 299, must be 300 to 60000"
    })
    void wrongSettingStopsTheStart(String key, @Nullable String value, String reason) throws IOException {
        Map<String, String> settings = settings();
        settings.compute(key, (_, _) -> value);

        assertThatThrownBy(() -> ServerConfig.parse(settings))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void clusterWithoutTlsIsRefused() {
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("cluster-address", "127.0.0.1")))
                .hasMessageContaining("mutual TLS");
    }
}
