package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.Committer;
import dev.trimtab.core.commit.IdempotencyKeys;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One batch is built while the one before it is written, and must not outlive it if it fails. */
class PipelineTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Operation ADD_SHOP =
            update(TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}");
    private static final Operation CREATE_PEN =
            new Operation.Create(SHOP, Path.parse("/item[name=pen]"), OneTarget.json("{'price':1}"));
    private static final Operation ORDER_PEN = update(SHOP, "/order[id=1]/item", "\"pen\"");

    private final ConfigStore memory = ConfigStore.inMemory();
    private final CountDownLatch isNextBuilt = new CountDownLatch(1);
    private final AtomicBoolean isFirstWrite = new AtomicBoolean(true);
    private final List<Integer> batchSizes = new CopyOnWriteArrayList<>();
    private boolean isWritingRefused;
    private final Committer committer = new Committer(
            StoreWithCommit.of(memory, this::write),
            Catalogs.of(
                    TestModels.all(),
                    Plugins.NONE,
                    TransactionSettings.DEFAULT.models(),
                    (_, _, _) -> PolicyDecision.EVERYTHING),
            new Targets(new ChangeFeed(100)),
            Clock.systemUTC(),
            new IdempotencyKeys(10),
            TransactionSettings.DEFAULT.withPatience(Duration.ofMinutes(1)),
            Optional::empty);

    /** Of a change of the shop, the first time: waits until the next change is being built, and then perhaps refuses. */
    private List<CommitOutcome> write(List<Append> batch) {
        if (batch.getFirst().bases().containsKey(SHOP) && memory.lastIndex() == 1 && isFirstWrite.getAndSet(false)) {
            try {
                assertThat(isNextBuilt.await(1, TimeUnit.MINUTES)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            if (isWritingRefused) {
                throw new Failure.Unavailable("the store", Duration.ofSeconds(1)).asException();
            }
        }
        batchSizes.add(batch.size());
        return memory.commit(batch);
    }

    @BeforeEach
    void addTheShop() {
        committer.begin(1);
        Steps.commit(committer, List.of(pending(ADD_SHOP)));
    }

    private static PendingCommand pending(Operation operation) {
        return pending(operation, () -> {});
    }

    /** @param begun called when the command is being built */
    private static PendingCommand pending(Operation operation, Runnable begun) {
        return new PendingCommand(
                new Command(ADMIN, List.of(operation)),
                IdempotencyKey.NONE,
                Map.of(),
                Answers.none(),
                () -> {
                    begun.run();
                    return false;
                },
                new CompletableFuture<>());
    }

    /** A command during whose building others arrive, so that they are in the next batch. */
    private PendingCommand followedBy(Operation operation, List<PendingCommand> later) {
        var isFirst = new AtomicBoolean(true);
        return pending(operation, () -> {
            if (isFirst.getAndSet(false)) {
                later.forEach(committer::offer);
            }
        });
    }

    private PendingCommand commitWhileThePenIsWritten(Operation operation) {
        PendingCommand next = pending(operation, isNextBuilt::countDown);
        PendingCommand pen = followedBy(CREATE_PEN, List.of(next));

        Steps.commit(committer, List.of(pen));
        Steps.until(committer, next.result()::isDone);

        assertThat(pen.result().isCompletedExceptionally()).isEqualTo(isWritingRefused);
        assertThat(committer.isBusy()).isFalse();
        return next;
    }

    @Test
    void changeIsBuiltOnTopOfTheOneThatIsBeingWritten() {
        PendingCommand order = commitWhileThePenIsWritten(ORDER_PEN);

        assertThat(Steps.result(order).index()).isEqualTo(3);
    }

    @Test
    void nothingIsLostWhereTheConfigurationMovesToANewTreeWithinABatch() {
        isNextBuilt.countDown();
        List<PendingCommand> items = IntStream.range(0, 3 * WorkingTree.CHANGES_MAX)
                .mapToObj(i -> pending(update(SHOP, "/item[name=i" + i + "]/price", "1")))
                .toList();
        List<PendingCommand> orders = IntStream.range(0, items.size())
                .mapToObj(i -> pending(update(SHOP, "/order[id=1]/item", "\"i" + i + "\"")))
                .toList();

        Steps.commit(committer, Stream.concat(items.stream(), orders.stream()).toList());

        assertThat(orders)
                .allSatisfy(order -> assertThat(Steps.result(order).index()).isPositive());
        assertThat(memory.lastIndex()).isEqualTo(1L + items.size() + orders.size());
    }

    @Test
    void nextBatchGrowsAsLongAsTheOneBeforeIsWritten() {
        PendingCommand last = pending(update(SHOP, "/item[name=ink]/price", "2"), isNextBuilt::countDown);

        committer.offer(followedBy(CREATE_PEN, List.of(followedBy(ORDER_PEN, List.of(last)))));
        Steps.until(committer, last.result()::isDone);

        assertThat(Steps.result(last).index()).isPositive();
        assertThat(batchSizes).containsExactly(1, 1, 2);
    }

    @Test
    void changeThatNeedsOneThatWasNotWrittenIsRefused() {
        isWritingRefused = true;

        PendingCommand order = commitWhileThePenIsWritten(ORDER_PEN);

        assertThat(((FailureException) order.result().exceptionNow()).failure()).isInstanceOf(Failure.Invalid.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void atAStopNothingToChangeIsAnsweredOnlyIfTheSameChangeIsWritten(boolean refused) {
        isWritingRefused = refused;
        Operation price = update(SHOP, "/item[name=pen]/price", "1");
        PendingCommand same = pending(price);
        var isBuilding = new AtomicBoolean();
        committer.offer(followedBy(price, List.of(pending(ORDER_PEN, () -> isBuilding.set(true)))));
        committer.offer(same);
        Steps.until(committer, isBuilding::get);

        committer.close(new Failure.Unavailable("the server", Duration.ofSeconds(1)).asException());
        isNextBuilt.countDown();

        await().until(same.result()::isDone);
        assertThat(same.result().isCompletedExceptionally()).isEqualTo(refused);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusalForWhatIsBeingWrittenIsGivenOnlyIfThatIsWritten(boolean refused) {
        isWritingRefused = refused;

        PendingCommand again = commitWhileThePenIsWritten(CREATE_PEN);

        assertThat(again.result().isCompletedExceptionally()).isEqualTo(!refused);
        assertThat(memory.lastIndex()).isEqualTo(2);
    }
}
