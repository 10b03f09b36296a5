package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.service.BackendService;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A target that is switched to observing, under the policy "correct". */
class ObserveOnlyTest {
    private final ConfiguredRouter router = new ConfiguredRouter("correct");

    @AfterEach
    void stop() {
        router.close();
    }

    private CommitResult observe() {
        CommitResult change = router.server.commit(
                TestServer.update(TargetId.SYSTEM, ConfiguredRouter.ENTRY + "/connection/observe-only", "true"));
        router.awaitState("observe-only", "in-sync");
        return change;
    }

    private TargetSnapshot stored() {
        return router.server.targets().require(ROUTER).snapshot();
    }

    private void awaitImport() {
        router.southbound.compare(ROUTER);
        await().untilAsserted(() -> assertThat(router.device().root()).contains(stored().root()));
        router.awaitState("in-sync", "\"applied-revision\":\"" + stored().revision());
    }

    @Test
    void historyHasOneTransactionForEachChangeAtTheDevice() {
        observe();
        awaitImport();
        router.device().configure(PORT + "/mtu", "1400");
        router.device().remove("/net/port[name=bare]");

        assertThat(router.drift()).containsExactlyInAnyOrder(PORT + "/mtu", "/net/port[name=bare]");
        assertThat(stored().revision().value()).isEqualTo(1);
        awaitImport();
        assertThat(router.device().changes()).isEmpty();
        router.restart();

        assertThat(router.drift()).isEmpty();
        assertThat(stored().revision().value()).isEqualTo(2);
        assertThat(router.device().changes()).isEmpty();
    }

    @Test
    void emptyOrMostlyEmptyReadIsNotAbsence() {
        observe();
        awaitImport();
        router.device().reset();
        router.southbound.compare(ROUTER);
        router.awaitState("not-verified", "shows nothing");
        var reads = new ReadService(router.server.targets(), (_, _, _) -> PolicyDecision.EVERYTHING);
        var service = new BackendService(router.southbound, reads, router.server.service());
        assertThatThrownBy(() -> service.imports().adoption(TestServer.ADMIN, ROUTER, true))
                .hasMessageContaining("shows nothing");

        router.device().configure("/net/host", "\"factory\"");
        router.southbound.compare(ROUTER);
        router.awaitState("drifted", "--adopt");
        assertThat(stored().revision().value()).isEqualTo(1);

        var adoption = service.imports().adoption(TestServer.ADMIN, ROUTER, true);
        router.server
                .service()
                .commit(new Command(TestServer.ADMIN, adoption.operations()).withLineages(adoption.lineages()));
        awaitImport();
    }

    @Test
    void changesAndUndosAreRefused() {
        CommitResult imported = router.importAll();
        observe();

        assertThatThrownBy(() -> router.set("/net/host", "'new'")).hasMessageContaining("targets manage router");
        assertThatThrownBy(() -> router.undo(imported)).hasMessageContaining("only observed");
        assertThatThrownBy(() -> new ReadOnlyBackend(ROUTER, router.device())
                        .set(new BackendChange(1, List.of(), List.of(), List.of())))
                .isInstanceOf(BackendRefusedException.class);
    }

    @Test
    void changeThatWaitedIsNeverSent() {
        router.importAll();
        router.away();
        CommitResult waiting = router.server.commit(update("/net/host", "'new'"));

        observe();
        assertThat(router.result(waiting).status()).isEqualTo(TargetResult.Status.SUPERSEDED);
        router.setting("observe-only", "false");
        router.set(PORT + "/mtu", "9000");

        assertThat(router.device().configuration()).contains("r1", "9000");
    }

    @Test
    void undoOfTheSwitchHoldsADeviceThatIsNewerThanItsImport() {
        CommitResult change = observe();
        awaitImport();
        assertThat(router.drift()).isEmpty();
        router.device().configure(PORT + "/mtu", "1400");

        router.server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", false);

        router.awaitState("\"held\"", "switch to managing");
        assertThat(router.device().changes()).isEmpty();
        router.importAll();
        router.set("/net/host", "'new'");
        assertThat(router.device().configuration()).contains("1400", "new");
    }

    @Test
    void removalAndItsUndoWriteNothing() {
        observe();
        awaitImport();

        CommitResult removal =
                router.server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse(ConfiguredRouter.ENTRY)));
        await().until(() -> router.device().isClosed());
        assertThat(router.device().changes()).isEmpty();
        router.server.service().rollbacks().rollBack(TestServer.ADMIN, removal.index(), "", false);

        await().until(() -> !router.device().isClosed());
        awaitImport();
        assertThat(router.device().changes()).isEmpty();
    }

    @Test
    void valueThatNoLongerFitsTheModelIsNotInSync() {
        observe();
        awaitImport();
        router.device().remove(PORT + "/mtu");
        router.device().reportJson(PORT + "/mtu", "70000");
        router.device().reportAlso(PORT + "/vendor", "x");
        router.southbound.compare(ROUTER);
        router.drift();

        assertThat(router.southbound
                        .drift(ROUTER)
                        .getFirst()
                        .drift()
                        .orElseThrow()
                        .unknown())
                .containsExactly(Path.parse(PORT + "/mtu"));
        router.awaitState("not-verified", "cannot read: /net/port/mtu", "\"not-imported\":\"/net/port/mtu\"");
    }

    @Test
    void deactivatedNodeLeavesTheConfigurationAndIsNamed() {
        observe();
        awaitImport();
        router.device().reportJson("/net/rule[id=3]", "{'@':{'inactive':true}}");
        router.southbound.compare(ROUTER);

        router.awaitState("in-sync", "\"not-imported\":\"/net/rule\"");
        assertThat(router.server.json(ROUTER, "/", Content.CONFIG)).doesNotContain("drop");
    }

    @Test
    void failedSaveShowsInTheResultAndOutlastsTheSwitch() {
        router.server.commit(TestServer.update(
                TargetId.SYSTEM,
                ConfiguredRouter.ENTRY + "/connection",
                ConfiguredRouter.json("{'profile':'eos','save':'never'}")));
        router.awaitState("restart loses", "in-sync");
        router.set("/net/host", "'old'");
        router.setting("save", "'by-server'");
        router.awaitState("saving has failed");

        assertThat(router.result(router.set("/net/host", "'new'")).message()).contains("saving has failed");
        router.away();
        router.awaitState("not saved yet");
        observe();
        router.awaitState("save them at the device");
    }
}
