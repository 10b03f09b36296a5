package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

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
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.TargetOperations;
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
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A commit whose answer is lost lands in the log later; what was built without it must not follow it. */
class LateCommitTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Operation ADD_SHOP =
            update(TargetId.SYSTEM, "/system/targets/target[name=shop]", "{\"model\":\"shop\",\"version\":\"1.0.0\"}");
    private static final Operation REMOVE_SHOP =
            new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=shop]"));
    private static final Operation ADD_PEN = update(SHOP, "/item[name=pen]/price", "1");
    private static final Operation REMOVE_PEN = new Operation.Delete(SHOP, Path.parse("/item[name=pen]"));
    private static final Operation ADD_INK = update(SHOP, "/item[name=ink]/price", "1");
    private static final Operation ORDER_PEN = update(SHOP, "/order[id=1]/item", "\"pen\"");

    private static final Models MODELS = TestModels.all();

    private final LateStore store = new LateStore();
    private final TestServer server = new TestServer(MODELS, store, TransactionSettings.DEFAULT);

    @BeforeEach
    void addTheShop() {
        server.commit(ADD_SHOP);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void changeIsBuiltAgainOnTopOfTheLateCommit() {
        commitLate(ADD_PEN);

        CommitResult result = server.commit(ADD_INK);

        assertThat(result.revisions()).containsExactly(Map.entry(SHOP, new Revision(2)));
        assertThat(changesOfShopAfterRestart()).isEqualTo(2);
    }

    @Test
    void changeThatTheLateCommitMadeInvalidIsRefused() {
        server.commit(ADD_PEN);
        commitLate(REMOVE_PEN);

        assertThat(failure(() -> server.commit(ORDER_PEN))).isInstanceOf(Failure.Invalid.class);

        assertThat(changesOfShopAfterRestart()).isEqualTo(2);
    }

    @Test
    void changeForTheRevisionBeforeTheLateCommitIsAConflictWithBothRevisions() {
        commitLate(ADD_PEN);
        var command = new Command(ADMIN, List.of(ADD_INK), "", "", Map.of(SHOP, Revision.NONE), false);

        assertThat(failure(() -> server.service().commit(command)))
                .isEqualTo(new Failure.Conflict(SHOP, Revision.NONE, new Revision(1)));
    }

    @Test
    void changesBuiltOnEachOtherAndNotOnTheLateCommitAreAllBuiltAgain() {
        server.commit(ADD_PEN);
        Committer committer = committer();
        commitLate(REMOVE_PEN);

        PendingCommand ink = pending(ADD_INK);
        PendingCommand order = pending(ORDER_PEN);
        Steps.commit(committer, List.of(ink, order));

        assertThat(List.of(ink, order))
                .allSatisfy(one -> assertThat(one.result()).isCompletedWithValue(new Attempt.Overtaken()));
        assertThat(changesOfShopAfterRestart()).isEqualTo(2);
    }

    @Test
    void transactionIsUndoneAlsoWhenAnotherChangeOfItsTargetComesInBetween() {
        CommitResult pen = server.commit(ADD_PEN);
        commitLate(ADD_INK);

        CommitResult undone = server.service().rollbacks().rollBack(ADMIN, pen.index(), "", false);

        assertThat(undone.revisions()).containsExactly(Map.entry(SHOP, new Revision(3)));
    }

    private Committer committer() {
        return new Committer(
                store,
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
    }

    @Test
    void changesThatAreTooLargeTogetherAreCommittedOneByOne() {
        PendingCommand pen = pending(ADD_PEN);
        PendingCommand order = pending(ORDER_PEN);
        store.takeAtMost(1);

        Steps.commit(committer(), List.of(pen, order));

        assertThat(Steps.result(pen).index()).isEqualTo(2);
        assertThat(Steps.result(order).index()).isEqualTo(3);
        assertThat(changesOfShopAfterRestart()).isEqualTo(2);
    }

    @Test
    void targetThatTheLateCommitRemovedIsNotConfigured() {
        commitLate(REMOVE_SHOP);

        assertThat(failure(() -> server.commit(ADD_PEN))).isInstanceOf(Failure.NotFound.class);

        server.restart();
        assertThat(server.targets().find(SHOP)).isEmpty();
    }

    @Test
    void targetThatTheLateCommitGaveAnotherModelIsNotConfiguredInTheOldOne() {
        Models models = TestModels.versions("m", Map.of("1.0.0", model("old"), "2.0.0", model("new")));
        var slow = new LateStore();
        try (var other = new TestServer(models, slow, TransactionSettings.DEFAULT)) {
            other.commit(update(
                    TargetId.SYSTEM, "/system/targets/target[name=t]", "{\"model\":\"m\",\"version\":\"1.0.0\"}"));
            slow.loseNextAnswer();
            failure(() -> other.commit(TargetOperations.migrate(new TargetId("t"), "2.0.0")));

            assertThat(failure(() -> other.commit(update(new TargetId("t"), "/old", "\"x\""))))
                    .isInstanceOf(Failure.UnknownNode.class);
        }
    }

    private static String model(String leaf) {
        return "module m { namespace 'urn:m'; prefix m; leaf " + leaf + " { type string; } }";
    }

    @Test
    void lateCommitIsShownWithoutAnotherCommand() {
        commitLate(ADD_PEN);

        store.land();

        await().untilAsserted(() -> assertThat(revisionOfShop()).isEqualTo(new Revision(1)));
    }

    @Test
    void repeatedRequestGetsTheResultOfTheLateCommit() {
        var command = new Command(ADMIN, List.of(ADD_PEN), "", "key-1", Map.of(), false);
        store.loseNextAnswer();
        assertThat(failure(() -> server.service().commit(command))).isEqualTo(new Failure.OutcomeUnknown("2"));

        assertThat(server.service().commit(command).index()).isEqualTo(2);
        assertThat(store.lastIndex()).isEqualTo(2);
    }

    private void commitLate(Operation operation) {
        store.loseNextAnswer();
        assertThat(failure(() -> server.commit(operation))).isInstanceOf(Failure.OutcomeUnknown.class);
    }

    private static PendingCommand pending(Operation operation) {
        return new PendingCommand(
                new Command(ADMIN, List.of(operation)),
                IdempotencyKey.NONE,
                Map.of(),
                Answers.none(),
                () -> false,
                new CompletableFuture<>());
    }

    private static Failure failure(ThrowingCallable call) {
        return catchThrowableOfType(FailureException.class, call).failure();
    }

    private long changesOfShopAfterRestart() {
        server.restart();
        return revisionOfShop().value();
    }

    private Revision revisionOfShop() {
        return server.targets().require(SHOP).snapshot().revision();
    }
}
