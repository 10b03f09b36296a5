package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.json;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.transaction.TestServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A device gets a change only after a successful read. An undo whose values were saved needs none. */
class ReadBeforeWriteTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String TEXT = PORT + "/text";
    private static final String PASSWORD = "/net/password";
    private static final String WAITS = "\"cause\":\"unreadable\"";

    private final ConfiguredRouter router = new ConfiguredRouter("report");
    private final FakeBackend device = router.device();

    @AfterEach
    void stop() {
        router.close();
    }

    private static Command timed(Operation operation) {
        return new Command(TestServer.ADMIN, List.of(operation)).awaiting(new Confirmation("c", Duration.ofHours(1)));
    }

    private CommitResult undoWithoutWaiting(CommitResult change) {
        return router.server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", false);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void timerUndoesAChangeThatHasMetFailedReads(int failures) {
        router.importAll();
        router.drift();
        device.refusedReads.set(failures);
        router.delivered(router.server.service().commit(timed(update(TEXT, "'new'"))));
        assertThat(device.at(TEXT)).isEqualTo("\"new\"");

        router.server.service().confirmedCommits().cancel(TestServer.ADMIN, "c", null);

        await().atMost(LONG).until(() -> device.at(TEXT).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void undoTakesBackAChangeThatHasMetFailedReads(int failures) {
        router.importAll();
        router.drift();
        device.refusedReads.set(failures);

        CommitResult undo = router.undo(router.set(TEXT, "'new'"));

        assertThat(device.at(TEXT)).isEmpty();
        assertThat(router.result(undo).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void changeWaitsUntilTheDeviceCanBeRead() {
        int sets = device.changes().size();
        device.conceal();

        CommitResult change = router.server.commit(update("/net/host", "'new'"));

        router.awaitState("pending", WAITS, "it has no Get", "read-back");
        assertThat(device.changes()).hasSize(sets);
        device.reveal();
        assertThat(router.result(change).status()).isEqualTo(Status.APPLIED);
        router.undo(change);
        assertThat(device.at("/net/host")).isEqualTo("\"r1\"");
    }

    @Test
    void nothingIsWrittenAfterALostAnswerUntilTheDeviceIsRead() {
        int sets = device.changes().size();
        device.habit = FakeBackend::conceal;
        device.loseNextAnswer();

        CommitResult change = router.server.commit(update("/net/host", "'new'"));

        router.awaitState(WAITS);
        assertThat(device.changes()).hasSize(sets + 1);
        device.habit = _ -> {};
        device.reveal();
        assertThat(router.result(change).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void undoMendsTheReading() {
        CommitResult change = router.set("/net/host", "'new'");
        device.conceal();
        device.habit = FakeBackend::reveal;

        CommitResult undo = router.undo(change);

        assertThat(device.at("/net/host")).isEqualTo("\"r1\"");
        assertThat(router.result(undo).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void unreadUndoDeletesTheEntryThatItsChangeHasCreatedAtOnce() {
        String port = "/net/port[name=new]";
        CommitResult change = router.set(port, "{'mtu':9000}");
        device.conceal();

        CommitResult undo = undoWithoutWaiting(change);

        assertThat(router.result(undo).message()).contains("sent without a read", port);
        assertThat(device.at(port)).isEmpty();
    }

    @Test
    void unreadUndoThatCanWriteNothingDoesNotAdviseAnotherUndo() {
        router.set(PORT + "/mtu", "9000");
        device.remove(PORT + "/mtu");
        CommitResult change = router.delivered(router.server.commit(delete(PORT + "/mtu")));
        device.conceal();

        undoWithoutWaiting(change);

        router.awaitState("pending", WAITS, "the undo waits until the device can be read");
    }

    @Test
    void undoOfAWaitingChangeNeedsNoRead() {
        device.conceal();
        CommitResult change = router.server.commit(update("/net/host", "'new'"));
        router.awaitState(WAITS);

        CommitResult undo = router.undo(change);

        assertThat(router.result(undo).status()).isEqualTo(Status.APPLIED);
        assertThat(device.at("/net/host")).isEqualTo("\"r1\"");
    }

    @Test
    void undoDeletesWhatWasAddedInAnEntryThatHadOnlyItsKey() {
        String unit = PORT + "/unit[index=0]";
        router.importAll();
        device.configure(unit, json("{'index':0}"));
        CommitResult change = router.set(unit + "/address[ip=a]", "{'config':{'ip':'a','prefix-length':24}}");

        CommitResult undo = router.undo(change);

        assertThat(device.at(unit)).as("%s", device.told()).isEqualTo(json("{'net:index':0}"));
        assertThat(router.result(undo).status()).isEqualTo(Status.APPLIED);
        assertThat(router.result(undo).message()).isEmpty();
    }

    @Test
    void undoDeletesANewEntryThatGotOnlyItsKey() {
        router.undo(router.set(PORT + "/unit[index=0]/address[ip=a]", "{'config':{'ip':'a','prefix-length':24}}"));

        assertThat(device.at(PORT + "/unit[index=0]")).isEmpty();
    }

    @Test
    void timerThatCannotRestoreAPasswordNeedsConsent() {
        device.configure(PASSWORD, "\"$6$theirs\"");
        Command change = timed(update(PASSWORD, "'new'"));

        assertThat(router.server.service().tryOut(change).effects())
                .singleElement()
                .matches(
                        effect -> effect.kind() == Kind.NO_UNDO && effect.text().contains(PASSWORD));
        assertThatThrownBy(() -> router.server.service().commit(change)).isInstanceOf(ConsentRequiredException.class);
        router.delivered(router.server.service().commit(change.allowing(Consent.of(Kind.NO_UNDO))));
        assertThat(device.at(PASSWORD)).isEqualTo("\"new\"");
    }

    @Test
    void timerRestoresAPasswordOfOursWithoutConsent() {
        router.set(PASSWORD, "'old'");

        router.delivered(router.server.service().commit(timed(update(PASSWORD, "'new'"))));

        assertThat(device.at(PASSWORD)).isEqualTo("\"new\"");
    }

    @Test
    void deliveryRefusesATimedChangeThatItCouldNotTakeBack() {
        device.configure(PASSWORD, "\"$6$theirs\"");
        router.away();
        CommitResult change = router.server.service().commit(timed(update(PASSWORD, "'new'")));

        router.back();

        assertThat(router.result(change).status()).isEqualTo(Status.REFUSED);
        assertThat(router.result(change).message()).contains(PASSWORD, "--allow-effects no-undo");
        assertThat(device.at(PASSWORD)).isEqualTo("\"$6$theirs\"");
    }

    @Test
    void verifiedChangeWithoutATimerIsRefusedIfNoUndoCouldTakeItBack() {
        device.configure(PASSWORD, "\"$6$theirs\"");
        Command plain = new Command(TestServer.ADMIN, List.of(update(PASSWORD, "'new'")));
        Command change = plain.withLineages(Maps.toMap(plain.targets(), _ -> Lineage.NONE.verified()));
        assertThatThrownBy(() -> router.server.service().commit(change)).isInstanceOf(ConsentRequiredException.class);
        router.away();

        CommitResult committed = router.server.service().commit(change);
        router.back();

        assertThat(router.result(committed).message()).contains(PASSWORD, "--allow-effects no-undo");
        assertThat(device.at(PASSWORD)).isEqualTo("\"$6$theirs\"");
    }

    @Test
    void unreadUndoSaysWhereItMayHaveOverwrittenAnEdit() {
        CommitResult change = router.set("/net/host", "'new'");
        device.configure("/net/host", "\"theirs\"");
        device.conceal();

        CommitResult undo = router.undo(change);

        assertThat(device.at("/net/host")).isEqualTo("\"r1\"");
        assertThat(router.result(undo).message()).contains("sent without a read", "/net/host");
    }

    @Test
    void undoOfAnUndoNeedsNoRead() {
        CommitResult undo = router.undo(router.set("/net/host", "'new'"));
        device.conceal();

        CommitResult redo = router.undo(undo);

        assertThat(device.at("/net/host")).isEqualTo("\"new\"");
        router.undo(redo);
        assertThat(device.at("/net/host")).isEqualTo("\"r1\"");
    }

    @Test
    void firstWriteOfAHiddenNodeSaysThatItsTimerCannotUndoIt() {
        router.importAll();
        device.hidden.add(TEXT);

        CommitResult change = router.server.service().commit(timed(update(TEXT, "'new'")));

        assertThat(router.result(change).message()).contains("the automatic undo cannot give back", TEXT);
    }

    @Test
    void firstWriteOfAHiddenSecretSaysThatItsTimerCannotUndoIt() {
        router.importAll();
        device.hidden.add(PASSWORD);

        CommitResult change = router.server.service().commit(timed(update(PASSWORD, "'new'")));

        assertThat(router.result(change).message()).contains("the automatic undo cannot give back", PASSWORD);
    }

    @Test
    void undoDeletesALeafThatTheDeviceWasSlowToShow() {
        router.importAll();
        device.hidden.add(TEXT);
        CommitResult change = router.set(TEXT, "'new'");
        device.hidden.clear();

        router.undo(change);

        assertThat(device.at(TEXT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "restart", "change", "undo"})
    void restOfAnUnreadUndoKeepsWhatOthersHaveSetSince(String meanwhile) {
        String gone = PORT + "/mtu";
        router.set(gone, "9000");
        device.remove(gone); // only a read can tell the undo whether it is still missing
        CommitResult earlier = router.set(TEXT, "'earlier'");
        CommitResult change = router.delivered(router.server.commit(delete(gone), update("/net/host", "'new'")));
        device.conceal();
        CommitResult undo = undoWithoutWaiting(change);
        router.awaitState("pending", WAITS, "the undo has written the earlier values");

        device.configure("/net/host", "\"theirs\"");
        switch (meanwhile) {
            case "restart" -> router.restart();
            case "change" -> router.server.commit(update(TEXT, "'later'"));
            case "undo" -> {
                undoWithoutWaiting(earlier);
                await().atMost(LONG).until(() -> device.at(TEXT).isEmpty());
            }
            default -> {}
        }
        device.reveal();

        assertThat(router.result(undo).status()).isIn(Status.APPLIED, Status.SUPERSEDED);
        assertThat(device.at(gone)).isEmpty();
        assertThat(device.at("/net/host")).isEqualTo("\"theirs\"");
    }

    @Test
    void undoAfterALostAnswerTakesOurValueOutOfALeafListThatOthersHaveExtended() {
        String servers = "/net/dns";
        router.set(servers, "['a']");
        device.habit = FakeBackend::conceal;
        device.loseNextAnswer();
        CommitResult change = router.server.commit(update(servers, "['a','ours']"));
        router.awaitState(WAITS);
        device.habit = _ -> {};
        device.configure(servers, json("['a','ours','theirs']"));
        device.reveal();

        router.undo(router.delivered(change));

        assertThat(device.at(servers)).contains("\"a\"", "theirs").doesNotContain("ours");
    }

    @Test
    void timerCostsNoFurtherRead() {
        router.importAll();
        router.drift();
        int reads = device.exchanges.get();

        router.delivered(router.server.service().commit(timed(update(PORT + "/mtu", "9000"))));

        assertThat(device.exchanges).hasValue(reads + 2);
    }

    @Test
    void ordinaryChangeAndItsUndoCostOneSetAndTwoReadsEach() {
        router.importAll();
        router.drift();
        int reads = device.exchanges.get();
        int sets = device.changes().size();

        router.undo(router.set(PORT + "/mtu", "9000"));

        assertThat(device.exchanges).hasValue(reads + 4);
        assertThat(device.changes()).hasSize(sets + 2);
    }
}
