package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.json;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.southbound.service.BackendCorrections.Access;
import dev.trimtab.southbound.service.BackendCorrections.Request;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes without the consent {@code overwrite} that would destroy what a colleague has set at a device. */
class HeldBackTest {
    private static final String MTU = PORT + "/mtu";

    /** Nothing in the names of this list says that its entries are rules. */
    private static final String FILTER = "/acl[name=a]/filter[id=1]";

    private static final String PERMIT = "{'source':'lab','verdict':'permit'}";

    private final ConfiguredRouter router = new ConfiguredRouter("report");
    private final FakeBackend device = router.device();

    @AfterEach
    void close() {
        router.close();
    }

    private CommitResult commit(Operation operation) {
        return router.delivered(router.server.commit(operation));
    }

    private static Request correction(Consent consent) {
        return new Request("", false, Access.UNDECIDED, false, false, "", consent);
    }

    private void correctWithConsent() {
        var corrections = router.service().corrections();
        assertThat(corrections
                        .plan(TestServer.ADMIN, ROUTER, correction(Consent.NONE))
                        .effects())
                .anyMatch(effect -> effect.kind() == Kind.OVERWRITE);
        assertThatThrownBy(() -> corrections.correct(TestServer.ADMIN, ROUTER, correction(Consent.NONE)))
                .isInstanceOf(ConsentRequiredException.class);
        var _ = corrections.correct(TestServer.ADMIN, ROUTER, correction(Consent.of(Kind.OVERWRITE)));
    }

    private void assertHeldBack(CommitResult change, String place) {
        assertThat(router.result(change).status()).isEqualTo(Status.REFUSED);
        assertThat(router.result(change).message())
                .contains(place, "undo the change", "trimtab drift router --correct --allow-effects overwrite");
    }

    @ParameterizedTest
    @CsvSource({"report,false", "adopt,false", "report,true"})
    void changeOfAValueThatAColleagueHasJustSetIsHeldBackUntilItsUndo(String policy, boolean isExclusive) {
        router.importAll();
        router.setting("drift", "'" + policy + "'");
        router.setting("exclusive", Boolean.toString(isExclusive));
        router.settle(settings -> settings.exclusive() == isExclusive
                && settings.drift().policy().name().equalsIgnoreCase(policy));
        router.device().configure(MTU, "1400");

        CommitResult change = commit(update(MTU, "9000"));

        assertHeldBack(change, MTU);
        assertThat(router.device().at(MTU)).isEqualTo("1400");
        assertThat(router.result(router.undo(change)).status()).isEqualTo(Status.APPLIED);
        assertThat(router.device().at(MTU)).isEqualTo("1400");
    }

