package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.Committer;
import dev.trimtab.core.commit.IdempotencyKeys;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change that takes long to build keeps those waiting who change the same targets, in their order, and nobody else. */
class LongChangesTest {
    private static final TargetId ROME = new TargetId("rome");
    private static final TargetId OSLO = new TargetId("oslo");
    private static final TargetId LIMA = new TargetId("lima");
    private static final Operation REMOVAL_OF_ROME =
            new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=rome]"));

    private final TestServer server =
            new TestServer(TestModels.all(), ConfigStore.inMemory(), TransactionSettings.DEFAULT);
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @BeforeEach
    void addTargets() {
        List.of(ROME, OSLO, LIMA).forEach(target -> server.commit(entry(target)));
    }

    private static Operation entry(TargetId target) {
        return update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"shop\",\"version\":\"1.0.0\"}");
    }

    @AfterEach
    void stop() {
        ended.countDown();
        server.close();
        callers.close();
    }

    private static Operation price(TargetId target, String item) {
        return update(target, "/item[name=" + item + "]/price", "1");
    }

    /**
     * Keeps a change from being built until {@link #ended}: the builder asks first whether anybody waits for it. The committer asks too, on a busy
     * machine before the builder, and must not be blocked.
     */
    private BooleanSupplier slow(BooleanSupplier abandoned) {
        var isFirst = new AtomicBoolean(true);
        return () -> {
            if (Thread.currentThread().getName().startsWith("trimtab-builder-") && isFirst.getAndSet(false)) {
                begun.countDown();
                await(ended);
                return false;
            }
            return !isFirst.get() && abandoned.getAsBoolean();
        };
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Future<CommitResult> takeLong(BooleanSupplier abandoned, Operation... operations)
            throws InterruptedException {
        Callable<CommitResult> commit =
                () -> server.service().commit(new Command(ADMIN, List.of(operations)), slow(abandoned));
        Future<CommitResult> change = callers.submit(commit);
        while (!begun.await(10, TimeUnit.MILLISECONDS)) {
            if (change.isDone() && begun.getCount() > 0) { // it timed out in the queue
                change = callers.submit(commit);
            }
        }
        return change;
    }

    @Test
    void othersGoOnWhileAChangeIsBuilt() throws InterruptedException, ExecutionException {
        Future<CommitResult> large = takeLong(() -> false, price(ROME, "pen"));

        CommitResult other = server.commit(price(OSLO, "pen"));
        CommitResult added = server.commit(entry(new TargetId("kiel")));

        assertThat(large.isDone()).isFalse();
        ended.countDown();
        assertThat(large.get().index()).isGreaterThan(added.index()).isGreaterThan(other.index());
        server.restart();
        assertThat(server.targets().require(ROME).snapshot().revision().value()).isEqualTo(1);
    }

    @Test
    void dryRunDoesNotWait() throws InterruptedException {
        var _ = takeLong(() -> false, price(ROME, "pen"));
        var preview = new Command(ADMIN, List.of(price(ROME, "ink")), "", "", Map.of(), true);

        assertThat(server.service().commit(preview).targets()).containsOnlyKeys(ROME);
    }

    /** All on the thread of the test, so that the order in which they come is certain. */
    @Test
    void changesOfTheSameTargetsFollowInTheirOrder() {
        var committer = new Committer(
                server.store(),
                Catalogs.of(
                        server.models(),
                        Plugins.NONE,
                        TransactionSettings.DEFAULT.models(),
                        (_, _, _) -> PolicyDecision.EVERYTHING),
                new Targets(new ChangeFeed(100)),
                Clock.systemUTC(),
                new IdempotencyKeys(0),
                TransactionSettings.DEFAULT.withPatience(Duration.ofMillis(1)).withCommitTimeout(Duration.ofMinutes(1)),
                Optional::empty);
        PendingCommand large = pending(slow(() -> false), price(ROME, "pen"));
        PendingCommand both = pending(() -> false, price(ROME, "ink"), price(OSLO, "ink"));
        PendingCommand behind = pending(() -> false, price(OSLO, "pen"));
        PendingCommand removal = pending(() -> false, REMOVAL_OF_ROME);
        PendingCommand other = pending(() -> false, price(LIMA, "pen"));

        List.of(large, both, behind, removal, other).forEach(committer::offer);
        commitUntilDone(committer, other);

        assertThat(List.of(large, both, behind, removal))
                .noneMatch(one -> one.result().isDone());
        ended.countDown();
        commitUntilDone(committer, large, both, behind, removal);
        assertThat(index(other)).isLessThan(index(large));
        assertThat(index(large)).isLessThan(index(both));
        assertThat(index(both)).isLessThan(index(behind)).isLessThan(index(removal));
        assertThat(committer.isBusy()).isFalse();
    }

    private static void commitUntilDone(Committer committer, PendingCommand... commands) {
        Steps.until(
                committer,
                () -> Stream.of(commands).allMatch(one -> one.result().isDone()));
    }

    private static long index(PendingCommand pending) {
        return Steps.result(pending).index();
    }

    private static PendingCommand pending(BooleanSupplier abandoned, Operation... operations) {
        return new PendingCommand(
                new Command(ADMIN, List.of(operations)),
                IdempotencyKey.NONE,
                Map.of(),
                Answers.none(),
                abandoned,
                new CompletableFuture<>());
    }

    @Test
    void changeWhoseCallerHasLeftIsEndedAndLetsTheNextOneOn() throws InterruptedException {
        Future<CommitResult> large = takeLong(() -> true, price(ROME, "pen"));

        CommitResult next = server.commit(price(ROME, "ink"));

        assertThat(large)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        FailureException.class, e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
        assertThat(next.revisions()).containsExactly(Map.entry(ROME, new Revision(1)));
    }

    @Test
    void changeThatWaitsTooLongForItsTurnIsGivenUp() throws InterruptedException {
        server.restart(server.models(), TransactionSettings.DEFAULT.withCommitTimeout(Duration.ofMillis(50)));
        var _ = takeLong(() -> false, price(ROME, "pen"));

        var thrown = catchThrowableOfType(FailureException.class, () -> server.commit(price(ROME, "ink")));

        assertThat(thrown.failure()).isInstanceOf(Failure.Unavailable.class);
    }
}
