package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.testing.Scale;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** An undo gives back what the device had. */
@Tag("rare")
class UndoTest {
    private final ConfiguredRouter router = new ConfiguredRouter("report");
    private final NormalizedNode original = router.device().root().orElseThrow();

    @AfterEach
    void stop() {
        router.close();
    }

    private void assertAsItWas(Object after) {
        assertThat(UserOrder.isSame(original, router.device().root().orElseThrow()))
                .as("%s after %s", router.device().configuration(), after)
                .isTrue();
    }

    @Test
    void undoOfASecondImportNamesWhatACorrectionWillOverwrite() {
        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");
        CommitResult again = router.importAll();
        router.setting("drift", "'correct'");

        await().untilAsserted(() -> assertThat(router.preview(
                        router.server.service().rollbacks().rollBack(TestServer.ADMIN, again.index(), "", true)))
                .contains(PORT + "/mtu: where the device differs, the next drift check overwrites it"));
    }

    @Test
    void importAndItsUndoAndRedoWriteNothing() {
        router.undo(router.undo(router.undo(router.importAll())));

        assertThat(router.device().told()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "/net/port[name=mgmt]/mtu|9000",
                "/net/port[name=mgmt]/mtu|1500",
                "/net/port[name=bare]/text|'x'",
                "/net/port[name=mgmt]/fixed|'10.0.0.1'",
                "/net/dns|['c']",
                "/net|{'rule':[{'id':'3'},{'id':'new'},{'id':'1'}]}"
            })
    void changeWithoutAnImportIsUndoneAfterARestart(String path, String value) {
        CommitResult change = router.set(path, value);
        router.restart();

        assertThat(router.result(router.undo(change)).status()).isEqualTo(Status.APPLIED);
        assertAsItWas(router.device().told());
        assertThat(router.drift()).isEmpty();
    }

    @Test
    void deleteDeletes() {
        router.set("/net/host", "'new'");

        router.delivered(router.server.commit(delete("/net/host")));

        assertThat(router.device().at("/net/host")).isEmpty();
    }

