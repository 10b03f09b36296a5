package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.OperationsDigest;
import dev.trimtab.core.commit.Committer;
import dev.trimtab.core.commit.IdempotencyKeys;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A key stands for one change of one principal. */
class IdempotencyTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Principal CLERK = new Principal("clerk", Set.of(), "password");
    private static final Operation PEN = create("pen");
    private static final Operation INK = create("ink");
    private static final Models MODELS = TestModels.all();

    private final TestServer server = new TestServer(MODELS);

    private static Operation create(String item) {
        return new Operation.Create(SHOP, Path.parse("/item[name=" + item + "]"), json("{\"price\":1}"));
    }

    private static Value json(String text) {
        return new Value.Json(text.getBytes(StandardCharsets.UTF_8), false);
    }

    @BeforeEach
    void addTheShop() {
        server.commit(update(
                TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private CommitResult commit(Principal principal, Operation operation) {
        return server.service().commit(command(principal, operation));
    }

    private static Command command(Principal principal, Operation operation) {
        return new Command(principal, List.of(operation), "", "key-1", Map.of(), false);
    }

    @Test
    void observerHearsOfACommitOnceAndBeforeAnyReader() {
        List<String> events = new CopyOnWriteArrayList<>();
        CommitObserver observer = () -> new CommitObserver.Observation() {
            @Override
            public void committed(long transaction) {
                events.add("committed " + transaction);
            }

            @Override
            public void answered(List<Stopwatch.Stage> stages, long transaction, @Nullable Failure failure) {
                events.add("answered " + transaction);
            }
        };
        server.service()
                .extend(new CommitPorts(List.of(), List.of(), Optional.empty(), Optional.empty(), List.of(observer)));
        server.targets().onSnapshot(snapshot -> events.add("shown " + snapshot.transaction()));

        long index = commit(ADMIN, PEN).index();
        commit(ADMIN, PEN);

        assertThat(events).containsExactly("committed " + index, "shown " + index, "answered " + index, "answered 0");
    }

    @Test
    void reusedKeyWithAnotherChangeIsRefusedAlsoAfterARestart() {
        long first = commit(ADMIN, PEN).index();

        for (int restarts = 0; restarts < 2; restarts++) {
            var thrown = catchThrowableOfType(FailureException.class, () -> commit(ADMIN, INK));
            assertThat(thrown.failure()).isEqualTo(new Failure.KeyReused("key-1", first));
            assertThat(commit(ADMIN, PEN).index()).isEqualTo(first);
            server.restart();
        }
        assertThat(server.store().lastIndex()).isEqualTo(first);
    }

    @Test
    void twoPrincipalsMayUseTheSameKey() {
        long first = commit(ADMIN, PEN).index();

        assertThat(commit(CLERK, INK).index()).isEqualTo(first + 1);
    }

    @Test
    void requestThatIsRepeatedBeforeTheFirstIsCommittedGetsItsResult() {
        var committer = new Committer(
                server.store(),
                Catalogs.of(
                        MODELS,
                        Plugins.NONE,
                        TransactionSettings.DEFAULT.models(),
                        (_, _, _) -> PolicyDecision.EVERYTHING),
                new Targets(new ChangeFeed(100)),
                Clock.systemUTC(),
                new IdempotencyKeys(10),
                TransactionSettings.DEFAULT.withPatience(Duration.ofMinutes(1)),
                Optional::empty);
        PendingCommand first = pending();
        PendingCommand second = pending();

        Steps.commit(committer, List.of(first, second));

        assertThat(Steps.result(first).index()).isEqualTo(2);
        assertThat(Steps.result(second).index()).isEqualTo(2);
    }

    private static PendingCommand pending() {
        Command command = command(ADMIN, PEN);
        return new PendingCommand(
                command, IdempotencyKey.of(command), Map.of(), Answers.none(), () -> false, new CompletableFuture<>());
    }

    @Test
    void keyThatWasNotedWithoutADigestStandsForAnyChange() {
        var old = new IdempotencyKey("key-1", "");

        assertThat(old.standsForSameAs(IdempotencyKey.of(command(ADMIN, INK)))).isTrue();
    }

    @Test
    void everyDifferenceBetweenOperationsIsInTheDigest() {
        List<Value> values = List.of(
                json("1"),
                new Value.Json(new byte[] {'1'}, true),
                new Value.Text("1"),
                new Value.Text(""),
                new Value.Int(1),
                new Value.Uint(1),
                new Value.Bool(true),
                new Value.Binary(new byte[] {'1'}),
                new Value.Floating(1),
                new Value.Decimal(BigDecimal.ONE),
                new Value.Sequence(List.of(new Value.Int(1))),
                new Value.Sequence(List.of(new Value.Int(1), new Value.Int(1))));
        Path path = Path.parse("/item");
        Set<String> digests = new HashSet<>();

        for (Value value : values) {
            digests.add(OperationsDigest.of(List.of(new Operation.Update(SHOP, path, value))));
        }
        digests.add(OperationsDigest.of(List.of(new Operation.Replace(SHOP, path, json("1")))));
        digests.add(OperationsDigest.of(List.of(new Operation.Create(SHOP, path, json("1")))));
        digests.add(OperationsDigest.of(List.of(new Operation.Delete(SHOP, path))));
        digests.add(OperationsDigest.of(List.of(new Operation.Delete(SHOP, Path.ROOT))));
        digests.add(OperationsDigest.of(List.of(new Operation.Delete(new TargetId("stall"), path))));

        assertThat(digests).hasSize(values.size() + 5);
    }

    @Test
    void digestStaysTheSameFromVersionToVersion() {
        assertThat(OperationsDigest.of(List.of(PEN)))
                .isEqualTo("9097c2648b958ddea600d599b3987884241c6cd4901f405cfbc5cde8c575e547");
    }
}
