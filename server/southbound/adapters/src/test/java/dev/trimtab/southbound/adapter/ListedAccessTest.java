package dev.trimtab.southbound.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.target.AdapterAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares texts only; nothing is resolved or called. */
class ListedAccessTest {
    @TempDir
    private Path folder;

    private ListedAccess access() {
        return new ListedAccess(
                new AdapterAccess(
                        List.of(
                                "Core.example.org:5000",
                                "*.edge.example",
                                "192.0.2.0/25:443",
                                "[2001:db8::]/32",
                                "via-berlin@198.51.100.0/24",
                                "via-berlin@upf:8080"),
                        List.of("/srv/git/one.git", "https://git.example.org/edge/*"),
                        List.of("netbox", "cluster-*")),
                CredentialSource.below(folder),
                Proxies.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "http://via-berlin@198.51.100.7, true",
        "http://via-berlin@upf:8080, true",
        "http://via-paris@198.51.100.7, false",
        "http://via-paris@upf:8080, false",
        "http://198.51.100.7, false",
        "http://upf:8080, false",
        "http://via-berlin@core.example.org:5000, false",
        "https://via-berlin@a.edge.example, false"
    })
    void hostIsListedWithItsProxy(URI address, boolean isAllowed) {
        assertThat(passes(() -> access().requireRoute(address))).isEqualTo(isAllowed);
        assertThat(passes(() -> access().requireHost(address))).isFalse();
    }

    private interface Check {
        void run() throws BackendRefusedException;
    }

    private static boolean passes(Check check) {
        try {
            check.run();
            return true;
        } catch (BackendRefusedException e) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http://core.example.org:5000/config, true",
        "http://core.example.org/config, false",
        "http://core.example.org:5000@other.example/, false",
        "https://a.b.edge.example:6443, true",
        "https://edge.example, false",
        "https://notedge.example, false",
        "https://192.0.2.127, true",
        "https://192.0.2.128, false",
        "http://192.0.2.1, false",
        "https://[2001:db8:1::1]:6443, true",
        "https://[2001:db9::1], false",
        "file:///etc, false"
    })
    void hosts(URI address, boolean isAllowed) {
        assertThat(passes(() -> access().requireHost(address))).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({
        "/srv/git/one.git, true",
        "/srv/git/one.git/other, false",
        "https://git.example.org/edge/config.git, true",
        "https://git.example.org/edge/../secret.git, false",
        "https://git.example.org/edge/%2e%2e/secret.git, false",
        "https://git.example.org/edges/config.git, false"
    })
    void repositories(String repository, boolean isAllowed) {
        assertThat(passes(() -> access().requireRepository(repository))).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({"cluster-1, true", "cluster-2, false", "cluster-1/../other, false", "other, false"})
    void credentials(String name, boolean isAllowed) throws IOException {
        Files.createDirectory(folder.resolve("cluster-1"));
        Files.createDirectory(folder.resolve("other"));

        assertThat(passes(() -> access().login(name))).isEqualTo(isAllowed);
    }
}
