package dev.trimtab.adapter.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.SelfSignedCertificate;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.eclipse.jgit.transport.ReceiveCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client against servers, and with files that it shares with others. */
@Tag("rare")
class GitClientTest {
    /** Owns the line that begins with {@code ours=}. */
    private static final FileMerge LINE = new FileMerge() {
        @Override
        public String merge(String path, Optional<String> present, JsonNode part) {
            String line = "ours=" + part.asText() + "\n";
            String text = present.orElse("");
            return text.contains("ours=") ? text.replaceAll("ours=.*\n", line) : text + line;
        }

        @Override
        public Optional<String> remove(String path, String present) {
            return Optional.of(present.replaceAll("ours=.*\n", ""));
        }
    };

    private final Origin origin;
    private final GitServers servers;
    private final FakeContext context;
    private final java.nio.file.Path credentials;
    private final List<GitClient> clients = new ArrayList<>();

    GitClientTest(@TempDir java.nio.file.Path folder) throws Exception {
        this.origin = new Origin(folder);
        this.servers = new GitServers(origin.repository());
        this.context = new FakeContext(Shop.MODEL, folder);
        this.credentials = Files.createDirectories(folder.resolve("credentials/forge"));
    }

    @AfterEach
    void close() {
        clients.forEach(GitClient::close);
        servers.close();
        origin.close();
    }

    @Test
    void aPushThatComesBetweenFetchAndPushSurvives() throws Exception {
        origin.push("vars", "theirs=1\n");
        var isFirst = new AtomicBoolean(true);
        servers.onPush((_, _) -> {
            if (isFirst.getAndSet(false)) {
                origin.push("vars", "theirs=2\n");
            }
        });
        GitClient client = client(servers.http(), "");

        client.put(client.part("vars", Path.ROOT, TextNode.valueOf("a")), false);

        assertThat(origin.files()).containsEntry("vars", "theirs=2\nours=a\n");
        assertThat(origin.log()).hasSize(3);
    }

    @Test
    void onlyOurPartOfASharedFileIsDriftAndIsRemoved() throws Exception {
        GitClient client = client(origin.path(), "");
        WantedObject part = client.part("vars", Path.ROOT, TextNode.valueOf("a"));
        origin.push("vars", "ours=a\ntheirs=1\n");

        JsonNode held = client.read(client.endpoint(), List.of(part.key()))
                .values()
                .iterator()
                .next();
        assertThat(client.isHeld(part.body(), held)).isTrue();
        assertThat(client.isHeld(
                        client.part("vars", Path.ROOT, TextNode.valueOf("b")).body(), held))
                .isFalse();

        assertThat(client.preview(client.endpoint(), List.of(), List.of(part.key())))
                .get()
                .asString()
                .contains("-ours=a")
                .doesNotContain("theirs");
        client.delete(part.key());
        assertThat(origin.files()).containsEntry("vars", "theirs=1\n");
    }

    @Test
    void aRefusedPushHasTheServersWordsAndAServerThatIsGoneIsSilence() throws Exception {
        servers.onPush((_, commands) -> commands.forEach(
                command -> command.setResult(ReceiveCommand.Result.REJECTED_OTHER_REASON, "protected branch")));
        GitClient client = client(servers.http(), "");
        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> write(client))
                .withMessageContaining("protected branch");