    @Test
    void correctionWithConsentSendsTheChange() {
        router.importAll();
        device.configure(MTU, "1400");
        assertHeldBack(commit(update(MTU, "9000")), MTU);

        correctWithConsent();

        await().until(() -> device.at(MTU).equals("9000"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deleteAndUndoOfSuchAValueAreHeldBackToo(boolean isUndo) {
        CommitResult change = router.set(MTU, "9000");
        device.configure(MTU, "1400");

        assertHeldBack(isUndo ? router.undo(change) : commit(delete(MTU)), MTU);
        assertThat(device.at(MTU)).isEqualTo("1400");
    }

    @Test
    void changeWithConsentAndFirstChangeOfAValueAreSent() {
        assertThat(router.result(commit(update(MTU, "9000"))).status()).isEqualTo(Status.APPLIED);
        device.configure(MTU, "1400");

        router.overwrite(update(MTU, "1280"));

        assertThat(device.at(MTU)).isEqualTo("1280");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoAfterARefusalKeepsTheColleaguesValueWithoutWaiting(boolean isExclusive) {
        router.importAll();
        router.setting("exclusive", Boolean.toString(isExclusive));
        router.settle(settings -> settings.exclusive() == isExclusive);
        CommitResult change = router.delivered(router.server.commit(update(MTU, "9000"), update("/net/host", "'r9'")));
        router.device().configure(MTU, "1400");

        var _ = router.server.service().rollbacks().undo(TestServer.ADMIN, router.result(change));

        await().until(() -> router.device().at("/net/host").contains("r1"));
        assertThat(router.device().at(MTU)).isEqualTo("1400");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void entryOfOursWithARemarkOfOthersGoesWholeOrNotAtAll(boolean isImported) {
        if (isImported) {
            device.configure(FILTER, json(PERMIT));
            router.importOnly(FILTER);
        } else {
            router.set(FILTER, PERMIT);
        }
        device.configure(FILTER + "/remark", json("'theirs'"));

        CommitResult deletion = commit(delete(FILTER));
        assertHeldBack(deletion, FILTER);
        assertThat(device.at(FILTER)).contains("lab", "permit", "theirs");
        router.undo(deletion);

        assertThat(router.preview(delete(FILTER))).contains("theirs", "it is deleted");
        CommitResult allowed = router.overwrite(delete(FILTER));
        assertThat(device.at(FILTER)).isEmpty();

        router.undo(allowed);
        assertThat(device.at(FILTER)).contains("lab", "permit", "theirs");
    }

    @Test
    void deleteThatIsHeldBackGoesOnWithACorrectionThatAllowsIt() {
        router.set(FILTER, PERMIT);
        device.configure(FILTER + "/remark", json("'theirs'"));
        assertHeldBack(commit(delete(FILTER)), FILTER);

        correctWithConsent();

        await().until(() -> device.at(FILTER).isEmpty());
    }

    @Test
    void knownRemarkRefusesTheDeleteBeforeItsCommit() {
        router.set(FILTER, PERMIT);
        device.configure(FILTER + "/remark", json("'theirs'"));
        assertThat(router.drift()).isEmpty();

        assertThatThrownBy(() -> router.server.service().commit(new Command(TestServer.ADMIN, List.of(delete(FILTER)))))
                .isInstanceOfSatisfying(
                        ConsentRequiredException.class,
                        refusal -> assertThat(refusal.effects())
                                .anyMatch(effect -> effect.text().contains(FILTER + "/remark")));
    }

    @Test
    void automaticUndoKeepsAllOfANewEntryInWhichAColleagueHasEditedOurValue() {
        CommitResult change =
                router.delivered(router.server.commit(update(FILTER, PERMIT), update("/net/host", "'r9'")));
        device.configure(FILTER + "/verdict", json("'log'"));

        var _ = router.server.service().rollbacks().undo(TestServer.ADMIN, router.result(change));

        await().until(() -> device.at("/net/host").contains("r1"));
        assertThat(device.at(FILTER)).contains("lab", "log");
    }

    @Test
    void automaticUndoDeletesANewEntryWholeToWhichAColleagueHasAdded() {
        CommitResult change = router.set(FILTER, PERMIT);
        device.configure(FILTER + "/remark", json("'theirs'"));

        var _ = router.server.service().rollbacks().undo(TestServer.ADMIN, router.result(change));

        await().until(() -> !device.at(FILTER).contains("lab"));
        assertThat(device.at(FILTER)).isEmpty();
        router.awaitState("overwritten", FILTER + "/remark");
    }

    @Test
    void unreadUndoDeletesTheEntryThatItsChangeHasCreatedWhole() {
        CommitResult change = router.set(FILTER, PERMIT);
        device.conceal();

        var _ = router.commitUndoOfMost(change);

        await().until(() -> !device.at(FILTER).contains("lab"));
        assertThat(device.at(FILTER)).isEmpty();
    }

    @Test
    void deleteOfAnEntryThatTheDeviceHadBeforeRemovesOurValuesAndFails() {
        router.set(PORT + "/text", "'ours'");

        CommitResult deletion = router.overwrite(delete(PORT));

        assertThat(router.result(deletion).status()).isEqualTo(Status.DIFFERS);
        assertThat(router.result(deletion).message()).contains("still on the device", PORT);
        assertThat(device.at(PORT)).contains("1500").doesNotContain("ours");
    }
}
