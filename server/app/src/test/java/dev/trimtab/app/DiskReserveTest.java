package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.TestSettings;
import dev.trimtab.testing.SmallDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose disk is too full for changes. */
@Tag("integration")
class DiskReserveTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String BINDING = SYSTEM + "/bindings/binding/";
    private static final String TARGET = SYSTEM + "/targets/target/";
    private static final String USERS = "/api/v1/users/";
    private static final String TOKENS = "/api/v1/service-accounts/ci/tokens";

    @Test
    void peopleAreLockedOutAndRetentionIsLowered(@TempDir Path folder) throws Exception {
        var disk = new SmallDisk(folder, 210);
        assumeTrue(disk.isPossible(), "this system gives nobody a disk of their own");
        disk.run(Scenario.class);
    }

    @Test
    void archiveStopsBeforeTheChangesDo(@TempDir Path folder) throws Exception {
        var disk = new SmallDisk(folder, 300);
        assumeTrue(disk.isPossible(), "this system gives nobody a disk of their own");
        disk.run(GrowingArchive.class);
    }

    record GrowingArchive() {
        public static void main(String[] arguments) {
            try (var store = RaftConfigStore.open(TestSettings.singleNode(Path.of(arguments[0]), TestKey.KEY))) {
                var series = ArchiveLog.Series.versions(new TargetId("busy"));
                assertThatThrownBy(() -> IntStream.range(0, 300)
                                .forEach(_ -> store.archive().append(series, new byte[1 << 20])))
                        .hasMessageContaining("disk space for the archive");
                store.requireDiskSpace();
            }
        }
    }

    record Scenario(RunningServer server, Path disk, int device) {
        public static void main(String[] arguments) throws IOException {
            Path disk = Path.of(arguments[0]);
            try (var server = new RunningServer(disk, Map.of());
                    var device = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
                new Scenario(server, disk, device.getLocalPort()).run();
            }
        }

        private void run() throws IOException {
            passes("PUT", BINDING + "a", "{'role':'reader','all-targets':true,'user':['nobody','reader','ci']}");
            passes("POST", "/api/v1/service-accounts", "{'name':'ci'}");
            passes("POST", TOKENS, "{'name':'nightly'}");
            assertThat(server.sendAs("nobody", "POST", "/api/v1/change-sets", "{}")
                            .status())
                    .isEqualTo(201);
            for (String target : List.of("one", "two")) {
                passes(
                        "PUT",
                        TARGET + target,
                        "{'model':'aether','version':'2.1.0','connection':{'address':'127.0.0.1','tls':false,'port':"
                                + device + "}}");
                passes("PUT", "/aether/v2.1.x/" + target + "/site/lab", "{'description':'a lab'}");
            }
            leaveFree(100);

            passes("PUT", TARGET + "one/connection/archive", "false");
            isRefused("PUT", TARGET + "one/connection/archive", "true");
            passes("DELETE", TARGET + "one?allow-effects=delete", "");
            passes("DELETE", TARGET + "two?allow-effects=delete", "");

            isRefused("PUT", BINDING + "b", "{'role':'reader','all-targets':true,'user':['nobody']}");
            isRefused("PUT", BINDING + "a/user", "['admin']");
            isRefused("PATCH", USERS + "nobody", "{'groups':['reader']}");
            isRefused("POST", TOKENS, "{'name':'other'}");
            endSession();
            passes("DELETE", "/api/v1/sessions?user=reader", "");
            passes("DELETE", TOKENS + "/nightly", "");
            passes("PUT", USERS + "reader/password", "{}");
            passes("PATCH", USERS + "reader", "{'disabled':true}");
            isRefused("PATCH", USERS + "reader", "{'disabled':false}");
            passes("PUT", BINDING + "a/user", "['nobody','reader']");
            passes("DELETE", USERS + "nobody", "");
            passes("DELETE", "/api/v1/service-accounts/ci", "");
            passes("DELETE", BINDING + "a", "");
            isRefused("PUT", SYSTEM + "/passwords/weak", "'warn'");
            passes("PUT", SYSTEM + "/retention/transactions", "1000");
            passes("PUT", SYSTEM + "/retention/archive-size", "10");
            passes("PUT", SYSTEM + "/retention", "{'days':7,'transactions':100}");
            assertThat(server.send("POST", "/api/v1/keys/after-theft?new-key=a", "")
                            .body()
                            .toString())
                    .contains("disk space", "rotate signing --at-once");
            passes("POST", "/api/v1/keys/signing/rotate?at-once=true", "");

            server.restart(() -> {});
            assertThat(server.sendAs("nobody", "GET", "/api/v1/me", "").status())
                    .isEqualTo(401);
            leaveFree(95);
            isRefused("DELETE", USERS + "reader", "");
        }

        private void endSession() {
            String login = "Bearer "
                    + server.sendAs("reader", "POST", "/api/v1/login", "")
                            .body()
                            .path("token")
                            .asText();
            String id = server.sendWith(login, "GET", "/api/v1/sessions", "")
                    .body()
                    .at("/sessions/0/id")
                    .asText();
            passes("DELETE", "/api/v1/sessions/" + id, "");
            assertThat(server.sendWith(login, "GET", "/api/v1/me", "").status()).isEqualTo(401);
        }

        private void passes(String method, String path, String body) {
            RunningServer.Answer answer = server.send(method, path, body);
            assertThat(answer.status())
                    .as("%s %s: %s", method, path, answer.body())
                    .isLessThan(300);
        }

        private void isRefused(String method, String path, String body) {
            assertThat(server.send(method, path, body).body().toString())
                    .as(path)
                    .contains("disk space");
        }

        private void leaveFree(long mebibytes) throws IOException {
            while (disk.toFile().getUsableSpace() > mebibytes << 20) {
                Files.write(
                        disk.resolve("filler"),
                        new byte[1 << 18],
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        }
    }
}
