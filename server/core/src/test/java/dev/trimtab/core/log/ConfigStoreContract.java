package dev.trimtab.core.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ArchiveLog.Series;
import dev.trimtab.core.log.history.SecretEraser;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What every {@link ConfigStore} promises; an implementation's test implements this and says which store. */
public interface ConfigStoreContract {
    TargetId LEAF_1 = new TargetId("leaf-1");
    TargetId LEAF_2 = new TargetId("leaf-2");
    Instant NOON = Instant.parse("2026-11-21T12:00:00.000000001Z");

    /** The store under test; the test that made it closes it. It may hold what earlier tests left, on other targets. */
    ConfigStore store();

    /** A change of one target, on top of the one that this method gives for the revision before. */
    static Append append(TargetId target, long base, String payload) {
        return append(target, base, payload.getBytes(UTF_8));
    }

    static Append append(TargetId target, long base, byte[] payload) {
        return new Append(id(target, base + 1), Map.of(target, base(target, base)), Map.of(), payload);
    }

    /** As {@link #append} makes {@code revision}. */
    static Base base(TargetId target, long revision) {
        return revision == 0 ? Base.NONE : new Base(new Revision(revision), id(target, revision));
    }

    private static UUID id(TargetId target, long revision) {
        return UUID.nameUUIDFromBytes((target + " " + revision).getBytes(UTF_8));
    }

    /** Another change of the same target for the same revision. */
    static Append rival(TargetId target, Base base, String payload) {
        return new Append(UUID.randomUUID(), Map.of(target, base), Map.of(), payload.getBytes(UTF_8));
    }

    /** What {@code append} makes of {@code target}, should it be committed. */
    static Base after(Append append, TargetId target) {
        Base before = Objects.requireNonNull(append.bases().get(target));
        return new Base(before.revision().next(), append.id());
    }

    static String text(CommittedTransaction transaction) {
        return new String(transaction.payload(), UTF_8);
    }

    @Test
    default void erasureMasksTheNamedSecretsAndTheLogGoesOn() {
        var model = new ModelId("safe", "1.0.0");
        for (int i = 0; i < 3; i++) {
            var change = new TargetChange(
                    model,
                    Revision.NONE,
                    List.of(new Edit.Put(Path.parse("/box[n=" + i % 2 + "]/pin"), "\"pin-" + i + "\"", null)));
            store().commit(List.of(append(
                    LEAF_1,
                    i,
                    TransactionCodec.encode(
                            new Transaction(0, NOON, "a", "", IdempotencyKey.NONE, Map.of(LEAF_1, change))))));
        }
        List<Path> places = IntStream.range(0, 3000)
                .mapToObj(n -> Path.parse("/box[n=" + 2 * n + "]"))
                .toList();

        store().erase(
                        new SecretEraser(new Erasure(LEAF_1, model, places, Map.of("/box/pin", Mask.JSON), 3)),
                        List.of(1L, 3L));
        store().commit(List.of(append(LEAF_1, 3, "next")));

        assertThat(store().read(1, 10).stream().map(ConfigStoreContract::text).collect(Collectors.joining()))
                .contains("pin-1", Mask.JSON, "next")
                .doesNotContain("pin-0", "pin-2");
        assertThat(store().before(LEAF_1, Long.MAX_VALUE, 10))
                .extracting(CommittedTransaction::index)
                .containsExactly(4L, 3L, 2L, 1L);
        assertThat(Erasure.Latest.of(store()).after()).isEqualTo(3);
    }

    @Test
    default void emptyStoreHasIndexZeroAndNothingToRead() {
        assertThat(store().lastIndex()).isZero();
        assertThat(store().read(1, 10)).isEmpty();
        assertThat(store().applied(BackendId.of(LEAF_1))).isEmpty();
        assertThat(store().results(1)).isEmpty();
    }

