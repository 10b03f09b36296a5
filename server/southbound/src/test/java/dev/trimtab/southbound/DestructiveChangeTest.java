package dev.trimtab.southbound;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendService;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the server tells people and an adapter that cannot defer its destructive effects. */
class DestructiveChangeTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final Principal BLIND = new Principal("blind", Set.of(), "password");
    private static final Operation DELETE_PEN = new Operation.Delete(SHOP, Path.parse("/item[name=pen]"));

    private static final Consent DELETE = Consent.of(DestructiveEffect.Kind.DELETE);

    private final TestServer server = new TestServer(TestModels.all(), Plugins.NONE, DestructiveChangeTest::rights);
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private final Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private static PolicyDecision rights(Principal principal, Action action, TargetId target) {
        return principal.equals(BLIND) && action == Action.READ
                ? new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/item[name=ink]"))))
                : PolicyDecision.EVERYTHING;
    }

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend = new FakeBackend(
                server.models().require(new ModelId("shop", "1.0.0")).model(), settings, onSession);
        backend.features = new Backend.Features(true, true, true, false);
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void addTheShop() {

        southbound.start(new Supervisor(), server.service());
        server.commit(
                update(TargetId.SYSTEM, "/system/targets/target[name=shop]", """
                {"model":"shop","version":"1.0.0","connection":{"address":"127.0.0.1","port":1,"tls":false,"exclusive":true}}\
                """),
                update(SHOP, "/item[name=pen]/price", "1"));
        awaitApplied(1);
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @Test
    void destructiveChangeReachesTheAdapterOnlyAfterItsConfirmation() {
        CommitResult result = unconfirmed(DELETE_PEN);

        assertThat(result.effects())
                .extracting(DestructiveEffect::text)
                .containsExactly(
                        "deletes /item[name=pen]; this backend gets the whole change only after the confirmation");
        await().until(() -> state("last-error").contains("when its commit is confirmed"));
        assertThat(state("sync")).isEqualTo("\"pending\"");
        assertThat(backend().told()).doesNotContain("-/item[name=pen]");

        server.service().confirmedCommits().confirm(ADMIN, "trial", null);

        awaitApplied(2);
        assertThat(backend().told()).contains("-/item[name=pen]");
    }

    @Test
    void harmlessChangeDoesNotWaitForItsConfirmation() {
        assertThat(unconfirmed(update(SHOP, "/item[name=pen]/price", "2")).effects())
                .isEmpty();

        awaitApplied(2);
    }

    @Test
    void changeThatWasCancelledWhileTheAdapterWasAwayIsNeverSent() {
        backend().connect(0);
        await().until(() -> state("sync").equals("\"unreachable\""));
        assertThat(unconfirmed(DELETE_PEN).effects())
                .extracting(DestructiveEffect::kind)
                .containsExactly(DestructiveEffect.Kind.UNKNOWN);
        server.service().confirmedCommits().cancel(ADMIN, "trial", null);
        int sent = backend().changes().size();

        backend().connect(2);

        awaitApplied(3);
        assertThat(backend().told().subList(sent, backend().told().size()))
                .isNotEmpty()
                .allMatch(change -> change.startsWith("+/ ") && change.contains("pen"));
    }

    @Test
    void onlyAnUndoIsMarkedAsOne() {
        long index = server.commit(update(SHOP, "/item[name=ink]/price", "1")).index();
        awaitApplied(2);
        undo(index);
        awaitApplied(3);
        commit(DELETE_PEN, DELETE);
        awaitApplied(4);

        assertThat(backend().changes().reversed().stream().limit(3).map(BackendChange::marks))
                .map(marks -> Objects.requireNonNull(marks).isUndo())
                .containsExactly(false, true, false);
    }

    @Test
    void undoOfARefusedChangeNamesTheDeleteBehindIt() throws InterruptedException {
        backend().failNext(new BackendRefusedException("no ink"));
        CommitResult ink = server.commit(update(SHOP, "/item[name=ink]/price", "1"));
        southbound.awaitResults(ink.index(), ink.revisions(), Duration.ofMinutes(1));
        backend().failNext(new BackendRefusedException("no ink"));
        CommitResult pen = commit(DELETE_PEN, DELETE);
        southbound.awaitResults(pen.index(), pen.revisions(), Duration.ofMinutes(1));

        undo(ink.index());

        awaitApplied(4);
        assertThat(Objects.requireNonNull(backend().changes().getLast().marks()).deleted())
                .containsExactly(DELETE_PEN.path());
    }

    @Test
    void effectAtAHiddenPlaceNeedsOnlyTheConsentOfItsOwner() {
        server.commit(update(TargetId.SYSTEM, "/system/targets/target[name=shop]/allow-hidden-effects", "[\"delete\"]"));

        CommitResult result = server.service().commit(new Command(BLIND, List.of(DELETE_PEN)));

        assertThat(result.effects()).isEmpty();
        assertThat(result.notices().warnings())
                .singleElement()
                .asString()
                .contains("delete at a place that you may not read")
                .doesNotContain("pen", "till");
        awaitApplied(2);
    }

    @Test
    void consentToAHiddenPlaceIsNotBoundLater() {
        backend().connect(0);
        await().until(() -> state("sync").equals("\"unreachable\""));
        server.service().commit(new Command(BLIND, List.of(DELETE_PEN)).allowing(DELETE));
        backend().connect(2);

        await().until(() -> state("last-error").contains("held back"));
    }

    @Test
    void deletionWithoutConsentIsRefusedAndOneWithConsentIsStoredWithIt() {
        assertThatThrownBy(() -> commit(DELETE_PEN, Consent.of(DestructiveEffect.Kind.UNINSTALL)))
                .isInstanceOf(ConsentRequiredException.class)
                .hasMessageContaining("deletes /item[name=pen] (delete)")
                .hasMessageEndingWith("set allow-effects to uninstall,delete");
        assertThat(state("intended-revision")).isEqualTo("\"1\"");

        CommitResult result = commit(DELETE_PEN, DELETE);

        assertThat(Objects.requireNonNull(result.targets().get(SHOP)).lineage().consent())
                .isEqualTo(DELETE);
        awaitApplied(2);
    }

    @Test
    void refusalTellsNoHiddenPlaceButTheKindThatItsOwnerHasToAllow() {
        assertThatThrownBy(() -> server.service().commit(new Command(BLIND, List.of(DELETE_PEN)).allowing(DELETE)))
                .hasMessageContainingAll("may not read", "allow-hidden-effects' --add delete")
                .hasMessageNotContainingAny("pen", "till");
    }

    @Test
    void deletionWhileTheAdapterIsAwayIsHeldBackUntilACorrectionAcceptsIt() {
        deleteWhileAway(Consent.NONE);
        await().until(() -> state("last-error").contains("trimtab drift shop --correct --allow-effects delete"));
        assertThat(state("sync")).isEqualTo("\"refused\"");
        assertThatThrownBy(() -> correct(Consent.NONE)).isInstanceOf(ConsentRequiredException.class);
        assertThat(state("applied-revision")).isEqualTo("\"1\"");

        correct(DELETE);

        awaitApplied(2);
    }

    @Test
    void undoOfADeletionThatIsHeldBackLetsDeliveryGoOn() {
        long index = deleteWhileAway(Consent.NONE);
        await().until(() -> state("last-error").contains("held back"));
        int sent = backend().changes().size();

        undo(index);

        awaitApplied(3);
        assertThat(backend().told().subList(sent, backend().told().size()))
                .allMatch(change -> !change.startsWith("-") && (!change.startsWith("+/ ") || change.contains("pen")));
    }

    @Test
    void deletionWithConsentIsDeliveredWhenTheAdapterIsBack() {
        deleteWhileAway(DELETE);

        awaitApplied(2);
    }

    private long deleteWhileAway(Consent consent) {
        backend().connect(0);
        await().until(() -> state("sync").equals("\"unreachable\""));
        long index = commit(DELETE_PEN, consent).index();
        backend().connect(2);
        return index;
    }

    private void correct(Consent consent) {
        new BackendService(
                        southbound, new ReadService(server.targets(), DestructiveChangeTest::rights), server.service())
                .corrections()
                .correct(
                        ADMIN,
                        SHOP,
                        new BackendCorrections.Request(
                                "", false, BackendCorrections.Access.UNDECIDED, true, false, "", consent));
    }

    private CommitResult commit(Operation operation, Consent consent) {
        return server.service().commit(new Command(ADMIN, List.of(operation)).allowing(consent));
    }

    private void undo(long index) {
        server.service()
                .rollbacks()
                .rollBack(new RollbackCommand(ADMIN, index, Terms.NONE.allowing(DELETE)), () -> false);
    }

    private CommitResult unconfirmed(Operation operation) {
        return server.service()
                .commit(new Command(ADMIN, List.of(operation))
                        .allowing(DELETE)
                        .awaiting(new Confirmation("trial", Duration.ofHours(1))));
    }

    private FakeBackend backend() {
        return backends.getLast();
    }

    private void awaitApplied(int revision) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> state("applied-revision").equals("\"" + revision + "\""));
    }

    private String state(String leaf) {
        return server.json(TargetId.SYSTEM, "/system/targets/target[name=shop]/state/" + leaf, Content.STATE);
    }
}
