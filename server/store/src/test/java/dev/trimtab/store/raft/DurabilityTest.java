package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import jdk.jfr.Event;
import jdk.jfr.Name;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts what is forced to the disk, by the JDK's own events: a store that forgets its fsync passes every other test. */
class DurabilityTest {
    private static final int COMMITS = 20;

    @TempDir
    private Path folder;

    /** An event has the clock of the forces, which may differ from the wall clock. */
    @Name("trimtab.Commit")
    static final class Commit extends Event {}

    @Test
    void everyCommitIsForcedOnceBeforeItIsAcknowledged() {
        List<RecordedEvent> forces = new CopyOnWriteArrayList<>();
        List<RecordedEvent> commits = new CopyOnWriteArrayList<>();

        try (var events = new RecordingStream();
                var store = RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY))) {
            events.enable("jdk.FileForce").withoutThreshold();
            events.onEvent("jdk.FileForce", forces::add);
            events.enable(Commit.class).withoutThreshold();
            events.onEvent("trimtab.Commit", commits::add);
            events.setReuse(false);
            events.startAsync();
            for (int i = 0; i < COMMITS; i++) {
                var commit = new Commit();
                commit.begin();
                store.commit(batchOf(50, i));
                commit.commit();
            }
            events.stop();
        }

        assertThat(forces)
                .hasSize(COMMITS)
                .allMatch(force -> force.getString("path").endsWith(".log"));
        assertThat(commits)
                .hasSize(COMMITS)
                .allSatisfy(commit -> assertThat(forces)
                        .as("a force between the commit's beginning and its answer")
                        .anyMatch(force -> !force.getStartTime().isBefore(commit.getStartTime())
                                && !force.getEndTime().isAfter(commit.getEndTime())));
    }

    @Test
    void replayedLogIsForcedOnceAndNotOnceAnEntry() {
        try (var store = RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY))) {
            for (int i = 0; i < COMMITS; i++) {
                store.commit(List.of(append(LEAF_1, i, "x")));
            }
        }
        List<RecordedEvent> forces = new CopyOnWriteArrayList<>();

        try (var events = new RecordingStream()) {
            events.enable("jdk.FileForce").withoutThreshold();
            events.onEvent("jdk.FileForce", forces::add);
            events.setReuse(false);
            events.startAsync();
            try (var store = RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY))) {
                await().untilAsserted(() -> assertThat(store.lastIndex()).isEqualTo(COMMITS));
            }
            events.stop();
        }

        assertThat(forces.stream().filter(force -> force.getString("path").endsWith(".log")))
                .hasSizeLessThanOrEqualTo(3); // the replay, and the close
    }

    private static List<Append> batchOf(int size, int round) {
        return IntStream.range(0, size)
                .mapToObj(i -> append(new TargetId("t-" + i), round, new byte[100]))
                .toList();
    }
}
