package dev.trimtab.core.log.retention;

import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.TestRestores;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rare")
class RetentionTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");

    @TempDir
    private Path folder;

    private final ConfigStore store = ConfigStore.inMemory();
    private final AtomicReference<Instant> now = new AtomicReference<>(NOON);
    private Targets targets = new Targets(new ChangeFeed(1000));
    private CheckpointFolder checkpoints = new CheckpointFolder(folder, TestKey.RING);
    private TransactionService service = service();
    private Retention retention = retention();
    private Supervised deleting;

    @BeforeEach
    void addTheShop() throws IOException {
        start();
        commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        deleting.close();
        service.close();
        store.close();
    }

    @Test
    void newNumberOfTransactionsTakesEffectAtOnceAndTheNextStartNeedsNoOlderOnes() throws IOException {
        priceUntil(() -> checkpoints.first() > 1);
        assertThat(store.firstIndex()).as("a million are kept").isOne();

        commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":100}"));

        priceUntil(() -> store.firstIndex() > 1);
        assertThat(store.firstIndex()).isLessThanOrEqualTo(store.lastIndex() - 99);
        Revision revision = targets.require(SHOP).snapshot().revision();
        restart();
        assertThat(targets.require(SHOP).snapshot().revision()).isEqualTo(revision);
        price();
        assertThat(targets.require(SHOP).snapshot().revision()).isEqualTo(revision.next());
    }

    @Test
    void transactionsAreCountedAcrossAJumpOfTheirNumbers() throws IOException {
        commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":100}"));
        price();
        deleting.close();
        service.close();
        TestRestores.jump(store);
        restart();

        commit(update(SHOP, "/item[name=tea]/price", "1000"));
        long first = store.lastIndex();
        var price = new AtomicLong();
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            commit(update(SHOP, "/item[name=tea]/price", Long.toString(price.incrementAndGet())));
            return store.firstIndex() > 1;
        });

        assertThat(store.read(1, 200)).hasSizeGreaterThanOrEqualTo(100);
        restart();
        assertThat(targets.require(SHOP).snapshot().revision().value()).isEqualTo(first + price.get());
    }

    @Test
    void transactionsAreDeletedWhenTheyAreTooOld() {
        price();
        price();
        now.set(NOON.plus(Duration.ofDays(2)));
        priceUntil(() -> checkpoints.first() > 4);
        assertThat(store.firstIndex()).as("90 days are kept").isOne();

        commit(update(TargetId.SYSTEM, "/system/retention", "{\"days\":1}"));

        await().until(() -> store.firstIndex() == 4);
    }

    @Test
    void clockThatIsAheadTakesOnlyTheOldest() {
        price();
        now.set(NOON.plus(Duration.ofDays(2)));
        price();
        now.set(NOON.plus(Duration.ofDays(365)));

        priceUntil(() -> store.firstIndex() > 1);

        assertThat(store.firstIndex()).isEqualTo(3);
    }

    @Test
    void whatWasCommittedWhileTheClockWasWrongTakesNothingYoungerWithIt() {
        price();
        now.set(NOON.plus(Duration.ofDays(2)));
        price();
        now.set(Instant.EPOCH);
        priceUntil(() -> checkpoints.first() > 3);
        now.set(NOON.plus(Duration.ofDays(2)));

        commit(update(TargetId.SYSTEM, "/system/retention", "{\"days\":1}"));

        await().until(() -> store.firstIndex() > 1);
        assertThat(store.firstIndex()).isEqualTo(3);
    }

    @Test
    void whatAFollowerHasNotReadStays() {
        var needed = new AtomicLong(3);
        retention.keepFor(needed::get);
        priceUntil(() -> checkpoints.first() > 5);

        commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":1}"));

        await().until(() -> store.firstIndex() == 3);
        needed.set(5);
        await().until(() -> store.firstIndex() == 5);
    }

    @Test
    void whatBothCheckpointsNeedStays() {
        commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":1}"));

        priceUntil(() -> store.firstIndex() > 1);

        deleting.close();
        assertThat(store.firstIndex()).isLessThanOrEqualTo(checkpoints.first()).isLessThan(store.lastIndex());
    }

    @Test
    void startWithoutCheckpointFailsWhenTheBeginningIsDeleted() throws IOException {
        commit(update(TargetId.SYSTEM, "/system/retention", "{\"transactions\":1}"));
        priceUntil(() -> store.firstIndex() > 1);
        deleting.close();
        service.close();
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }

        assertThatIOException().isThrownBy(this::restart).withMessageContaining("restore a backup");
    }

    private void price() {
        commit(update(SHOP, "/item[name=tea]/price", Long.toString(store.lastIndex())));
    }

    private void priceUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            price();
            return condition.call();
        });
    }

    private void commit(Operation operation) {
        service.commit(new Command(TestServer.ADMIN, List.of(operation)));
    }

    private void restart() throws IOException {
        deleting.close();
        service.close();
        targets = new Targets(new ChangeFeed(1000));
        service = service();
        start();
    }

    private void start() throws IOException {
        checkpoints = new CheckpointFolder(folder, TestKey.RING, 20);
        service.start(checkpoints, List::of);
        retention = retention();
        deleting = new Supervisor().start(retention.controller(Duration.ofMillis(5)));
    }

    private Retention retention() {
        return new Retention(store, targets, checkpoints, now::get);
    }

    private TransactionService service() {
        return new TransactionService(
                store,
                TestModels.all(),
                Plugins.NONE,
                targets,
                (_, _, _) -> PolicyDecision.EVERYTHING,
                now::get,
                TransactionSettings.DEFAULT);
    }
}
