package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Attempt;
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
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A command that nobody waits for any more is not committed, unless it was proposed already. */
class GivenUpCommandsTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Operation ADD_PEN = update(SHOP, "/item[name=pen]/price", "1");
    private static final Operation ADD_INK = update(SHOP, "/item[name=ink]/price", "1");
    private static final Operation ORDER_PEN = update(SHOP, "/order[id=1]/item", "\"pen\"");
    private static final Models MODELS = TestModels.all();

    private final TestServer server = new TestServer(MODELS, ConfigStore.inMemory(), TransactionSettings.DEFAULT);

    @BeforeEach
    void addTheShop() {
        server.commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** A caller who leaves after the committer has asked for them {@code times} times. */
    private static BooleanSupplier leavesAfter(int times) {
        var asked = new AtomicInteger();
        return () -> asked.getAndIncrement() >= times;
    }

    @Test
    void commandWhoseCallerHasLeftIsNotCommitted() {
        for (int times = 0; times < 2; times++) { // before it is built, and before it is proposed
            BooleanSupplier abandoned = leavesAfter(times);

            var thrown = catchThrowableOfType(
                    FailureException.class,
                    () -> server.service().commit(new Command(ADMIN, List.of(ADD_PEN)), abandoned));

            assertThat(thrown.failure()).isInstanceOf(Failure.Unavailable.class);
            assertThat(server.store().lastIndex()).isEqualTo(1);
        }
    }

    @Test
    void commandBuiltOnOneWhoseCallerHasLeftIsBuiltAgain() {
        var committer = new Committer(
                server.store(),
                Catalogs.of(
                        MODELS,
                        Plugins.NONE,
                        TransactionSettings.DEFAULT.models(),
                        (_, _, _) -> PolicyDecision.EVERYTHING),
                new Targets(new ChangeFeed(100)),
                Clock.systemUTC(),
                new IdempotencyKeys(0),
                TransactionSettings.DEFAULT.withPatience(Duration.ofMinutes(1)),
                Optional::empty);
        PendingCommand pen = pending(ADD_PEN, leavesAfter(1));
        PendingCommand order = pending(ORDER_PEN, () -> false);

        Steps.commit(committer, List.of(pen, order));

        assertThat(pen.result()).isCompletedExceptionally();
        assertThat(order.result()).isCompletedWithValue(new Attempt.Overtaken());
        assertThat(server.store().lastIndex()).isEqualTo(1);
    }

    @Test
    void commandThatBreaksItsBuilderIsAnsweredAndBlocksNobody() {
        var thrown = catchThrowableOfType(
                FailureException.class,
                () -> server.service().commit(new Command(ADMIN, List.of(ADD_PEN)), () -> {
                    throw new NoClassDefFoundError("Pen");
                }));

        assertThat(thrown.failure()).isInstanceOf(Failure.Internal.class);
        assertThat(server.commit(ADD_PEN).index()).isEqualTo(2);
    }

    private static PendingCommand pending(Operation operation, BooleanSupplier abandoned) {
        return new PendingCommand(
                new Command(ADMIN, List.of(operation)),
                IdempotencyKey.NONE,
                Map.of(),
                Answers.none(),
                abandoned,
                new CompletableFuture<>());
    }

    @Test
    void commandThatWaitsTooLongForItsTurnIsGivenUpAndSaysSo() throws InterruptedException, ExecutionException {
        server.restart(MODELS, TransactionSettings.DEFAULT.withCommitTimeout(Duration.ofMillis(50)));
        var busy = new CountDownLatch(1);
        var released = new CountDownLatch(1);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var _ = server.store().watch(() -> {
                    busy.countDown();
                    awaitUninterruptibly(released);
                })) {
            Future<CommitResult> first = threads.submit(() -> commitWithRetries(ADD_PEN));
            busy.await();

            var thrown = catchThrowableOfType(FailureException.class, () -> server.commit(ADD_INK));
            released.countDown();

            assertThat(thrown.failure()).isInstanceOf(Failure.Unavailable.class);
            assertThat(first.get().index()).isEqualTo(2);
        }
        assertThat(commitWithRetries(ORDER_PEN).index()).isEqualTo(3);
    }

    /** On a busy machine, any command may miss a short timeout. */
    private CommitResult commitWithRetries(Operation operation) {
        while (true) {
            try {
                return server.commit(operation);
            } catch (FailureException e) {
                assertThat(e.failure()).isEqualTo(PendingCommand.GIVEN_UP);
            }
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
