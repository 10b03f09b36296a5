package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under the policy "correct": a look changes nothing, and a device that may be another one is compared first. */
class LookingFirstTest {
    private final ConfiguredRouter router = new ConfiguredRouter("correct");

    @AfterEach
    void stop() {
        router.close();
    }

    @Test
    void onlyTheTimerCorrects() {
        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");

        assertThat(router.drift()).containsExactly(PORT + "/mtu");
        router.set("/net/host", "'new'");
        assertThat(router.drift()).containsExactly(PORT + "/mtu");

        router.southbound.compare(ROUTER);
        await().until(() -> router.device().at(PORT + "/mtu").equals("1500"));
        await().untilAsserted(() -> assertThat(router.audited)
                .flatMap(AuditEvent::what)
                .containsExactly("correct router " + PORT + "/mtu, which was 1400"));
    }

    @Test
    void deletedNodeThatReturnsIsReportedAndGoesOnRequest() {
        router.set("/net/port[name=new]/mtu", "9000");
        router.delivered(router.server.commit(delete("/net")));
        router.device().configure("/net/port[name=new]/mtu", "9000");
        router.restart();

        router.awaitState("drifted");
        router.set("/net/host", "'new'");
        assertThat(router.drift()).containsExactly("/net/port[name=new]");

        router.southbound.correct(TestServer.ADMIN, ROUTER, false);
        router.awaitState("in-sync");
        assertThat(router.device().at("/net/port[name=new]")).isEmpty();
    }

    @Test
    void deviceAtAMistypedAddressIsHeldUntilTheAddressIsSetBack() {
        router.importAll();

        router.setting("address", "'second'");
        router.awaitState("\"held\"", "new address");
        CommitResult change = router.server.commit(update("/net/host", "'new'"));
        router.restart();
        router.awaitState("\"held\"");
        router.setting("address", "'first'");

        assertThat(router.result(change).status()).isEqualTo(Status.APPLIED);
        assertThat(router.device("second").configuration()).isEqualTo("{\"net:net\":{\"host\":\"r2\"}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"correct", "report"})
    void emptyReplacementGetsTheConfiguration(String policy) {
        router.importAll();
        router.setting("drift", "'" + policy + "'");

        router.setting("address", "'spare'");

        await().untilAsserted(() -> assertThat(router.device("spare").root())
                .isEqualTo(router.device().root()));
    }

    @Test
    void exclusiveDeviceIsHeldAfterTheUndoOfItsImport() {
        CommitResult imported = router.importAll();
        String before = router.device().configuration();
        router.setting("exclusive", "true");

        router.undo(imported);
        router.restart();

        router.awaitState("\"held\"", "undo of its import");
        assertThat(router.device().configuration()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1400", "1500"})
    void undoOfARemovalHoldsADeviceThatHasChanged(String mtu) {
        router.importAll();
        router.setting("drift", "'report'");
        CommitResult removal =
                router.server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse(ConfiguredRouter.ENTRY)));
        await().until(() -> router.server.store().records("locations/").isEmpty());
        router.device().configure(PORT + "/mtu", mtu);

        router.server.service().rollbacks().rollBack(TestServer.ADMIN, removal.index(), "", false);
        String expected = mtu.equals("1500") ? "in-sync" : "held since the undo of its removal";
        router.awaitState(expected);
        router.restart();

        router.awaitState(expected);
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo(mtu);
        router.southbound.correct(TestServer.ADMIN, ROUTER, false);
        await().until(() -> router.device().at(PORT + "/mtu").equals("1500"));
    }

    @Test
    void undoOfARemovedConnectionKeepsDrift() {
        router.importAll();
        router.setting("drift", "'report'");
        CommitResult removal = router.server.commit(
                new Operation.Delete(TargetId.SYSTEM, Path.parse(ConfiguredRouter.ENTRY + "/connection")));
        router.awaitState("\"none\"");
        router.device().configure(PORT + "/mtu", "1400");

        router.server.service().rollbacks().rollBack(TestServer.ADMIN, removal.index(), "", false);

        router.awaitState("drifted");
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("1400");
    }

    @Test
    void removedTargetLeavesNoHold() {
        router.southbound.holdAll();

        router.server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse(ConfiguredRouter.ENTRY)));

        await().untilAsserted(() ->
                assertThat(router.server.store().records("holds/")).isEmpty());
    }

    @Test
    void changesThatWaitedAcrossARestartKeepTheirResults() {
        router.set("/net/host", "'old'");
        router.setting("address", "'second'");
        router.awaitState("\"held\"");
        CommitResult overwritten = router.server.commit(update("/net/host", "'between'"));
        CommitResult kept = router.server.commit(update(PORT + "/mtu", "9000"));
        router.server.commit(update("/net/host", "'new'"));
        router.restart();

        router.setting("address", "'first'");

        assertThat(router.result(kept).status()).isEqualTo(Status.APPLIED);
        assertThat(router.result(overwritten).status()).isEqualTo(Status.SUPERSEDED);
    }
}
