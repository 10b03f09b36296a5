package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.BackendPreview.Conflict;
import dev.trimtab.southbound.service.BackendService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes that meet a colleague's value at a device. */
class NoOverwriteTest {
    private static final String MTU = PORT + "/mtu";

    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @BeforeEach
    void importTheDevice() {
        router.importAll();
    }

    @AfterEach
    void close() {
        router.close();
    }

    private static Command command(String key, Operation operation) {
        return new Command(TestServer.ADMIN, List.of(operation), "", key, Map.of(), false).withNoOverwrite(true);
    }

    private CommitResult commit(Command command) {
        return router.delivered(router.server.service().commit(command));
    }

    private void assertRefused(Command command, String... parts) {
        long before = router.server.store().lastIndex();
        assertThatThrownBy(() -> commit(command))
                .isInstanceOfSatisfying(
                        FailureException.class,
                        e -> assertThat(e.failure()).isInstanceOf(Failure.FailedPrecondition.class))
                .hasMessageContainingAll(parts);
        assertThat(router.server.store().lastIndex()).isEqualTo(before);
    }

    private BackendService serviceOfReaderOf(String path) {
        var rights = new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse(path))));
        var reads = new ReadService(router.server.targets(), (_, _, _) -> rights);
        return new BackendService(router.southbound, reads, router.server.service());
    }

    private List<BackendPreview> previews(BackendService service, Operation operation) {
        CommitResult dryRun = router.server.service().tryOut(new Command(TestServer.ADMIN, List.of(operation)));
        return service.previews().of(TestServer.ADMIN, ROUTER, dryRun.targets(), false);
    }

    @Test
    void onlyAChangeThatMeetsAnotherValueIsRefused() {
        router.device().configure(MTU, "1400");

        assertRefused(command("", update(MTU, "9000")), MTU, "1400", "1500", "9000");
        assertRefused(command("", update(MTU, "9000")).asDryRun(), MTU, "1400");
        assertThat(commit(command("", update("/net/host", "'r9'"))).index()).isPositive();
        assertThat(router.device().configuration()).contains("1400", "r9");
    }

    @Test
    void deviceThatOffersTrialsIsCheckedAlike() {
        router.device().features = new Backend.Features(false, true);
        router.device().configure(PORT + "/text", "\"theirs\"");

        assertRefused(command("", update(PORT + "/text", "'mine'")), "theirs");
        assertThat(commit(command("", update(MTU, "9000"))).index()).isPositive();
    }

    @Test
    void driftOfAnAdapterStandsForItsConflicts() {
        router.device().features = new Backend.Features(true, false);
        router.device().configure(MTU, "1400");

        assertRefused(command("", update(MTU, "9000")), MTU, "the backend differs");
        assertThat(commit(command("", update("/net/host", "'r9'"))).index()).isPositive();
    }

    @Test
    void undoIsRefusedToo() {
        CommitResult change = router.set(MTU, "9000");
        router.device().configure(MTU, "1400");
        var undo = new RollbackCommand(TestServer.ADMIN, change.index(), Terms.NONE.withNoOverwrite(true));

        assertThatThrownBy(() -> router.server.service().rollbacks().rollBack(undo, () -> false))
                .hasMessageContainingAll(MTU, "1400");
    }

    @Test
    void repeatedRequestGetsItsFirstAnswerWhileTheDeviceIsAway() {
        CommitResult first = commit(command("once", update(MTU, "9000")));
        router.away();

        assertThat(commit(command("once", update(MTU, "9000"))).index()).isEqualTo(first.index());
        assertRefused(command("twice", update(MTU, "1280")), "it is not known what this overwrites");
    }

    @Test
    void heldDeviceIsNotKnown() {
        router.setting("address", "'second'");
        router.awaitState("held");

        assertRefused(command("", update(MTU, "9000")), "the backend is held");
    }

    @Test
    void refusalShowsNoSecret() {
        router.mark("/net/host");
        router.device().configure("/net/host", "\"theirs\"");

        assertThatThrownBy(() -> commit(command("", update("/net/host", "'mine'"))))
                .hasMessageContaining("/net/host")
                .hasMessageNotContainingAny("theirs", "mine", "r1");
    }

    @Test
    void previewHasTheConflictsThatItsReaderMayRead() {
        router.device().configure(MTU, "1400");
        var conflict = new Conflict(Path.parse(MTU), "1400", "1500", "9000");

        assertThat(previews(router.service(), update(MTU, "9000")))
                .flatMap(BackendPreview::conflicts)
                .containsExactly(conflict);
        assertThat(previews(serviceOfReaderOf(PORT), update(MTU, "9000")))
                .flatMap(BackendPreview::conflicts)
                .containsExactly(conflict);
        assertThat(previews(serviceOfReaderOf("/net/host"), update(MTU, "9000")).toString())
                .contains("may not read")
                .doesNotContain("mtu", "1400");
    }

    @Test
    void resultNamesWhatWasOverwrittenToAReaderOfTheWholeTarget() {
        router.device().configure(MTU, "1400");
        CommitResult change = router.overwrite(update(MTU, "9000"));

        assertThat(reason(router.service(), change)).isEqualTo(TargetResult.OVERWRITTEN + " at " + MTU);
        assertThat(reason(serviceOfReaderOf("/net/host"), change)).isEqualTo(TargetResult.OVERWRITTEN);
    }

    private static String reason(BackendService service, CommitResult change) {
        return service.results()
                .await(change, Duration.ofMinutes(1), TestServer.ADMIN, false)
                .results()
                .getFirst()
                .message();
    }

    @Test
    void onlyAReaderOfTheWholeTargetSeesWhyTheDeviceRefuses() {
        router.device().refuseWhatHas("9000");
        router.device().failNext(new BackendRefusedException("9000 is too large"));
        router.set(MTU, "9000");
        router.awaitState("refused");
        CommitResult other = router.set("/net/host", "'mine'");
        String reason = reason(router.service(), other);
        BackendService tenant = serviceOfReaderOf("/net/host");
        var ofStatus = new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/system/targets"))));
        var reads = new ReadService(
                router.server.targets(),
                (_, _, target) -> target.equals(ROUTER) ? new PolicyDecision(List.of()) : ofStatus);

        assertThat(reason).isNotEmpty();
        assertThat(reason(tenant, other)).isEqualTo("the reason is shown to those who may read all of the target");
        router.awaitState("last-error");
        assertThat(reads.observed(TestServer.ADMIN, Path.parse(ConfiguredRouter.ENTRY))
                        .orElseThrow())
                .contains("\"sync\"")
                .doesNotContain("last-error");
    }

    @Test
    void valueThatOnlyDeliveryFindsIsNamedOnTheTargetUntilTheUndo() {
        router.device().configure(PORT + "/text", "\"theirs\"");
        router.device().configure("/net/port[name=bare]/text", "\"known\"");
        commit(new Command(TestServer.ADMIN, List.of(update("/net/port[name=bare]/text", "'ours'")))
                .allowing(Consent.parse("overwrite")));

        CommitResult change = router.set(PORT + "/text", "'ours'");

        router.awaitState("overwritten", PORT + "/text was \\\"theirs");
        assertThat(state()).doesNotContain("known\\");
        router.restart();
        router.awaitState("theirs");
        router.undo(change);
        assertThat(router.device().configuration()).contains("theirs");
        await().until(() -> !state().contains("theirs"));
    }

    private String state() {
        return router.server.json(TargetId.SYSTEM, ConfiguredRouter.ENTRY + "/state", Content.STATE);
    }

    @Test
    void previewSaysWhatAChangeWaitsBehindAndWhy() {
        router.device().failNext(new BackendRefusedException("too large"));
        CommitResult refused = router.set(MTU, "9999");

        assertThat(previews(router.service(), update("/net/host", "'r9'")).toString())
                .contains("waits behind transaction " + refused.index(), "too large");
        assertThat(previews(serviceOfReaderOf("/net/host"), update("/net/host", "'r9'")))
                .isEmpty();
    }

    @Test
    void previewOfAMigrationNamesLostValuesAndTheHold() {
        router.setting("exclusive", "true");
        var lost = new Migrated(
                new ModelId("net", "1.0.0"),
                "{}",
                List.of(MigrationNote.lost(Path.parse("/net/rule"), "[]", "the new model lacks it")),
                List.of(),
                false);
        var change = new TargetChange(new ModelId("net", "3.0.0"), new Revision(9), List.of(), Optional.of(lost));

        await().untilAsserted(() -> assertThat(router.service()
                        .previews()
                        .of(TestServer.ADMIN, ROUTER, Map.of(ROUTER, change), false)
                        .toString())
                .contains("the device loses the values", "is held afterwards"));
    }
}