    @Test
    void valueOfAColleagueIsPreviewedAndReturnsAsDrift() {
        router.importAll();
        router.drift();
        router.device().configure(PORT + "/mtu", "1400");

        assertThat(router.preview(update(PORT + "/mtu", "9000"))).contains("is 1400 on the device, not 1500");
        CommitResult change = router.overwrite(update(PORT + "/mtu", "9000"));
        assertThat(router.preview(
                        router.server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", true)))
                .contains("1400 returns");

        assertThat(router.result(router.undo(change)).message()).contains("its own value");
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("1400");
        router.awaitState("drifted");
    }

    @Test
    void previewNamesThePortThatADeleteBringsUp() {
        router.set(PORT + "/enabled", "false");

        assertThat(router.preview(delete(PORT))).contains("enabled falls back to its default, true");
    }

    @Test
    void passwordIsNamedAndLeftAlone() {
        router.device().configure("/net/password", "\"$6$old\"");

        TargetResult undo = router.result(router.undo(router.set("/net/password", "'new'")));

        assertThat(undo.status()).isEqualTo(Status.NOT_VERIFIED);
        assertThat(undo.message()).contains("left as it is", "/net/password");
        assertThat(router.device().at("/net/password")).isEqualTo("\"new\"");
    }

    @Test
    void undoDeletesNothingAtADeviceWithoutReadBackThatCouldNotBeRead() {
        router.switchReadBackOff();
        router.device().conceal();

        CommitResult change = router.set("/net/host", "'new'");

        assertThat(router.result(change).status()).isEqualTo(Status.APPLIED);
        assertThat(router.result(router.undo(change)).message()).contains("left as it is", "/net/host");
        assertThat(router.device().at("/net/host")).isEqualTo("\"new\"");
    }

    @Test
    void retryAfterALostAnswerDoesNotSaveOurOwnValue() {
        router.device().loseNextAnswer();

        router.undo(router.set("/net/host", "'new'"));

        assertAsItWas(router.device().told());
    }

    @Test
    void valuesAreSavedAtTheRetryOfAChangeThatNeverArrived() {
        router.device().acceptCredentials(false);
        CommitResult change = router.server.commit(update("/net/host", "'new'"));
        router.awaitState("unreachable");
        router.device().acceptCredentials(true);

        router.undo(router.delivered(change));

        assertAsItWas(router.device().told());
    }

    @Test
    void refusedOldValueBlocksNoLaterChange() {
        CommitResult change = router.set("/net/host", "'new'");
        router.device().refuseWhatHas("r1");
        assertThat(router.result(router.undo(change)).status()).isEqualTo(Status.REFUSED);

        router.set(PORT + "/mtu", "9000");

        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("9000");
        router.awaitState("left-behind", "/net/host");
    }

    @Test
    void revertPastAnImportRestoresTheImportedValues() {
        router.importAll();
        router.set(PORT, "{'mtu':9000,'text':'x'}");

        router.delivered(router.server
                .service()
                .commit(new Command(TestServer.ADMIN, List.of(delete("/net")))
                        .withLineages(Map.of(ROUTER, Lineage.UNDO))));

        assertAsItWas(router.device().told());
    }

    @Test
    void importOfAResetDeviceIsRefused() {
        router.importAll();
        router.device().reset();

        assertThatThrownBy(router::importAll).hasMessageContaining("lacks most of the configuration");
    }

    @Test
    void randomChangesAreUndoneAcrossOutages() {
        for (int seed = 0; seed < Scale.of(40, 1000); seed++) {
            var random = new Random(seed * 7919L);
            Deque<CommitResult> made = new ArrayDeque<>();
            List<String> log = new ArrayList<>(List.of("seed " + seed));
            CommitResult last = null;
            for (int step = 0; step < 5 || !made.isEmpty(); step++) {
                boolean isAway = router.device().session() == 0;
                if (random.nextInt(4) == 0) {
                    log.add(isAway ? "back" : "away");
                    if (isAway) {
                        router.back();
                        Optional.ofNullable(last).ifPresent(router::delivered);
                    } else {
                        router.away();
                    }
                } else if (!made.isEmpty() && (step >= 5 || random.nextInt(5) == 0)) {
                    log.add("undo");
                    last = router.undoMost(made.pop());
                } else {
                    boolean imports = !isAway && random.nextInt(4) == 0;
                    CommitResult change = imports
                            ? router.importAll()
                            : router.delivered(
                                    router.server.commitAllowing(DestructiveEffect.Kind.DELETE, any(random)));
                    if (change.index() > 0) {
                        log.add(
                                imports
                                        ? "import"
                                        : requireNonNull(change.targets().get(ROUTER))
                                                .edits()
                                                .toString());
                        made.push(change);
                        last = change;
                    }
                }
            }
            router.back();
            Optional.ofNullable(last).ifPresent(router::delivered);
            assertAsItWas(log);
        }
    }

    private static Operation any(Random random) {
        String port = "/net/port[name=" + List.of("mgmt", "bare", "new").get(random.nextInt(3)) + "]";
        int number = 1 + random.nextInt(4);
        return switch (random.nextInt(8)) {
            case 0 -> update("/net/host", "'r" + number + "'");
            case 1 -> update(port + "/mtu", Integer.toString(500 * number));
            case 2 -> update(port + "/fixed", "'" + number + "'");
            case 3 -> update("/net/dns", "['a','" + number + "']");
            case 4 -> update("/net/rule[id=" + number + "]/action", "'mark'");
            case 5 -> delete("/net/rule[id=" + number + "]");
            case 6 -> delete(port);
            default -> delete("/net");
        };
    }

    @Test
    void undoDeletesNothingThatTheDeviceHides() {
        router.device().hidden.add("/net/host");

        var result = router.result(router.undo(router.set("/net/host", "'new'")));

        assertThat(router.device().at("/net/host")).isEqualTo("\"new\"");
        assertThat(result.message()).contains("/net/host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"edits", "deletes", "reorders"})
    void changesOfAnOrderedListKeepTheDriftOfOtherEntries(String colleague) {
        router.importAll();
        if (colleague.equals("edits")) {
            router.device().configure("/net/rule[id=2]/action", "\"theirs\"");
        } else {
            router.device().remove("/net/rule[id=2]");
        }
        if (colleague.equals("reorders")) {
            router.device().configure("/net/rule[id=2]", "{\"id\": \"2\", \"action\": \"log\"}");
        }
        NormalizedNode theirs = router.device().root().orElseThrow();

        for (Operation operation : List.of(update("/net/rule[id=4]/action", "'new'"), delete("/net/rule[id=1]"))) {
            CommitResult change = router.delivered(router.server.commit(operation));
            assertThat(router.result(change).status())
                    .as("%s", router.result(change))
                    .isEqualTo(Status.APPLIED);
            assertThat(router.result(router.undo(change)).status()).isEqualTo(Status.APPLIED);

            assertThat(UserOrder.isSame(theirs, router.device().root().orElseThrow()))
                    .as(
                            "%s after %s",
                            router.device().configuration(), router.device().told())
                    .isTrue();
        }
        router.awaitState("drifted");
    }

    @Test
    void firstChangeInAContainerIsUndoneBesideLaterOnes() {
        CommitResult first = router.set("/net/host", "'new'");
        CommitResult second = router.set(PORT + "/mtu", "9000");

        router.undo(first);

        assertThat(router.device().at("/net/host")).isEqualTo("\"r1\"");
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("9000");
        router.undo(second);
        assertAsItWas(router.device().told());
    }

    @Test
    void deleteThatEmptiedAContainerIsUndoneBesideLaterChanges() {
        router.set("/net/host", "'new'");
        CommitResult emptied = router.delivered(router.server.commit(delete("/net")));
        router.set(PORT + "/mtu", "9000");

        router.undo(emptied);

        assertThat(router.device().at("/net/host")).isEqualTo("\"new\"");
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("9000");
    }

    private CommitResult undoUnattended(CommitResult change) {
        var request = new RollbackCommand(TestServer.ADMIN, change.index(), Terms.NONE);
        return router.server
                .service()
                .commit(router.server.service().rollbacks().undoing(request, true));
    }

    @ParameterizedTest
    @CsvSource({
        "/net/host, theirs",
        "/net/host,",
        "/net/password, $6$theirs",
        "/net/password,",
        "/net/port[name=new]/text, theirs"
    })
    void unattendedUndoKeepsAndNamesAnEditAtTheDevice(String path, @Nullable String edit) {
        router.set("/net", "{'host':'old','password':'old'}");
        CommitResult change = router.set(
                "/net",
                "{'host':'new','password':'new','port':[{'name':'new','text':'new'},{'name':'mgmt','mtu':9000}]}");
        if (edit == null) {
            router.device().remove(path);
        } else {
            router.device().configure(path, '"' + edit + '"');
        }
        String theirs = router.device().at(path);

        TargetResult undo = router.result(undoUnattended(change));

        assertThat(undo.message()).contains("keeps its own value", path);
        assertThat(router.device().at(path)).isEqualTo(theirs);
        assertThat(router.device().at(PORT + "/mtu")).isEqualTo("1500");
    }

    @Test
    void unattendedUndoOfAnUnverifiedDeleteKeepsWhatOthersHaveMadeThere() {
        router.set("/net/host", "'old'");
        router.setting("read-back", "false");
        router.awaitState("in-sync");
        CommitResult deletion = router.delivered(router.server.commit(delete("/net/host")));
        router.device().configure("/net/host", "\"theirs\"");

        assertThat(router.result(undoUnattended(deletion)).message()).contains("keeps its own value");
        assertThat(router.device().at("/net/host")).isEqualTo("\"theirs\"");
    }

    @Test
    void automaticUndoGoesAheadAtADeviceThatCannotBeRead() {
        CommitResult change = router.set("/net/host", "'new'");
        router.device().readsTimeOut = true;

        var request = RollbackCommand.automatic(Source.COMPENSATION, TestServer.ADMIN, change.index(), "");
        router.delivered(router.server
                .service()
                .commit(router.server.service().rollbacks().undoing(request, true)));

        assertThat(router.device().at("/net/host")).isEqualTo("\"r1\"");
    }

    @Test
    void unattendedUndoNamesWhereItCouldNotAskTheDevice() {
        CommitResult change = router.set("/net/host", "'new'");
        router.device().readsTimeOut = true;

        CommitResult undo = undoUnattended(change);

        assertThat(router.result(undo).message()).contains("sent without a read", "/net/host");
        assertThat(router.device().at("/net/host")).isEqualTo("\"r1\"");
    }

    @Test
    void markedSecretsAreDeliveredComparedAndGivenBackButNotShown() {
        router.mark("/net/host", "/net/port/name");
        assertThat(router.preview(update("/net/host", "'hush'")))
                .contains("/net/host has another secret value")
                .doesNotContain("r1", "hush");
        CommitResult change = router.set("/net", "{'host':'hush','port':[{'name':'new'}]}");
        assertThat(router.result(change).status()).isEqualTo(Status.APPLIED);
        assertThat(router.device().at("/net/host")).isEqualTo("\"hush\"");
        assertAsItWas(router.undo(change));

        router.importAll();
        router.device().configure(PORT + "/mtu", "1400");
        assertThat(router.drift()).containsExactly(PORT + "/mtu");
        assertThatThrownBy(() -> router.set(PORT + "/mtu", "9000"))
                .hasMessageContaining("/net/port[name=(secret)]/mtu")
                .hasMessageNotContaining("mgmt");
        CommitResult overwriting = router.delivered(
                router.server.commitAllowing(DestructiveEffect.Kind.OVERWRITE, update(PORT + "/mtu", "9000")));
        assertThat(router.result(router.undo(overwriting)).message())
                .contains("/net/port[name=(secret)]/mtu")
                .doesNotContain("mgmt");
    }

    @Test
    void dryRunThatDeletesAMaskedValueHasAPreview() {
        router.importAll();
        router.mark("/net/port/text", "/net/port/mtu");
        router.set(PORT + "/text", "'hush'");
        assertThat(router.maskedPreviewOfDelete(PORT)).doesNotContain("hush", "on the device, not");
    }
}
