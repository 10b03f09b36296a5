package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That a restart from a checkpoint leads to the same as the whole log is looked at by each restart of {@link TestServer}. */
@Tag("rare")
class CheckpointsTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final int EVERY = 20;

    @TempDir
    private Path folder;

    private ConfigStore store = ConfigStore.inMemory();
    private final AtomicInteger shown = new AtomicInteger();
    private Targets targets = new Targets(new ChangeFeed(1000));
    private TransactionService service = service();

    @BeforeEach
    void addTheShop() throws IOException {
        start();
        commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        service.close();
        store.close();
    }

    @Test
    void startReplaysOnlyWhatCameAfterTheNewestCheckpoint() throws IOException {
        price(100);

        restart();

        assertThat(shown.get())
                .as(
                        "configurations shown: an empty system, the system, the shop, and a last one that was not worth a checkpoint")
                .isBetween(3, 4);
        assertShop(100);
    }

    @Test
    void checkpointsAreWrittenWhileTheServerRunsAndOldOnesGo() {
        price(100);
        await().untilAsserted(() -> assertThat(files(".checkpoint")).isNotEmpty());

        for (int i = 0; i < 10; i++) {
            price(100);
        }

        await().untilAsserted(() -> assertThat(files(".checkpoint")).hasSize(2));
        await().untilAsserted(() ->
                assertThat(files(".tree")).as("each checkpoint has its own").hasSize(4));
    }

    @Test
    void damagedFileOfAConfigurationThatNeverChangesSpoilsOneCheckpointOnly() throws IOException {
        price(30);
        restart();
        price(30);
        restart();
        price(30);
        service.close();
        List<Path> all = files(".tree");
        assertThat(all).as("each checkpoint has its own").hasSize(4);
        Files.write(all.getFirst(), new byte[] {1});
        files(".checkpoint").stream()
                .mapToLong(file -> Long.parseLong(file.getFileName().toString().replaceAll("\\D", "")))
                .min()
                .ifPresent(store::deleteBefore);

        restart();

        assertShop(90);
    }

    @Test
    void damagedConfigurationIsNotedAndTheOlderCheckpointTakesItsPlace() throws IOException {
        price(10);
        restart();
        List<Path> older = files(".tree");
        price(10);
        service.close();
        List<Path> newer =
                files(".tree").stream().filter(file -> !older.contains(file)).toList();
        assertThat(newer).as("each checkpoint has its own").hasSize(2);
        byte[] newest = Files.readAllBytes(newer.getFirst());
        newest[newest.length / 2] ^= 1;
        Files.write(newer.getFirst(), newest);

        restart();

        assertThat(shown).as("ten of the log after the older checkpoint").hasValue(13);
        assertShop(20);
    }

    @Test
    void checkpointThatCannotBeReadForAMomentKeepsItsFiles() throws IOException {
        price(10);
        service.close();
        List<Path> trees = files(".tree");
        Files.write(files(".checkpoint").getFirst(), new byte[] {1});
        restart();
        price(10);

        service.close();

        assertThat(files(".checkpoint")).hasSize(2);
        assertThat(files(".tree")).containsAll(trees);
    }

    @Test
    void nothingStaysOfACheckpointThatCannotBeWritten() throws IOException {
        price(10);
        Files.createDirectory(folder.resolve("11.checkpoint.part"));

        service.close();

        assertThat(files("")).hasSize(1);
    }

    @Test
    void longLogIsNotReplayedBecauseAnOldConfigurationIsMissing() throws IOException {
        price(10 * EVERY);
        service.close();
        store.hold(BackendId.of(SHOP), Set.of(new Revision(1)));

        restart();

        assertThat(shown).hasValueLessThan(EVERY);
        assertShop(10 * EVERY);
    }

    @Test
    void withoutAWholeCheckpointTheLogIsReplayed() throws IOException {
        price(10);
        service.close();
        for (Path file : files(".checkpoint")) {
            Files.write(file, new byte[] {1, 2, 3});
        }

        restart();

        assertShop(10);
    }

    @Test
    void checkpointOfAnotherLogIsNotUsed() throws IOException {
        price(100);
        service.close();
        store.close();
        store = ConfigStore.inMemory();

        restart();
        assertThat(targets.find(SHOP)).isEmpty();

        for (int i = 0; i < 20; i++) {
            commit(update(TargetId.SYSTEM, "/system/targets/target[name=other]", """
                    {"model":"shop","version":"1.0.0","description":"%d"}""".formatted(i)));
        }
        restart();
        assertThat(targets.find(SHOP)).isEmpty();
        assertThat(files(".checkpoint")).as("those of the other log are gone").hasSize(1);
    }

    private void price(int times) {
        for (int i = 0; i < times; i++) {
            commit(update(SHOP, "/item[name=tea]/price", Long.toString(store.lastIndex())));
        }
    }

    private void assertShop(long revision) {
        assertThat(targets.require(SHOP).snapshot().revision()).isEqualTo(new Revision(revision));
        assertThat(commit(update(SHOP, "/item[name=tea]/price", "0")).revisions())
                .containsEntry(SHOP, new Revision(revision + 1));
    }

    private CommitResult commit(Operation operation) {
        return service.commit(new Command(TestServer.ADMIN, List.of(operation)));
    }

    private List<Path> files(String suffix) throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private void restart() throws IOException {
        service.close();
        targets = new Targets(new ChangeFeed(1000));
        service = service();
        start();
    }

    private TransactionService service() {
        return new TransactionService(
                store,
                TestModels.all(),
                Plugins.NONE,
                targets,
                (_, _, _) -> PolicyDecision.EVERYTHING,
                Clock.systemUTC(),
                TransactionSettings.DEFAULT);
    }

    private void start() throws IOException {
        shown.set(1); // the constructor has shown an empty system
        targets.onSnapshot(_ -> shown.incrementAndGet());
        service.start(new CheckpointFolder(folder, TestKey.RING, EVERY), List::of);
    }
}
