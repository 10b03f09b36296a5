package dev.trimtab.store.raft;

import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is too slow to answer in time commits all the same, later. */
class LateCommitTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final TargetId STALL = new TargetId("stall");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Models MODELS = TestModels.all();

    @TempDir
    private java.nio.file.Path folder;

    @Test
    void changesThatWereValidatedWithoutALateCommitAreNotCommittedOnTopOfIt() throws InterruptedException {
        var held = new CountDownLatch(1);
        var released = new CountDownLatch(1);
        try (var store = RaftConfigStore.open(
                        RaftSettings.singleNode(folder, TestKey.KEY).withTimeouts(TIMEOUT.multipliedBy(20), TIMEOUT));
                var server = new TestServer(MODELS, store, TransactionSettings.DEFAULT);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.commit(target(SHOP), target(STALL));
            server.commit(price(SHOP, "pen"));
            store.watch(() -> {
                held.countDown();
                awaitWithoutException(released);
            });
            Future<Long> _ = threads.submit(() -> store.acquire("a lease", "test")); // the state machine stops after it
            held.await();

            Future<CommitResult> removal =
                    threads.submit(() -> server.commit(new Operation.Delete(SHOP, Path.parse("/item[name=pen]"))));
            assertThat(removal).failsWithin(TIMEOUT.multipliedBy(5));
            // The committer is busy with the first of these while the others come, so that they are in one batch.
            List<Future<CommitResult>> others = Stream.of(
                            price(STALL, "pen"), price(SHOP, "ink"), update(SHOP, "/order[id=1]/item", "\"pen\""))
                    .map(change -> threads.submit(() -> server.commit(change)))
                    .toList();
            assertThat(others).allSatisfy(other -> assertThat(other).failsWithin(TIMEOUT.multipliedBy(5)));
            released.countDown();
            store.acquire("a lease", "test"); // comes after all of them in the log

            assertThat(store.read(3, 10))
                    .extracting(CommittedTransaction::revisions)
                    .containsExactly(Map.of(SHOP, new Revision(2)), java.util.Map.of(STALL, new Revision(1)));
        }
    }

    private static Operation target(TargetId target) {
        return update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"shop\",\"version\":\"1.0.0\"}");
    }

    private static Operation price(TargetId target, String item) {
        return update(target, "/item[name=" + item + "]/price", "1");
    }

    private static void awaitWithoutException(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
