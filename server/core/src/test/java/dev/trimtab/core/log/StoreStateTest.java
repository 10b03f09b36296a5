package dev.trimtab.core.log;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.LEAF_2;
import static dev.trimtab.core.log.ConfigStoreContract.NOON;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.trimtab.model.Revision;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreStateTest {
    private final List<LoggedTransaction> log = new ArrayList<>();

    @Test
    void stateReadBackGoesOnWhereTheWrittenOneWas() throws IOException {
        var state = filled();

        var again = read(bytes(state));

        assertThat(again.lastIndex()).isEqualTo(state.lastIndex());
        assertThat(log).as("transactions are no part of the state").isEmpty();
        assertThat(again.newest(LEAF_1)).isEqualTo(2);
        assertThat(again.results(1)).isEqualTo(state.results(1)).isNotEmpty();
        assertThat(again.applied(BackendId.of(LEAF_1)))
                .isEqualTo(state.applied(BackendId.of(LEAF_1)))
                .isNotEmpty();
        assertThat(again.held()).isEqualTo(state.held()).isNotEmpty();
        assertThat(again.records(""))
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(new StoredRecord("draft/1", 2, new byte[] {'x'}));
        assertThat(again.commit(Append.ofRecords(List.of(new RecordChange("draft/1", 1, Optional.empty())))))
                .isEqualTo(new CommitOutcome.RecordConflict("draft/1"));
        assertThat(again.commit(append(LEAF_1, 0, "old")))
                .isEqualTo(new CommitOutcome.Conflict(LEAF_1, new Revision(2)));
        assertThat(again.commit(append(LEAF_1, 2, "next"))).isEqualTo(new CommitOutcome.Committed(4));
        assertThat(log).singleElement().satisfies(next -> {
            assertThat(next.transaction().index()).isEqualTo(4);
            assertThat(next.earlier()).isEqualTo(Map.of(LEAF_1, new Earlier(2, 2)));
        });
        assertThat(again.acquire("m")).isEqualTo(3);
    }

    @Test
    void resultThatDiffersIsStoredAsAConfirmationThatEveryReleaseReads() throws IOException {
        StoreState differs = filled();
        StoreState applied = filled();
        String reason = TargetResult.NOT_AS_SENT + "the order";
        differs.record(new TargetResult(LEAF_1, 3, new Revision(2), TargetResult.Status.DIFFERS, NOON, reason));
        applied.record(new TargetResult(LEAF_1, 3, new Revision(2), TargetResult.Status.APPLIED, NOON, reason));

        assertThat(bytes(differs)).isEqualTo(bytes(applied));
        assertThat(read(bytes(differs)).applied(BackendId.of(LEAF_1)).map(TargetResult::status))
                .contains(TargetResult.Status.DIFFERS);
    }

    @Test
    void equalStatesGiveEqualBytes() throws IOException {
        var again = read(bytes(filled()));

        assertThat(bytes(again)).isEqualTo(bytes(filled()));
    }

    @Test
    void stateOfAnUnknownFormatIsRefused() throws IOException {
        byte[] bytes = bytes(filled());
        bytes[3] = 8;

        assertThatIOException().isThrownBy(() -> read(bytes)).withMessageContaining("format 8");
    }

    @Test
    void entriesFromBeforeAppendsHadAnIdKeepTheirOutcome() {
        var state = new StoreState(_ -> {});

        assertThat(Stream.of(old(0), old(0), old(1)).map(state::commit))
                .containsExactly(
                        new CommitOutcome.Committed(1),
                        new CommitOutcome.Conflict(LEAF_1, new Revision(1)),
                        new CommitOutcome.Committed(2));
    }

    @Test
    void anyPlaceInALongHistoryIsReachedInFewSteps() {
        var state = new StoreState(log::add);
        for (int revision = 0; revision < 10_000; revision++) {
            state.commit(append(LEAF_1, revision, ""));
            state.commit(append(LEAF_2, revision, ""));
        }

        for (int index = 2; index < 20_000; index += 997) {
            var steps = new AtomicInteger();
            var found = TargetHistory.before(LEAF_1, state.newest(LEAF_1), index, 2, at -> {
                steps.incrementAndGet();
                return log.get(Math.toIntExact(at - 1));
            });

            long newest = index % 2 == 0 ? index - 1 : index - 2;
            assertThat(found).first().extracting(CommittedTransaction::index).isEqualTo(newest);
            assertThat(steps).hasValueLessThan(110);
        }
    }

    private StoreState read(byte[] bytes) throws IOException {
        return StoreState.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)), log::add);
    }

    private static Append old(long base) {
        return new Append(
                Base.UNKNOWN, Map.of(LEAF_1, new Base(new Revision(base), Base.UNKNOWN)), Map.of(), new byte[0]);
    }

    private static StoreState filled() {
        var state = new StoreState(_ -> {});
        state.commit(append(LEAF_1, 0, "a"));
        state.commit(append(LEAF_1, 1, "b"));
        state.commit(append(LEAF_2, 0, ""));
        state.record(new TargetResult(LEAF_1, 1, new Revision(1), TargetResult.Status.APPLIED, NOON, ""));
        state.record(new TargetResult(LEAF_2, 1, new Revision(1), TargetResult.Status.REFUSED, NOON, "no"));
        state.acquire("m");
        state.acquire("m");
        state.commit(Append.ofRecords(List.of(RecordChange.create("draft/1", new byte[] {'y'}))));
        state.commit(Append.ofRecords(List.of(new RecordChange("draft/1", 1, Optional.of(new byte[] {'x'})))));
        return state;
    }

    private static byte[] bytes(StoreState state) throws IOException {
        var bytes = new ByteArrayOutputStream();
        state.writeTo(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }
}
