package dev.trimtab.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower of the log remembers is committed with what it does. */
final class RecordsInTransactionsTest {
    private static final TargetId ONE = new TargetId("one");
    private static final String POSITION = "follower/position";

    private TestServer server;

    @BeforeEach
    void start() {
        server = new TestServer(TestModels.with(
                "m", "module m { yang-version 1.1; namespace 'urn:m'; prefix m; leaf size { type uint8; } }"));
        server.commit(TestServer.update(
                TargetId.SYSTEM, "/system/targets/target[name=one]", "{\"model\":\"m\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private CommitResult size(int size, RecordChange record) {
        return server.service()
                .commit(new Command(
                                TestServer.ADMIN,
                                List.of(new Operation.Replace(ONE, Path.parse("/size"), OneTarget.json("" + size))),
                                "",
                                "",
                                Map.of(),
                                false)
                        .with(List.of(record)));
    }

    private StoredRecord position() {
        return server.store().find(POSITION).orElseThrow();
    }

    @Test
    void recordIsCommittedWithAChangeAndWithoutOne() {
        assertThat(size(1, RecordChange.create(POSITION, new byte[] {1})).index())
                .isEqualTo(2);
        assertThat(position().value()).containsExactly(1);

        CommitResult idle = size(1, RecordChange.replace(position(), new byte[] {2}));

        assertThat(idle.index()).isZero();
        assertThat(position().value()).containsExactly(2);
        assertThat(server.store().lastIndex()).isEqualTo(2);
        server.restart();
        assertThat(size(3, RecordChange.remove(position())).index()).isEqualTo(3);
        assertThat(server.store().records("")).isEmpty();
    }

    @Test
    void nothingIsChangedWhenSomebodyElseHasChangedTheRecord() {
        size(1, RecordChange.create(POSITION, new byte[] {1}));
        RecordChange stale = RecordChange.replace(position(), new byte[] {2});
        size(2, stale);

        assertThatExceptionOfType(RecordChangedException.class).isThrownBy(() -> size(3, stale));

        assertThat(server.store().lastIndex()).isEqualTo(3);
        assertThat(position().value()).containsExactly(2);
        assertThat(size(4, RecordChange.remove(position())).index()).isEqualTo(4);
    }
}
