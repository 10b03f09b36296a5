package dev.trimtab.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** One target, so that each transaction has the number of its revision. */
class SkippedTest {
    private static final TargetId LEAF = new TargetId("leaf");

    private final ConfigStore store = ConfigStore.inMemory();

    @Test
    void refusalsStayRefusalsWhenTheirReasonsAreForgotten() {
        store.record(List.of(answer(1, Status.APPLIED)));
        LongStream.rangeClosed(2, 200).forEach(revision -> store.record(List.of(answer(revision, Status.REFUSED))));

        store.record(List.of(answer(200, Status.APPLIED), answer(201, Status.APPLIED)));

        assertThat(LongStream.range(2, 200))
                .allMatch(revision -> result(revision).wasRefused());
        assertThat(List.of(result(1), result(200), result(201))).allMatch(one -> one.status() == Status.APPLIED);
    }

    @Test
    void resultThatArrivesWhileItIsReadIsNotTakenForApplied() {
        ResultStore racing = Reflection.newProxy(ResultStore.class, (_, method, arguments) -> {
            Object read = method.invoke(store, arguments);
            store.record(List.of(
                    answer(1, Status.APPLIED), answer(1, Status.NOT_VERIFIED).isolated()));
            return read;
        });

        assertThat(new Outcomes(racing, _ -> Set.of(BackendId.DEFAULT)).of(1, Map.of(LEAF, new Revision(1))))
                .extracting(TargetResult::status)
                .containsExactly(Status.NOT_VERIFIED);
    }

    @Test
    void whatIsKeptIsBoundedAndNothingSkippedBecomesApplied() {
        int runs = Skipped.RUNS_MAX + 10;

        LongStream.rangeClosed(1, runs).forEach(run -> confirmAlone(2 * run));

        assertThat(store.applied(BackendId.of(LEAF))
                        .orElseThrow()
                        .skipped()
                        .all()
                        .asRanges())
                .hasSize(Skipped.RUNS_MAX);
        assertThat(LongStream.rangeClosed(1, runs))
                .allMatch(run -> result(2 * run - 1).status() == (run <= 11 ? Status.NOT_VERIFIED : Status.SUPERSEDED));
        assertThat(LongStream.rangeClosed(11, runs))
                .allMatch(run -> result(2 * run).status() == Status.APPLIED);
    }

    @Test
    void acceptedTransactionThatDidNotArriveNeverBecomesApplied() {
        store.record(
                List.of(answer(1, Status.APPLIED), answer(1, Status.PENDING).isolated()));
        for (long revision = 2; revision < 200; revision++) {
            store.record(List.of(
                    answer(revision, Status.APPLIED),
                    answer(revision, revision % 2 == 0 ? Status.REFUSED : Status.NOT_VERIFIED)
                            .isolated()));
        }

        assertThat(new Outcomes(store, _ -> Set.of()).of(1, Map.of(LEAF, new Revision(1))))
                .isEmpty();
        assertThat(LongStream.range(2, 200))
                .allMatch(revision -> result(revision).status() != Status.APPLIED
                        && result(revision).wasRefused() == (revision % 2 == 0));
        assertThat(store.undelivered(BackendId.of(LEAF))).hasSize(1 + TargetResult.KEPT);
    }

    @Test
    void whatWasSkippedIsReadBackWithTheState() throws IOException {
        var state = new StoreState(_ -> {});
        state.record(answer(2, Status.REFUSED));
        state.record(answer(9, Status.APPLIED).skipping(Skipped.before(new Revision(9), List.of(new Revision(5)))));
        var bytes = new ByteArrayOutputStream();

        state.writeTo(new DataOutputStream(bytes));
        var again = StoreState.readFrom(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), _ -> {});

        Skipped skipped = again.applied(BackendId.of(LEAF)).orElseThrow().skipped();
        assertThat(skipped.all()).hasToString("[[1..5), [6..9)]");
        assertThat(skipped.refused()).hasToString("[[1..3)]");
    }

    private void confirmAlone(long revision) {
        store.record(
                List.of(answer(revision, Status.APPLIED).skipping(Skipped.before(new Revision(revision), List.of()))));
    }

    private static TargetResult answer(long revision, Status status) {
        return new TargetResult(LEAF, revision, new Revision(revision), status, Instant.EPOCH, "");
    }

    private TargetResult result(long revision) {
        return new Outcomes(store, _ -> Set.of())
                .of(revision, Map.of(LEAF, new Revision(revision)))
                .getFirst();
    }
}