    @Test
    default void commitsGetIndexesFromOneWithoutGapAndAreReadInOrder() {
        var outcomes = store().commit(List.of(append(LEAF_1, 0, "a"), append(LEAF_1, 1, "b")));
        store().commit(List.of(append(LEAF_2, 0, "c")));

        assertThat(outcomes).containsExactly(new CommitOutcome.Committed(1), new CommitOutcome.Committed(2));
        assertThat(store().lastIndex()).isEqualTo(3);
        assertThat(store().read(1, 10)).extracting(ConfigStoreContract::text).containsExactly("a", "b", "c");
        assertThat(store().read(2, 1)).extracting(CommittedTransaction::index).containsExactly(2L);
        assertThat(store().read(2, 1).getFirst().revisions()).isEqualTo(Map.of(LEAF_1, new Revision(2)));
        assertThat(store().read(4, 1)).isEmpty();
    }

    @Test
    default void appendOnAnOldRevisionAnswersConflictAndTheOthersOfItsBatchCommit() {
        store().commit(List.of(append(LEAF_1, 0, "first")));

        var outcomes = store().commit(List.of(
                rival(LEAF_1, Base.NONE, "late"), append(LEAF_2, 0, "other"), append(LEAF_1, 1, "next")));

        assertThat(outcomes)
                .containsExactly(
                        new CommitOutcome.Conflict(LEAF_1, new Revision(1)),
                        new CommitOutcome.Committed(2),
                        new CommitOutcome.Committed(3));
        assertThat(store().read(1, 10)).extracting(ConfigStoreContract::text).containsExactly("first", "other", "next");
    }

    @Test
    default void whatWasBuiltOnARefusedAppendIsRefusedInEveryBatch() {
        Append refused = rival(LEAF_1, Base.NONE, "refused");
        Append onTop = rival(LEAF_1, after(refused, LEAF_1), "on top");
        Append later = rival(LEAF_1, after(refused, LEAF_1), "later");
        store().commit(List.of(append(LEAF_1, 0, "first")));

        var conflict = new CommitOutcome.Conflict(LEAF_1, new Revision(1));
        assertThat(store().commit(List.of(refused, onTop))).containsExactly(conflict, conflict);
        assertThat(store().commit(List.of(later))).containsExactly(conflict);
        assertThat(store().read(1, 10)).extracting(ConfigStoreContract::text).containsExactly("first");
    }

    @Test
    default void whatWasBuiltOnACommittedAppendCommitsInEveryBatch() {
        Append first = rival(LEAF_1, Base.NONE, "first");
        Append second = rival(LEAF_1, after(first, LEAF_1), "second");
        Append third = rival(LEAF_1, after(second, LEAF_1), "third");

        store().commit(List.of(first, second));
        store().commit(List.of(third));

        assertThat(store().read(1, 10))
                .extracting(CommittedTransaction::id)
                .containsExactly(first.id(), second.id(), third.id());
    }

    @Test
    default void appendIsRefusedWhenATargetThatItOnlyReadHasChanged() {
        store().commit(List.of(append(LEAF_2, 0, "first")));
        var stale = new Append(UUID.randomUUID(), Map.of(LEAF_1, Base.NONE), Map.of(LEAF_2, Base.NONE), new byte[0]);
        var fresh =
                new Append(UUID.randomUUID(), Map.of(LEAF_1, Base.NONE), Map.of(LEAF_2, base(LEAF_2, 1)), new byte[0]);

        assertThat(store().commit(List.of(stale, fresh)))
                .containsExactly(new CommitOutcome.Conflict(LEAF_2, new Revision(1)), new CommitOutcome.Committed(2));
        assertThat(store().read(2, 1).getFirst().revisions()).isEqualTo(Map.of(LEAF_1, new Revision(1)));
    }

    @Test
    default void appendOverSeveralTargetsCommitsOnAllOrOnNone() {
        store().commit(List.of(append(LEAF_2, 0, "first")));
        var both = new Append(UUID.randomUUID(), Map.of(LEAF_1, Base.NONE, LEAF_2, Base.NONE), Map.of(), new byte[0]);

        assertThat(store().commit(List.of(both))).containsExactly(new CommitOutcome.Conflict(LEAF_2, new Revision(1)));
        assertThat(store().commit(List.of(append(LEAF_1, 0, "free")))).containsExactly(new CommitOutcome.Committed(2));
    }

