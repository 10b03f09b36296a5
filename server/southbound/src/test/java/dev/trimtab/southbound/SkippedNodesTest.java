package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.json;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.driver.BackendPreview;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SkippedNodesTest {
    private static final String LONG = "deny-all-the-rest";
    private static final String INACTIVE = "{'@':{'inactive':true}}";

    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @AfterEach
    void stop() {
        router.close();
    }

    private void manage(boolean isExclusive) {
        router.importAll();
        if (isExclusive) {
            reconnect(() -> router.setting("exclusive", "true"));
            router.awaitState("in-sync");
        }
    }

    private void reconnect(Runnable cause) {
        FakeBackend old = router.device();
        cause.run();
        await().until(() -> !router.device().equals(old));
    }

    private void assertRefused(Operation... operations) {
        List<String> sent = router.device().told();
        CommitResult dryRun = router.server.service().tryOut(new Command(TestServer.ADMIN, List.of(operations)));
        assertThat(router.previews(requireNonNull(dryRun.targets().get(ROUTER))))
                .extracting(BackendPreview::outcome)
                .containsExactly(BackendPreview.Outcome.REFUSED);
        CommitResult change = router.server.commit(operations);
        assertThat(router.result(change).wasRefused()).isTrue();
        assertThat(router.result(change).message()).doesNotContain("exclusive");
        assertThat(router.result(router.undo(change)).wasRefused()).isFalse();
        assertThat(router.device().told()).isEqualTo(sent);
    }

    private void assertDeletedAndRestored(String path, String gone) {
        String before = router.device().configuration();
        CommitResult change = router.delivered(router.server.commit(delete(path)));
        assertThat(router.device().at(gone)).isEmpty();
        router.undo(change);
        assertThat(router.device().configuration()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"key,false", "key,true", "value,false", "value,true", "inactive,false", "inactive,true"})
    void onlyEntriesAfterASkippedNodeAreDeletedOrMoved(String skipped, boolean isExclusive) {
        String entry = "/net/rule[id=" + (skipped.equals("key") ? LONG : "4") + "]";
        router.device().configure(entry + "/action", json("'" + (skipped.equals("value") ? LONG : "drop") + "'"));
        router.device().configure("/net/rule", json("[{'id':'5','action':'log'},{'id':'6'}]"));
        manage(isExclusive);
        if (skipped.equals("inactive")) {
            router.device().reportJson(entry, INACTIVE);
            router.importAll();
        }

        assertRefused(delete("/net/rule[id=1]"));
        assertRefused(delete("/net/rule[id=3]"));
        assertRefused(delete("/net/rule[id=1]"), update("/net/rule[id=1]/action", "'pass'"));
        assertDeletedAndRestored("/net/rule[id=5]", "/net/rule[id=5]");
    }

    @Test
    void deletedPolicyLeavesNoEmptyTerms() {
        String policy = "/net/policy[name=p]";
        router.device().configure(policy, json("{'term':[{'id':'a'}]}"));
        router.device().reportJson(policy + "/term[id=a]", INACTIVE);
        router.set(policy, "{'term':[{'id':'b','action':'drop'},{'id':'c'}]}");
        assertDeletedAndRestored(policy, policy + "/term[id=b]");

        router.device().reportJson(policy + "/term[id=c]", INACTIVE);
        assertRefused(delete(policy));
    }

    @Test
    void importedPolicyWithADeactivatedTermIsNotDeletedWithoutConsent() {
        String policy = "/net/policy[name=p]";
        router.device().configure(policy, json("{'term':[{'id':'a'},{'id':'b','action':'drop'}]}"));
        router.device().reportJson(policy + "/term[id=a]", INACTIVE);
        manage(false);

        assertThat(router.result(router.server.commit(delete(policy))).message())
                .contains("held back", policy);
        assertThat(router.device().told()).isEmpty();
    }

    @Test
    void deactivationThatOnlyAReadFromAboveShowsStopsAWrite() {
        manage(false);
        router.device().habits = new Backend.Habits(_ -> true, _ -> false, Duration.ZERO, true);
        router.device().reportJson(PORT, INACTIVE);

        router.undo(router.set(PORT + "/mtu", "9000"));

        assertThat(router.device().told()).isEmpty();
    }

    @Test
    void leavesOfAnExclusiveDeviceAreReadFirst() {
        router.device().configure("/net/rule[id=1]/action", json("'" + LONG + "'"));
        manage(true);
        router.device().reportJson(PORT, INACTIVE);

        assertThat(router.preview(update(PORT + "/text", "'x'"))).contains("deactivated");
        router.undo(router.set(PORT + "/text", "'x'"));
        router.undo(router.set(PORT + "/mtu", "9000"));
        assertThat(router.device().told()).isEmpty();

        assertThat(router.preview(update("/net/rule[id=1]/action", "'log'"))).contains("cannot be saved");
        router.undo(router.set("/net/rule[id=1]/action", "'log'"));
        assertThat(router.device().at("/net/rule[id=1]/action")).contains("log");

        router.device().configure("/net/port[name=bare]/mtu", "7");
        router.undo(router.set("/net/port[name=bare]/mtu", "8"));
        assertThat(router.device().at("/net/port[name=bare]/mtu")).isEqualTo("7");

        router.device().reportJson("/net/dns", "['a','b',{}]");
        assertRefused(update("/net/dns", "['c']"));
    }

    @Test
    void exclusiveDeviceThatCannotBeReadKeepsWhatWasSkipped() {
        router.device().configure("/net/rule[id=3]/action", json("'" + LONG + "'"));
        manage(true);
        router.device().conceal();

        router.server.commit(delete("/net/rule[id=3]"));
        router.southbound.correct(TestServer.ADMIN, ROUTER, false);
        router.awaitState("waits until the device can be read");
        assertThat(router.device().configuration()).contains(LONG, "\"3\"");
        router.device().reveal();

        router.awaitState("held back");
        assertThat(router.device().configuration()).contains(LONG, "\"3\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "correct"})
    void migrationDeletesNothingThatTheNewModelSees(String policy) {
        router.device().configure("/net/rule[id=" + LONG + "]", "{}");
        manage(true);
        if (policy.equals("correct")) {
            reconnect(() -> router.setting("drift", "'correct'"));
            router.awaitState("in-sync");
        }

        migrate("2.0.0");
        assertThat(router.device().told()).isEmpty();
        router.awaitState("held since its migration");
        migrate("1.0.0");
        router.awaitState("in-sync");
        migrate("2.0.0");
        router.restart();
        router.awaitState("held since its migration");
        router.importAll();
        router.awaitState("in-sync");
        assertThat(router.device().configuration()).contains(LONG);
    }

    @Test
    void migrationDropsNoEntriesBeforeASkippedOne() {
        router.device().configure("/net/rule[id=" + LONG + "]", "{}");
        manage(false);
        String before = router.device().configuration();

        CommitResult migration = router.server.commit(TargetOperations.migrate(ROUTER, "3.0.0"));

        router.awaitState("refused", "could not return to its position");
        router.undo(migration);
        router.awaitState("in-sync");
        assertThat(router.device().configuration()).isEqualTo(before);
    }

    @Test
    void migrationLeavesReportedDriftAndDeliversWhatWaited() {
        manage(false);
        router.device().configure("/net/host", json("'theirs'"));
        router.away();
        router.server.commit(update(PORT + "/mtu", "9000"), delete("/net/port[name=bare]"));

        migrate("2.0.0");

        assertThat(router.device().told()).containsExactly("-/net/port[name=bare]", "~" + PORT + "/mtu 9000");
        router.awaitState("drifted");
    }

    private void migrate(String version) {
        reconnect(() -> router.result(router.server.commit(TargetOperations.migrate(ROUTER, version))));
    }
}
