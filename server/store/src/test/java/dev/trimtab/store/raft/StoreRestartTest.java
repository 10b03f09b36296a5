package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.LEAF_2;
import static dev.trimtab.core.log.ConfigStoreContract.NOON;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStoreContract;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a store when it is closed and opened again. */
class StoreRestartTest {
    @TempDir
    private Path folder;

    @Test
    void reopenedStoreHasEverythingAndGoesOn() {
        var applied = new TargetResult(LEAF_1, 1, new Revision(1), TargetResult.Status.APPLIED, NOON, "");
        long term;
        try (var store = open()) {
            store.commit(List.of(append(LEAF_1, 0, "a"), append(LEAF_2, 0, "b")));
            store.record(List.of(applied));
            store.hold(BackendId.of(LEAF_2), Set.of(new Revision(1)));
            term = store.acquire("m", "node");
            store.commit(List.of(Append.ofRecords(List.of(RecordChange.create("draft/1", new byte[] {7})))));
        }

        try (var store = open()) {
            assertThat(store.read(1, 10)).extracting(ConfigStoreContract::text).containsExactly("a", "b");
            assertThat(store.results(1)).containsExactly(applied);
            assertThat(store.applied(BackendId.of(LEAF_1))).contains(applied);
            assertThat(store.heldOfTargets())
                    .containsOnly(
                            Map.entry(LEAF_1, Set.of(new Revision(1))), Map.entry(LEAF_2, Set.of(new Revision(1))));
            assertThat(store.acquire("m", "node")).isGreaterThan(term);
            assertThat(store.records("draft/"))
                    .singleElement()
                    .satisfies(draft -> assertThat(draft.value()).containsExactly(7));
            assertThat(store.commit(List.of(append(LEAF_1, 1, "c")))).containsExactly(new CommitOutcome.Committed(3));
        }
    }

    @Test
    @Timeout(10) // five parts, none of which may wait for its whole timeout of 5 s
    void batchLargerThanAnEntryCommitsAsOneAndSurvives() {
        byte[] large = new byte[300_000];
        new Random(7).nextBytes(large);
        var bounds = new RaftSettings.Bounds(64 * 1024, 1024 * 1024, 512 * 1024, 8);
        var batch = List.of(append(LEAF_2, 0, "small"), append(LEAF_1, 0, large));

        try (var store = open(bounds)) {
            assertThat(store.commit(batch))
                    .containsExactly(new CommitOutcome.Committed(1), new CommitOutcome.Committed(2));
        }

        try (var store = open(bounds)) {
            assertThat(store.read(2, 1).getFirst().payload()).isEqualTo(large);
        }
    }

    @Test
    void batchAboveTheMaximumIsRefusedAndNothingIsProposed() {
        var bounds = new RaftSettings.Bounds(64 * 1024, 1024 * 1024, 128 * 1024, 8);

        try (var store = open(bounds)) {
            var batch = List.of(append(LEAF_1, 0, new byte[128 * 1024]));
            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(() -> store.commit(batch))
                    .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Malformed.class))
                    .withMessageContaining("at most 131072");
            assertThat(store.lastIndex()).isZero();
        }
    }

    @Test
    void storeThatCannotWriteItsHistorySaysSoAndHasEverythingAfterARestart() throws IOException {
        var bounds = new RaftSettings.Bounds(64 * 1024, 256 * 1024, 64 * 1024, 8);
        Path transactions = folder.resolve("transactions");
        try (var store = open(bounds)) {
            Files.move(transactions, folder.resolve("moved"));
            for (int i = 0; !store.failure().isDone(); i++) {
                commit(store, i);
            }
        }
        Files.move(folder.resolve("moved"), transactions);

        try (var store = open(bounds)) {
            long last = store.lastIndex();
            assertThat(store.read(1, 100)).hasSize(Math.toIntExact(last)).isNotEmpty();
            commit(store, last);
            assertThat(store.lastIndex()).isEqualTo(last + 1);
        }
    }

    private static void commit(RaftConfigStore store, long base) {
        try {
            store.commit(List.of(append(LEAF_1, base, new byte[40_000])));
        } catch (FailureException e) {
            assertThat(store.failure()).isDone();
        }
    }

    @Test
    void closedStoreAnswersUnavailableAndStillReads() {
        var store = open();
        store.commit(List.of(append(LEAF_1, 0, "a")));
        store.close();
        store.close();

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> store.commit(List.of(append(LEAF_1, 1, "b"))))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
        assertThat(store.lastIndex()).isEqualTo(1);
    }

    @Test
    @Tag("slow") // Atomix waits 10 s between a snapshot and the compaction
    void compactedLogReopensFromItsSnapshot() throws Exception {
        var bounds = new RaftSettings.Bounds(64 * 1024, 256 * 1024, 64 * 1024, 8);
        byte[] payload = new byte[40_000];
        try (var store = open(bounds)) {
            for (int i = 0; i < 30; i++) {
                Arrays.fill(payload, (byte) i);
                store.commit(List.of(append(LEAF_1, i, payload.clone())));
            }
            assertThat(segments()).isGreaterThan(3);
            store.compact().get(60, TimeUnit.SECONDS);
            assertThat(segments()).isLessThanOrEqualTo(2);
            store.commit(List.of(append(LEAF_1, 30, "after")));
        }

        try (var store = open(bounds)) {
            assertThat(store.lastIndex()).isEqualTo(31);
            assertThat(store.read(1, 1).getFirst().payload()).containsOnly(0).hasSize(40_000);
            assertThat(ConfigStoreContract.text(store.read(31, 1).getFirst())).isEqualTo("after");
            assertThat(store.commit(List.of(append(LEAF_1, 31, "x")))).containsExactly(new CommitOutcome.Committed(32));
        }
    }

    @Test
    void orderlyStopLeavesNoLogToReplay() throws IOException {
        var bounds = new RaftSettings.Bounds(64 * 1024, 256 * 1024, 64 * 1024, 8);
        int each = 60;
        for (int first = 0; first < 2 * each; first += each) {
            try (var store = open(bounds)) {
                assertThat(store.lastIndex()).isEqualTo(first);
                for (int i = first; i < first + each; i++) {
                    commit(store, i);
                }
            }
            assertThat(segments()).isEqualTo(1);
        }

        try (var store = open(bounds)) {
            assertThat(store.read(1, each)).hasSize(each);
            assertThat(store.commit(List.of(append(LEAF_1, 2L * each, "next"))))
                    .containsExactly(new CommitOutcome.Committed(2L * each + 1));
        }
    }

    @Test
    void logWithTheLargerEntriesOfEarlierVersionsIsReadWhole() {
        try (var store = open(RaftSettings.Bounds.DEFAULT.withEntryBytesMax(1024 * 1024))) {
            store.commit(List.of(append(LEAF_1, 0, new byte[900_000])));
            commit(store, 1);
        }

        try (var store = open()) {
            assertThat(store.lastIndex()).isEqualTo(2);
            assertThat(store.read(1, 1).getFirst().payload()).hasSize(900_000);
        }
    }

    private long segments() throws IOException {
        try (var files = Files.list(folder.resolve("raft"))) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    private RaftConfigStore open() {
        return open(RaftSettings.Bounds.DEFAULT);
    }

    private RaftConfigStore open(RaftSettings.Bounds bounds) {
        return RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY).withBounds(bounds));
    }
}