        servers.close();

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> write(client))
                .matches(BackendUnavailableException::isSilence);
    }

    @Test
    void theFilesOfAFolderAreListedAndRead() throws Exception {
        origin.push("live/a/b/c.txt", "c");
        origin.push("live/d.txt", "d");
        try (var client = new GitClient(
                new GitSettings(origin.path(), "main", "live", ""), context.access(), context.cacheFolder())) {
            assertThat(client.list("")).containsExactly("a/b/c.txt", "d.txt");
            assertThat(client.list("a")).containsExactly("a/b/c.txt");
            assertThat(client.texts(List.of("d.txt", "missing"))).isEqualTo(Map.of("d.txt", "d"));
        }
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        GitClient client = client(servers.http().replace("origin", "moved"), "");

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> write(client))
                .withMessageContaining("302");
    }

    @Test
    @SuppressWarnings("deprecation") // Netty warns of its certificates, which are good for tests only
    void httpsNeedsTheCaCertificateAndTheToken() throws Exception {
        var certificate = new SelfSignedCertificate("localhost");
        GitClient client = client(servers.https(certificate.key(), certificate.cert(), "git:right"), "forge");
        Files.writeString(credentials.resolve("token"), "right\n");
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> write(client));

        Files.move(certificate.certificate().toPath(), credentials.resolve("ca.crt"));
        Files.delete(certificate.privateKey().toPath());
        Files.writeString(credentials.resolve("token"), "expired\n");
        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> write(client))
                .withMessageContaining("uthentication");

        Files.writeString(credentials.resolve("token"), "right\n");
        write(client);
        assertThat(origin.files()).containsOnlyKeys("a.txt");
    }

    @Test
    void sshNeedsAKnownHost() throws Exception {
        KeyPair host = KeyUtils.generateKeyPair("ssh-ed25519", 256);
        KeyPair user = KeyUtils.generateKeyPair("ssh-ed25519", 256);
        int port = servers.ssh(host, user.getPublic());
        try (OutputStream out = Files.newOutputStream(credentials.resolve("ssh-privatekey"))) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(user, "", null, out);
        }
        GitClient client = client("ssh://git@127.0.0.1:" + port + "/origin.git", "forge");
        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> write(client))
                .withMessageContaining("known_hosts");
        for (String wrong :
                List.of("", "[127.0.0.1]:" + port + " " + PublicKeyEntry.toString(user.getPublic()) + "\n")) {
            Files.writeString(credentials.resolve("known_hosts"), wrong);
            assertThatExceptionOfType(BackendUnavailableException.class)
                    .isThrownBy(() -> write(client))
                    .withMessageContaining("key");
        }

        Files.writeString(
                credentials.resolve("known_hosts"),
                "[127.0.0.1]:" + port + " " + PublicKeyEntry.toString(host.getPublic()) + "\n");
        write(client);

        assertThat(origin.files()).containsOnlyKeys("a.txt");
        assertThat(servers.keyExchange).isEqualTo("mlkem768x25519-sha256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "/a", "a/../../b", ".git/config", "a//b", "a\\b", "a\nb", "", "a/"})
    void aPathCannotLeaveTheFolder(String path) {
        GitClient client = client(origin.path(), "");

        assertThatExceptionOfType(UntranslatableException.class).isThrownBy(() -> client.file(path, Path.ROOT, ""));
    }

    private GitClient client(String repository, String login) {
        clients.add(new GitClient(
                new GitSettings(repository, "main", "", login), context.access(), context.cacheFolder(), LINE));
        return clients.getLast();
    }

    private static void write(GitClient client) throws BackendException, UntranslatableException {
        client.put(client.file("a.txt", Path.ROOT, "text\n"), false);
    }

    @Test
    void aBurstOfPushesDoesNotRepackALocalRepository() throws Exception {
        var settings = origin.repository().getConfig();
        settings.setBoolean("gc", null, "autoDetach", false);
        settings.save();
        GitClient client = client(origin.path(), "");

        for (int push = 0; push < 53; push++) {
            client.put(client.file("a.txt", Path.ROOT, push + "\n"), false);
        }

        assertThat(origin.log()).hasSize(53);
        assertThat(java.nio.file.Path.of(origin.path(), "packed-refs")).doesNotExist();
    }

    @Test
    void logHasNoFileNames() throws Exception {
        GitClient client = client(origin.path(), "");
        String name = client.nameInLog(client.key("community/hush.yaml"));
        assertThat(name).contains("community/").doesNotContain("hush");
    }
}
