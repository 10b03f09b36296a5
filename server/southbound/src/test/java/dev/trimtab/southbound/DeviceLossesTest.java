package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendCorrections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A change that deletes most of a device needs consent, however it comes about. The device has 12 values. */
class DeviceLossesTest {
    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @AfterEach
    void stop() {
        router.close();
    }

    @Test
    void deletionOfMostNeedsConsentAlthoughItCanBeUndone() {
        router.importAll();

        assertThatThrownBy(() -> router.server.commit(delete("/net/rule"), delete("/net/port[name=mgmt]")))
                .isInstanceOf(ConsentRequiredException.class)
                .hasMessageContaining("deletes most of the device's configuration: 9 of 12 values (delete)");

        router.delivered(
                router.server.commitAllowing(Kind.DELETE, delete("/net/rule"), delete("/net/port[name=mgmt]")));
        assertThat(router.device().configuration()).doesNotContain("rule", "mgmt");
    }

    @Test
    void allThatTrimtabManagesMayBeLittleOfTheDevice() {
        router.set("/net/port[name=new]", "{'mtu':1,'text':'a','fixed':'b','enabled':false}");

        assertThat(router.delivered(router.server.commit(delete("/net/port[name=new]")))
                        .effects())
                .isEmpty();
        assertThat(router.device().configuration()).doesNotContain("new");
    }

    @Test
    void undoThatGivesTheDeviceItsOwnValuesBackDeletesNothing() {
        CommitResult change = router.set("/net", """
                {'host':'x','port':[{'name':'mgmt','mtu':1},{'name':'bare'}],
                 'rule':[{'id':'1','action':'a'},{'id':'2','action':'b'},{'id':'3','action':'c'}]}""");

        assertThat(router.undo(change).effects()).isEmpty();
        assertThat(router.device().configuration()).contains("r1", "1500", "pass", "log", "drop");
    }

    @Test
    void deletionsThatAreMostOnlyTogetherAreHeldBack() {
        router.importAll();
        router.away();
        router.server.commit(delete("/net/rule[id=1]"));
        router.server.commit(delete("/net/rule[id=2]"));
        router.server.commit(delete("/net/port[name=mgmt]"));
        router.back();

        router.awaitState("held back", "7 of 12 values", "--correct --allow-effects delete");
        assertThat(router.device().configuration()).contains("mgmt", "pass", "log");
        assertThatThrownBy(() -> correct(Consent.NONE)).isInstanceOf(ConsentRequiredException.class);

        correct(Consent.of(Kind.DELETE));
        router.awaitState("in-sync");
        assertThat(router.device().configuration()).doesNotContain("mgmt", "pass", "log");
    }

    @Test
    void deletionAtADeviceThatIsAwayIsExaminedAtItsDeliveryAndAcrossAMigration() {
        router.importAll();
        router.away();
        CommitResult change = router.server.commit(delete("/net/rule"), delete("/net/port[name=mgmt]"));
        assertThat(change.effects()).map(DestructiveEffect::kind).containsExactly(Kind.UNKNOWN);

        router.server.commit(TestServer.update(TargetId.SYSTEM, ConfiguredRouter.ENTRY + "/version", "\"2.0.0\""));
        router.back();

        router.awaitState("held back", "9 of 12 values");
        assertThat(router.device().configuration()).contains("mgmt", "pass");
    }

    @Test
    void consentThatWasGivenWhileTheDeviceWasAwayCoversItsOwnDeletions() {
        router.importAll();
        router.away();
        router.server.commit(delete("/net/host"));
        CommitResult change =
                router.server.commitAllowing(Kind.DELETE, delete("/net/rule"), delete("/net/port[name=mgmt]"));
        router.back();

        router.result(change);
        assertThat(router.device().configuration()).doesNotContain("mgmt", "pass", "r1");
    }

    private void correct(Consent consent) {
        router.service()
                .corrections()
                .correct(
                        TestServer.ADMIN,
                        ROUTER,
                        new BackendCorrections.Request(
                                "", false, BackendCorrections.Access.UNDECIDED, false, false, "", consent));
    }
}
