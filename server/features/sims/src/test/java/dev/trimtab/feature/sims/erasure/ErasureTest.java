package dev.trimtab.feature.sims.erasure;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.SecretHolder;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.TestSettings;
import dev.trimtab.testing.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an erasure, no file but the Raft log has the secret, even decrypted. */
@Tag("rare")
class ErasureTest {

    private static final TargetId SAFE = new TargetId("safe");
    private static final String PIN = "the-erased-pin";
    private static final String YANG = """
            module safe {
              namespace "urn:safe"; prefix s;
              import trimtab-extensions { prefix tt; }
              list box { key n; leaf n { type uint8; } leaf label { type string; } leaf pin { type string; tt:secret; } }
            }""";

    @TempDir
    private Path folder;

    @Test
    void secretIsInNoTransactionCheckpointOrBackupAndAStartDoesNotBringItBack() throws IOException {
        Path data = folder.resolve("data");
        Path backup = folder.resolve("backup.zip");
        try (var node = new Node(data)) {
            node.fill();
            assertThat(decryptedCheckpoints(data)).contains(PIN);

            node.erase();
            try (Backups.Backup all = node.backups.begin(ADMIN);
                    var out = Files.newOutputStream(backup)) {
                all.writeTo(out);
            }
            assertThat(node.history()).doesNotContain(PIN);
        }
        Path restored = folder.resolve("restored");
        new BackupFile(backup).restore(restored, TestKey.KEY);

        for (Path one : List.of(data, restored)) {
            assertThat(decryptedCheckpoints(one)).contains("the-kept-pin").doesNotContain(PIN);
            assertStartsWithoutIt(one);
        }
    }

    @Test
    void checkpointsFromBeforeAreReplacedAfterACrashAndTheHistoryReplaysWithoutAny() throws IOException {
        Path data = folder.resolve("data");
        Path checkpoints = data.resolve("checkpoints");
        try (var node = new Node(data)) {
            node.fill();
        }
        Files.move(checkpoints, folder.resolve("old"));
        try (var node = new Node(data)) {
            node.erase();
        }
        MoreFiles.deleteRecursively(checkpoints);
        assertStartsWithoutIt(data);
        MoreFiles.deleteRecursively(checkpoints);
        Files.move(folder.resolve("old"), checkpoints);

        assertStartsWithoutIt(data);

        assertThat(decryptedCheckpoints(data)).contains("the-kept-pin").doesNotContain(PIN);
    }

    @Test
    void secretThatIsWrittenAgainDuringTheErasureFailsIt() throws IOException {
        try (var node = new Node(folder)) {
            node.fill();
            SecretHolder racing = (_, dryRun) -> {
                if (!dryRun) {
                    node.commit(update(SAFE, "/box[n=1]/pin", '"' + PIN + '"'));
                }
                return List.of();
            };

            assertThatThrownBy(() -> node.erase(racing))
                    .hasMessageContaining("written again while they were being erased");
        }
    }

    private static void assertStartsWithoutIt(Path data) throws IOException {
        try (var node = new Node(data)) {
            TargetSnapshot safe = node.targets.require(SAFE).snapshot();
            assertThat(JsonWriter.text(safe.model().root(), safe.root()))
                    .contains("the-kept-pin")
                    .doesNotContain(PIN, Mask.TEXT);
            assertThat(node.history()).contains("the-kept-pin").doesNotContain(PIN);
            await().atMost(Duration.ofMinutes(1)).until(() -> node.checkpoints.erasure() > 0);
        }
    }

    private static String decryptedCheckpoints(Path data) throws IOException {
        var keyring = Keyring.open(
                WrappedKeyring.decode(Files.readAllBytes(data.resolve(WrappedKeyring.FILE))), TestKey.KEY, _ -> {});
        var all = new StringBuilder();
        for (Path file : MoreFiles.listFiles(data.resolve("checkpoints"))) {
            if (file.toString().endsWith(".tree")) {
                try (InputStream in = keyring.decrypting("configuration", Files.newInputStream(file))) {
                    all.append(new String(in.readAllBytes(), UTF_8));
                }
            }
        }
        return all.toString();
    }

    private static final class Node implements AutoCloseable {

        private static final Authorizer ALL = (_, _, _) -> PolicyDecision.EVERYTHING;

        private final RaftConfigStore store;
        private final Targets targets = new Targets(new ChangeFeed(1000));
        private final Models models = TestModels.with("safe", YANG);
        private final CheckpointFolder checkpoints;
        private final TransactionService service;
        private final Backups backups;

        Node(Path data) throws IOException {
            store = RaftConfigStore.open(
                    TestSettings.singleNode(data, TestKey.KEY).withBounds(TestSettings.SMALL_FILES));
            checkpoints = new CheckpointFolder(data.resolve("checkpoints"), store.keyring(), 50);
            service = new TransactionService(
                    store,
                    models,
                    Plugins.NONE,
                    targets,
                    ALL,
                    Clock.systemUTC(),
                    TransactionSettings.DEFAULT.withCommitTimeout(Timeouts.COMMIT));
            service.start(checkpoints, List::of);
            backups = new Backups(
                    ALL, targets, store.keyring(), List.of(checkpoints.afterErasures(store), store, checkpoints));
        }

        /** Until there are several files of transactions, and two checkpoints. */
        void fill() {
            commit(update(
                    TargetId.SYSTEM,
                    "/system/targets/target[name=safe]",
                    "{\"model\":\"safe\",\"version\":\"1.0.0\"}"));
            commit(update(SAFE, "/box", "[{\"n\":1,\"pin\":\"" + PIN + "\"},{\"n\":2,\"pin\":\"the-kept-pin\"}]"));
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        commit(update(SAFE, "/box[n=2]/label", "\"" + "x".repeat(1000) + store.lastIndex() + "\""));
                        return checkpoints.first() > 0 && store.lastIndex() % 50 == 25;
                    });
        }

        void erase() {
            erase((_, _) -> List.of());
        }

        void erase(SecretHolder holder) {
            var box = dev.trimtab.model.Path.parse("/box[n=1]");
            commit(new Operation.Delete(SAFE, box));
            var sets = new ChangeSets(store, service, new ReadService(targets, ALL), Clock.systemUTC());
            var kernel =
                    new Kernel(store, models, targets, ALL, service, new ReadService(targets, ALL), Clock.systemUTC());
            assertThat(new Erasures(
                                    kernel,
                                    sets,
                                    new ChangeRequests(kernel, sets, _ -> Optional.empty(), _ -> {}),
                                    new Ownership(kernel, List::of),
                                    holder)
                            .erase(ADMIN, SAFE, List.of(box), _ -> true)
                            .transactions())
                    .hasSize(2);
        }

        void commit(Operation operation) {
            service.commit(new Command(ADMIN, List.of(operation)));
        }

        String history() {
            var all = new StringBuilder();
            ReverseHistory.of(store, Long.MAX_VALUE).forEachRemaining(all::append);
            return all.toString();
        }

        @Override
        public void close() {
            service.close();
            store.close();
        }
    }
}
