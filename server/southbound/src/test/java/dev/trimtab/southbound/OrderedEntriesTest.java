package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A rule is never written in part, and the loss of a moved one is no success. */
class OrderedEntriesTest {
    private static final String ACTION = "/net/rule[id=1]/action";

    @AutoClose
    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @Test
    void lossOfMovedEntriesDiffersAndTheUndoWritesThemAgain() {
        router.importAll();
        String before = router.device().at("/net/rule");

        CommitResult insert = insertWhileUpdatesAreIgnored();

        assertThat(router.result(insert).status()).isEqualTo(TargetResult.Status.DIFFERS);
        assertThat(router.result(router.undo(insert)).message()).contains("/net/rule[id=1]");
        assertThat(router.device().at("/net/rule")).isEqualTo(before);
    }

    @Test
    void undoNamesALostEntryOfAColleague() {
        router.importAll();
        router.device().configure("/net/rule[id=4]", "{\"action\":\"log\"}");

        TargetResult undo = router.result(router.undo(insertWhileUpdatesAreIgnored()));

        assertThat(undo.status()).isEqualTo(TargetResult.Status.NOT_VERIFIED);
        assertThat(undo.message()).contains("/net/rule[id=4]");
    }

    @Test
    void undoOfAPersonWaitsForARead() {
        router.importAll();
        CommitResult change = router.set(ACTION, "'drop'");
        router.device().conceal();

        assertThat(router.result(router.undo(change)).message()).contains("only a part of /net/rule[id=1]");
        assertThat(router.device().at(ACTION)).isEqualTo("\"drop\"");
    }

    @Test
    void automaticUndoDoesNotWaitForARead() {
        router.importAll();
        CommitResult change = router.set(ACTION, "'drop'");
        router.device().conceal();

        var request = new RollbackCommand(TestServer.ADMIN, change.index(), "", "", false);
        router.delivered(router.server
                .service()
                .commit(router.server.service().rollbacks().undoing(request, true)));

        assertThat(router.device().at(ACTION)).isEqualTo("\"pass\"");
    }

    private CommitResult insertWhileUpdatesAreIgnored() {
        router.device().habit = device -> device.remove("/net/rule");
        CommitResult insert = router.delivered(
                router.server.commit(
                        Operation.Replace.ofJson(
                                ConfiguredRouter.ROUTER,
                                Path.parse("/net/rule"),
                                ConfiguredRouter.json(
                                        "[{'id':'0','action':'log'},{'id':'1','action':'pass'},{'id':'2','action':'log'},{'id':'3','action':'drop'}]"))));
        router.device().habit = _ -> {};
        return insert;
    }
}
