package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendCorrections.Access;
import dev.trimtab.southbound.service.BackendCorrections.Held;
import dev.trimtab.southbound.service.BackendCorrections.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The plan of a correction, and the corrections that are refused or skipped. */
class CorrectionRequestTest {
    private static final Request BY_NAME = new Request("", false, Access.UNDECIDED, false, false);

    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @AfterEach
    void close() {
        router.close();
    }

    private BackendCorrections.Plan plan(Request request) {
        return router.service().corrections().plan(TestServer.ADMIN, ROUTER, request);
    }

    private List<Held> correct(Request request) {
        return router.service()
                .corrections()
                .correct(TestServer.ADMIN, ROUTER, request)
                .holds();
    }

    @Test
    void planNamesTheDriftAndChangesNothing() {
        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");

        assertThat(plan(BY_NAME).drift().getFirst().edits())
                .containsExactly(new Edit.Put(Path.parse(PORT + "/mtu"), "1500", "1400"));
        assertThat(router.drift()).containsExactly(PORT + "/mtu");
        assertThatThrownBy(() -> correct(new Request("other", false, Access.UNDECIDED, false, false)))
                .hasMessageContaining("name one of the backends");

        correct(new Request("default", false, Access.UNDECIDED, false, false));
        await().until(() -> router.device().configuration().contains("1500"));
    }

    @Test
    void correctionThatDeletesMostNeedsARequestThatSaysSo() {
        CommitResult imported = router.importAll();
        router.setting("exclusive", "true");
        await().until(() ->
                plan(BY_NAME).drift().stream().anyMatch(one -> one.checked().isPresent()));
        router.undo(imported);
        router.awaitState("held");

        assertThat(plan(BY_NAME).refusal()).contains("--delete-most");
        assertThat(plan(BY_NAME).holds()).containsExactly(new Held("default", "the undo of its import", true));
        assertThatThrownBy(() -> correct(BY_NAME)).hasMessageContaining("--delete-most");
        assertThat(router.device().configuration()).contains("mgmt");

        correct(new Request("", false, Access.UNDECIDED, true, false));
        await().until(() -> !router.device().configuration().contains("mgmt"));
    }

    @Test
    void correctionOfManySkipsADeviceAtANewAddress() {
        router.importAll();
        router.setting("address", "'second'");
        router.awaitState("held");

        assertThat(BackendCorrections.skipped(ROUTER, correct(Request.OF_MANY))).contains("skipped", "its new address");
        assertThat(plan(BY_NAME).holds()).containsExactly(new Held("default", "its new address", true));
        assertThat(router.device("second").configuration()).contains("r2");

        correct(BY_NAME);
        await().until(() -> router.device("second").configuration().contains("r1"));
    }

    @Test
    void correctionOfManyEndsTheHoldAfterARestore() {
        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");
        router.southbound.holdAll();
        router.restart();
        router.awaitState("held");

        assertThat(correct(Request.OF_MANY)).containsExactly(new Held("default", "the restore", true));
        await().until(() -> router.device().configuration().contains("1500"));
    }

    @Test
    void deviceThatIsAwayHasNoPlanAndIsCorrectedLater() {
        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");
        router.away();

        assertThat(plan(BY_NAME).drift().getFirst().checked()).isEmpty();
        assertThat(correct(BY_NAME)).isEmpty();
        router.back();
        await().until(() -> router.device().configuration().contains("1500"));
    }

    @Test
    void valueInPlaceOfADefaultIsDriftWhereItWasImported() {
        router.importOnly(PORT);
        router.device().configure(PORT + "/enabled", "false");
        router.device().configure("/net/port[name=bare]/enabled", "false");

        assertThat(router.drift()).containsExactly(PORT + "/enabled");
        assertThat(router.service()
                        .drift()
                        .last(TestServer.ADMIN, ROUTER)
                        .getFirst()
                        .defaults())
                .isEqualTo(Map.of(Path.parse(PORT + "/enabled"), "true"));
        TargetSnapshot stored = router.server.targets().require(ROUTER).snapshot();
        assertThat(router.southbound
                        .data(stored, List.of(Path.parse("/net/port/enabled")), AnswerSource.From.STORE)
                        .gap())
                .contains("in place of defaults");

        correct(BY_NAME);
        await().until(() -> router.drift().isEmpty());
        assertThat(router.device().configuration()).containsOnlyOnce("enabled");
    }

    @Test
    void adoptionTakesNoDriftThatACorrectionHasJustRemoved() {
        try (var correcting = new ConfiguredRouter("correct")) {
            correcting.importAll();
            assertThat(correcting.drift()).isEmpty();
            FakeBackend device = correcting.device();
            device.configure(PORT + "/mtu", "1400");
            device.duringNextRead.set(() -> {
                correcting.service().corrections().correct(TestServer.ADMIN, ROUTER, BY_NAME);
                await().until(() -> device.at(PORT + "/mtu").equals("1500"));
            });

            await().ignoreException(FailureException.class).until(() -> {
                assertThat(correcting
                                .service()
                                .imports()
                                .adoption(TestServer.ADMIN, ROUTER, true)
                                .operations())
                        .isEmpty();
                return true;
            });
        }
    }
}
