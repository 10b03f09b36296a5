package dev.trimtab.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.cluster.inventory.Certificates;
import dev.trimtab.cluster.status.CertificateEnd;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {
    private final List<NodeAddress> nodes = Stream.of("a.example.org", "[2001:db8::1]:7000")
            .map(NodeAddress::parse)
            .toList();

    @TempDir
    private Path folder;

    private ServerConfig config(String... more) {
        Map<String, String> settings =
                new HashMap<>(Map.of("data", folder.resolve("data").toString()));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return ServerConfig.parse(settings);
    }

    private Path issue(String into, String ca, int days, ServerConfig config) throws IOException {
        new NodeFiles(nodes, folder.resolve(ca), Optional.empty(), folder.resolve(into), days, false, List.of())
                .write(config, _ -> {});
        return folder.resolve(into).resolve("a.example.org.pem");
    }

    @Test
    void nodeFileIsAllThatANodeNeedsAndHasTheExistingDataKeyButNotTheKeyOfTheCa() throws Exception {
        String id = config().dataKey().readOrMake().id();
        byte[] before = Files.readAllBytes(folder.resolve("data.key"));

        Path file = issue("out", "ca.pem", 730, config());

        assertThat(folder.resolve("data.key")).hasBinaryContent(before);
        ServerConfig node = config("data", folder.resolve("other").toString(), "cluster-file", file.toString());
        ClusterSettings cluster = node.cluster().orElseThrow();
        assertThat(node.dataKey().readShared().id()).isEqualTo(id);
        assertThat(cluster.address()).isEqualTo(nodes.getFirst());
        assertThat(cluster.join()).containsExactly(nodes.getLast());
        var tls = new ClusterTls(cluster.tls());
        assertThat(tls.chain().getFirst().getSubjectAlternativeNames()).containsExactly(List.of(2, "a.example.org"));
        assertThat(tls.chain().getFirst().getBasicConstraints()).isNegative();
        assertThat(tls.authorities()).hasSize(1).doesNotContainAnyElementsOf(tls.chain());
        String ca = Files.readString(folder.resolve("ca.pem"));
        assertThat(Files.readString(file)).doesNotContain(ca.substring(ca.indexOf("-----BEGIN PRIVATE KEY")));
        for (Path secret : List.of(file, folder.resolve("ca.pem"), folder.resolve("out/2001_db8__1_7000.pem"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void nothingIsOverwritten() throws Exception {
        Path file = issue("out", "ca.pem", 730, config());
        Files.delete(file);

        assertThatThrownBy(() -> issue("out", "other.pem", 730, config()))
                .hasMessageContaining("exists already, and nothing was written");
        assertThatThrownBy(() -> NodeFiles.createCa(folder.resolve("data.key"), _ -> {}))
                .hasMessageContaining("exists already");
        assertThat(List.of(file, folder.resolve("other.pem"))).noneMatch(Files::exists);
    }

    @Test
    void dataWithoutItsKeyGetsNoNewOne() throws Exception {
        Files.createDirectories(folder.resolve("data/raft"));

        assertThatThrownBy(() -> issue("out", "ca.pem", 730, config())).hasMessageContaining("data.key is missing");
        assertThat(List.of(folder.resolve("data.key"), folder.resolve("ca.pem")))
                .noneMatch(Files::exists);
    }

    @Test
    void wrongCaAndWrongDaysAreRefused() throws Exception {
        ServerConfig node =
                config("cluster-file", issue("out", "ca.pem", 3650, config()).toString());

        assertThatThrownBy(() -> issue("next", "typo.pem", 730, node)).hasMessageContaining("would not trust a new CA");
        assertThatThrownBy(() -> issue("next", "out/a.example.org.pem", 730, node))
                .hasMessageContaining("is not that of a CA");
        assertThatThrownBy(() -> issue("next", "ca.pem", 0, node)).hasMessageContaining("1 to 3650");
        assertThatThrownBy(() -> issue("next", "ca.pem", 3651, node)).hasMessageContaining("1 to 3650");
    }

    @Test
    void settingRefusesOtherFilesAndASecondCertificate() throws Exception {
        Path file = issue("out", "ca.pem", 730, config());
        Path cut = Files.writeString(
                folder.resolve("cut.pem"), Files.readString(file).replaceFirst("-----END TRIMTAB DATA.*", ""));

        for (Path wrong : List.of(cut, folder.resolve("ca.pem"))) {
            assertThatThrownBy(() -> config("cluster-file", wrong.toString()))
                    .hasMessageContaining("no whole node file");
        }
        assertThatThrownBy(() -> config("cluster-file", file.toString(), "cluster-key", file.toString()))
                .hasMessageContaining("remove them");
    }

    @Test
    void renewedFileIsUsedWithoutARestartUnlessItsCaIsNew() throws Exception {
        Path file = issue("out", "ca.pem", 1, config());
        var tls = new ClusterTls(new ClusterSettings.Certificates(file, file, file));
        Path renewed = issue("renewed", "ca.pem", 730, config());
        List<X509Certificate> chain = CertifiedKey.read(renewed, renewed).chain();

        TestCertificate.replace(file, renewed);
        tls.reload();
        assertThat(tls.chain()).isEqualTo(chain);
        assertThat(tls.needsRestart()).isFalse();

        TestCertificate.replace(file, issue("foreign", "other.pem", 730, config()));
        tls.reload();
        assertThat(tls.chain()).isEqualTo(chain);
        assertThat(tls.needsRestart()).isTrue();
    }

    @Test
    void credentialsThatAreInNoFolderCountToo() throws Exception {
        CredentialFile file = CredentialFile.read(issue("out", "ca.pem", 1, config()));
        var certificates = new Certificates(folder.resolve("none"));

        var _ = certificates.addStored(() -> Map.of("lab/tls.crt", file, "lab/token", file));
        certificates.addStored(() -> Map.of("gone/tls.crt", file)).run();

        assertThat(certificates.ends()).map(CertificateEnd::use).containsExactly("credentials lab/tls.crt");
    }

    @Test
    void endIsThatOfTheCertificateInUse() throws Exception {
        Path file = issue("out", "ca.pem", 1, config());
        Path oldKey = Files.copy(file, folder.resolve("key.pem"));
        Path live = Files.copy(file, folder.resolve("live.pem"));
        Certificates certificates = CertificateFiles.among(Map.of(
                        "opa-certificate", file.toString(),
                        "client-authorities", file.toString(),
                        "tls-certificate", live.toString(),
                        "tls-key", oldKey.toString()))
                .watch(folder.resolve("none"));

        Path renewed = issue("renewed", "ca.pem", 730, config());
        Files.write(file, Files.readAllBytes(renewed));
        Files.write(live, Files.readAllBytes(renewed));

        assertThat(certificates.ends())
                .hasSize(3)
                .filteredOn(end -> end.warning(Instant.now()).isPresent())
                .map(CertificateEnd::use)
                .containsExactly("opa-certificate", "tls-certificate");
    }
}
