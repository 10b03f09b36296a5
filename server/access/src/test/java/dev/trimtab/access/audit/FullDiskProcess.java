package dev.trimtab.access.audit;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A store and an audit record on a small disk that somebody else fills up. Argument: a folder that is a disk of its own. */
final class FullDiskProcess {
    private static final RaftSettings.Bounds SMALL_FILES =
            new RaftSettings.Bounds(64 * 1024, 1024 * 1024, 64 * 1024, 8);
    private static final int LEASES = 500;
    private static final int EVENTS = 100;
    private static final Principal SOMEBODY = new Principal("somebody", Set.of(), "test");

    private FullDiskProcess() {}

    public static void main(String[] arguments) throws IOException {
        Path disk = Path.of(arguments[0]);
        Path filler = disk.resolve("filler");
        try (var store = open(disk);
                AuditLog audit = AuditLog.open(
                        disk.resolve("audit"),
                        new AuditSettings(1, 1 << 20),
                        (_, _, _) -> PolicyDecision.EVERYTHING,
                        Clock.systemUTC())) {
            commit(store);
            record(audit, 1);
            fill(filler);
            record(audit, EVENTS);

            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(() -> commit(store))
                    .withMessageContaining("disk space");
            for (int i = 1; i <= LEASES; i++) { // what the log has to take all the same
                assertThat(store.acquire("lease", "somebody".repeat(i % 50))).isEqualTo(i);
            }
            Files.delete(filler);
            commit(store);
            assertThat(record(audit, 1)).isEqualTo(EVENTS + 2);
        }
        try (var store = open(disk)) {
            assertThat(store.lastIndex()).isEqualTo(2);
            assertThat(store.acquire("lease", "somebody")).isEqualTo(LEASES + 1);
            commit(store);
        }
    }

    /** Returns the number of the newest event in the record. */
    private static long record(AuditLog audit, int events) {
        for (int i = 0; i < events; i++) {
            audit.record(new AuditEvent(SOMEBODY, AuditEvent.Action.READ, "something", AuditEvent.Outcome.DONE));
        }
        var newest =
                new AuditQuery(Long.MAX_VALUE, 1, "", Optional.empty(), Optional.empty(), "", Instant.MIN, Instant.MAX);
        return audit.page(SOMEBODY, newest).events().getFirst().path("number").asLong();
    }

    private static RaftConfigStore open(Path disk) {
        return RaftConfigStore.open(RaftSettings.singleNode(disk.resolve("data"), TestKey.KEY)
                .withBounds(SMALL_FILES)
                .withTimeouts(Duration.ofSeconds(20), Duration.ofSeconds(5)));
    }

    private static void commit(RaftConfigStore store) {
        store.commit(List.of(append(LEAF_1, store.lastIndex(), new byte[700])));
    }

    private static void fill(Path file) throws IOException {
        try (var out = new FileOutputStream(file.toFile())) {
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> {
                while (true) {
                    out.write(new byte[4096]);
                }
            });
        }
    }
}