    @Test
    default void readRefusesIndexesBeforeTheFirst() {
        assertThatIllegalArgumentException().isThrownBy(() -> store().read(0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> store().read(1, 0));
    }

    @Test
    default void transactionsOfOneTargetAreGivenFromTheNewestDown() {
        var both = new Append(
                UUID.randomUUID(),
                Map.of(LEAF_1, base(LEAF_1, 2), LEAF_2, base(LEAF_2, 1)),
                Map.of(),
                "d".getBytes(UTF_8));
        store().commit(List.of(append(LEAF_1, 0, "a"), append(LEAF_2, 0, "b"), append(LEAF_1, 1, "c"), both));

        assertThat(store().before(LEAF_1, Long.MAX_VALUE, 10))
                .extracting(ConfigStoreContract::text)
                .containsExactly("d", "c", "a");
        assertThat(store().before(LEAF_1, Long.MAX_VALUE, 2))
                .extracting(ConfigStoreContract::text)
                .containsExactly("d", "c");
        assertThat(store().before(LEAF_1, 4, 1))
                .extracting(ConfigStoreContract::text)
                .containsExactly("c");
        assertThat(store().before(LEAF_2, 4, 10))
                .extracting(ConfigStoreContract::text)
                .containsExactly("b");
        assertThat(store().before(LEAF_2, 2, 10)).isEmpty();
        assertThat(store().before(new TargetId("leaf-3"), Long.MAX_VALUE, 10)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> store().before(LEAF_1, 1, 0));
    }

    @Test
    default void emptyStoreBeginsWithTransactionOne() {
        assertThat(store().firstIndex()).isOne();
        store().deleteBefore(5);
        assertThat(store().firstIndex()).isOne();
        assertThat(store().transaction(0)).isEmpty();
        assertThat(store().transaction(1)).isEmpty();
    }

    /** Makes the store able to delete its older transactions, if it needs something for that. */
    default void prepareToDelete() {}

    @Test
    default void whatIsReadBeginsWithTheFirstTransactionThatIsKept() {
        byte[] payload = new byte[1000];
        for (int i = 0; i < 300; i++) {
            store().commit(List.of(append(LEAF_1, i, payload)));
        }
        store().commit(List.of(append(LEAF_2, 0, "b")));
        prepareToDelete();

        store().deleteBefore(250);

        long first = store().firstIndex();
        assertThat(first).isBetween(2L, 250L);
        assertThat(store().lastIndex()).isEqualTo(301);
        assertThat(store().read(1, 2)).extracting(CommittedTransaction::index).containsExactly(first, first + 1);
        assertThat(store().transaction(first - 1)).isEmpty();
        assertThat(store().transaction(first)).isPresent();
        assertThat(store().before(LEAF_1, Long.MAX_VALUE, 1000))
                .extracting(CommittedTransaction::index)
                .hasSize(Math.toIntExact(301 - first))
                .endsWith(first);
        assertThat(store().before(LEAF_1, first, 10)).isEmpty();
        assertThat(store().before(LEAF_1, 1, 10)).isEmpty();

        store().deleteBefore(Long.MAX_VALUE);
        assertThat(store().transaction(301)).isPresent();
        assertThat(store().commit(List.of(append(LEAF_1, 300, "next"))))
                .containsExactly(new CommitOutcome.Committed(302));
    }

    @Test
    default void newestResultOfATargetReplacesTheEarlierOne() {
        store().commit(List.of(append(LEAF_1, 0, "a"), append(LEAF_1, 1, "b")));
        var refused = new TargetResult(LEAF_1, 1, new Revision(1), TargetResult.Status.REFUSED, NOON, "no such port");
        var applied = new TargetResult(LEAF_1, 1, new Revision(1), TargetResult.Status.APPLIED, NOON, "");
        var later = new TargetResult(LEAF_1, 2, new Revision(2), TargetResult.Status.APPLIED, NOON, "");

        store().record(List.of(refused));
        assertThat(store().results(1)).containsExactly(refused);
        assertThat(store().applied(BackendId.of(LEAF_1))).isEmpty();

        store().record(List.of(later, applied));
        assertThat(store().results(1)).containsExactly(applied);
        assertThat(store().applied(BackendId.of(LEAF_1)))
                .map(newest -> newest.skipping(Skipped.NONE))
                .contains(later);
    }

    @Test
    default void anyNumberOfResultsIsRecordedAtOnce() {
        List<TargetResult> refusals = IntStream.rangeClosed(1, 40)
                .mapToObj(i -> new TargetResult(
                        LEAF_1, i, new Revision(i), TargetResult.Status.REFUSED, NOON, "reason ".repeat(140)))
                .toList();

        store().record(refusals);

        assertThat(refusals)
                .allSatisfy(one -> assertThat(store().results(one.index())).containsExactly(one));
    }

    @Test
    default void whatABackendMayHoldIsWhatWasNotedLastWithoutWhatIsOlderThanItsLastConfirmation() {
        var one = new Revision(1);
        var two = new Revision(2);
        var three = new Revision(3);
        assertThat(store().heldOfTargets()).isEmpty();

        store().hold(BackendId.of(LEAF_1), Set.of(one, two, three));
        assertThat(store().heldOfTargets()).containsExactly(Map.entry(LEAF_1, Set.of(one, two, three)));

        store().record(List.of(new TargetResult(LEAF_1, 1, two, TargetResult.Status.APPLIED, NOON, "")));
        store().record(List.of(new TargetResult(LEAF_1, 1, three, TargetResult.Status.REFUSED, NOON, "")));
        assertThat(store().heldOfTargets()).containsExactly(Map.entry(LEAF_1, Set.of(two, three)));

        store().hold(BackendId.of(LEAF_1), Set.of(two));
        assertThat(store().heldOfTargets()).containsExactly(Map.entry(LEAF_1, Set.of(two)));
    }

    @Test
    default void everyHolderOfALeaseGetsAHigherTerm() {
        long first = store().acquire("mastership/leaf-1", "node-1");
        long second = store().acquire("mastership/leaf-1", "node-2");
        long other = store().acquire("mastership/leaf-2", "node-2");

        assertThat(second).isGreaterThan(first);
        assertThat(other).isGreaterThan(second);
    }

    @Test
    default void recordIsChangedByWhoKnowsItsVersionOnly() {
        var create = RecordChange.create("draft/1", bytes("a"));
        assertThat(store().commit(List.of(Append.ofRecords(List.of(create)))))
                .containsExactly(new CommitOutcome.Committed(0));
        StoredRecord first = store().find("draft/1").orElseThrow();
        assertThat(first.value()).isEqualTo(bytes("a"));

        var conflict = new CommitOutcome.RecordConflict("draft/1");
        var replace = Append.ofRecords(List.of(RecordChange.replace(first, bytes("b"))));
        assertThat(store().commit(List.of(Append.ofRecords(List.of(create)), replace, replace)))
                .containsExactly(conflict, new CommitOutcome.Committed(0), conflict);
        StoredRecord second = store().find("draft/1").orElseThrow();
        assertThat(second.value()).isEqualTo(bytes("b"));

        assertThat(store().commit(List.of(
                        Append.ofRecords(List.of(RecordChange.remove(second))), Append.ofRecords(List.of(create)))))
                .containsOnly(new CommitOutcome.Committed(0));
        assertThat(store().find("draft/1").orElseThrow().version())
                .as("no version comes twice")
                .isGreaterThan(second.version());
        assertThat(store().lastIndex()).as("none of it is a transaction").isZero();
    }

    @Test
    default void recordsChangeWithTheirTransactionOrNotAtAll() {
        var note = List.of(RecordChange.create("draft/1", bytes("a")));
        var stale = List.of(new RecordChange("draft/2", 7, Optional.of(bytes("b"))));
        Append first = append(LEAF_1, 0, "first");

        assertThat(store().commit(List.of(
                        with(stale, first),
                        with(note, first),
                        with(List.of(RecordChange.create("draft/3", bytes("c"))), append(LEAF_1, 0, "late")))))
                .containsExactly(
                        new CommitOutcome.RecordConflict("draft/2"),
                        new CommitOutcome.Committed(1),
                        new CommitOutcome.Conflict(LEAF_1, new Revision(1)));
        assertThat(store().records("draft/")).extracting(StoredRecord::key).containsExactly("draft/1");
        assertThat(store().read(1, 10)).extracting(ConfigStoreContract::text).containsExactly("first");
    }

    private static Append with(List<RecordChange> records, Append append) {
        return new Append(append.id(), append.bases(), append.reads(), append.payload(), records);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    default void recordsAreFoundByTheBeginningOfTheirKeys() {
        store().commit(List.of(Append.ofRecords(Stream.of("a/2", "b/1", "a/1", "a")
                .map(key -> RecordChange.create(key, bytes(key)))
                .toList())));

        assertThat(store().records("a/")).extracting(StoredRecord::key).containsExactly("a/1", "a/2");
        assertThat(store().records("c")).isEmpty();
        assertThat(store().find("a/")).isEmpty();
    }

    @Test
    default void recordThatIsTooLargeIsRefusedWithItsBatch() {
        var large = Append.ofRecords(List.of(RecordChange.create("a", new byte[Records.VALUE_BYTES_MAX + 1])));

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> store().commit(List.of(append(LEAF_1, 0, "a"), large)))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Malformed.class))
                .withMessageContaining("at most 1048576 bytes");
        assertThat(store().lastIndex()).isZero();
    }

    @Test
    default void watchWakesUpAfterCommitAndRecordUntilItIsClosed() {
        var calls = new AtomicInteger();
        TransactionLog.Watch watch = store().watch(calls::incrementAndGet);

        store().commit(List.of(append(LEAF_1, 0, "a")));
        await().untilAsserted(() -> assertThat(calls).hasPositiveValue());
        int before = calls.get();
        store().record(List.of(new TargetResult(LEAF_1, 1, new Revision(1), TargetResult.Status.APPLIED, NOON, "")));
        await().untilAsserted(() -> assertThat(calls).hasValueGreaterThan(before));

        watch.close();
        watch.close();
        int after = calls.get();
        store().commit(List.of(append(LEAF_1, 1, "b")));
        assertThat(calls).hasValue(after);
    }

    @Test
    default void concurrentCommittersEachGetTheirOwnIndexAndSeeTheirCommit() throws Exception {
        List<Callable<Long>> committers = IntStream.range(0, 32)
                .<Callable<Long>>mapToObj(i -> () -> commitAndRead("t-" + i))
                .toList();

        Set<Long> indexes = new TreeSet<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Long> index : threads.invokeAll(committers)) {
                indexes.add(index.get());
            }
        }

        assertThat(indexes).hasSize(32).allMatch(index -> index >= 1 && index <= 32);
    }

    private long commitAndRead(String name) {
        var outcome =
                store().commit(List.of(append(new TargetId(name), 0, name))).getFirst();
        long index = ((CommitOutcome.Committed) outcome).index();
        assertThat(text(store().read(index, 1).getFirst())).isEqualTo(name);
        return index;
    }

    @Test
    default void archiveHasEntriesOfAnySizeByTargetAndMakesNoTransaction() {
        ArchiveLog archive = store().archive();
        long transactions = store().lastIndex();
        long last = archive.lastIndex();
        byte[] large = new byte[100_000];

        archive.append(Series.versions(LEAF_1), new byte[] {1});
        archive.append(Series.versions(LEAF_2), large);
        archive.append(Series.versions(LEAF_1), new byte[] {3});

        assertThat(archive.before(Series.versions(LEAF_1), Long.MAX_VALUE, 2))
                .extracting(CommittedTransaction::index)
                .containsExactly(last + 3, last + 1);
        assertThat(archive.read(last + 2, 1).getFirst().payload()).isEqualTo(large);
        assertThat(archive.newest(Series.versions(LEAF_2))).isEqualTo(last + 2);
        assertThat(store().lastIndex()).isEqualTo(transactions);

        archive.append(Series.texts(LEAF_1), new byte[] {4});
        archive.replace(
                ImmutableRangeSet.of(Range.singleton(last + 1)),
                entry -> Optional.of(new byte[] {2}).filter(_ -> entry.index() == last + 1));
        archive.append(Series.texts(LEAF_1), new byte[] {5});

        assertThat(archive.before(Series.texts(LEAF_1), Long.MAX_VALUE, 9))
                .extracting(CommittedTransaction::index)
                .containsExactly(last + 5, last + 4);
        assertThat(archive.newestWhere(Series.versions(LEAF_1), entry -> entry.payload()[0] < 3))
                .hasValueSatisfying(entry -> assertThat(entry.payload()).containsExactly(2));
    }
}
