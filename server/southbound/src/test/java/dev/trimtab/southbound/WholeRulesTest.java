package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.transaction.TestServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rule that keeps its action and loses its conditions matches everything, whether or not its list is ordered by the user. */
class WholeRulesTest {
    private static final String ACL = "/acl[name=a]";
    private static final String ENTRY = ACL + "/entry[sequence-id=5]";
    private static final String DROP = "{'source':'lab','verdict':{'forwarding':'drop'}}";

    private final ConfiguredRouter router = new ConfiguredRouter("report");
    private final FakeBackend device = router.device();

    @AfterEach
    void stop() {
        router.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /entry[sequence-id=5] | {'source':'lab','verdict':{'forwarding':'drop'}}
            /term[name=t]         | {'source':'lab','action':{'drop':{}}}
            /line[name=l]         | {'source':'lab'}
            """)
    void unreadUndoDeletesANewRuleWholeInsideANewEntry(String rule, String value) {
        CommitResult change = router.set(ACL + rule, value);
        device.conceal();

        var _ = router.commitUndoOfMost(change);

        await().atMost(Duration.ofSeconds(60)).until(() -> device.at(ACL).isEmpty());
    }

    @Test
    void unreadUndoDeletesANewNumberedRuleWhole() {
        router.set(ACL + "/entry[sequence-id=9]", DROP);
        CommitResult change = router.set(ENTRY, DROP);
        device.conceal();

        router.server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", false);

        await().atMost(Duration.ofSeconds(60)).until(() -> !device.at(ENTRY).contains("lab"));
        assertThat(device.at(ENTRY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"pass,false", "drop,false", "pass,true", "drop,true"})
    void undoKeepsARuleOfOthersThatTheChangeHasOnlyEdited(String action, boolean isReadable) {
        device.configure(ENTRY, json(DROP));
        CommitResult change = router.set(ENTRY, "{'text':'ours','verdict':{'forwarding':'" + action + "'}}");
        if (!isReadable) {
            device.conceal();
        }

        router.server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", false);

        await().atMost(Duration.ofSeconds(60)).until(() -> !device.at(ENTRY).contains("ours"));
        assertThat(device.at(ENTRY)).contains("lab", "drop");
    }

    @Test
    void unreadUndoWritesAllOfANumberedRuleThatSomebodyHasDeleted() {
        router.set(ENTRY, DROP);
        CommitResult change = router.set(ENTRY + "/verdict/forwarding", "'pass'");
        device.remove(ENTRY);
        device.conceal();

        CommitResult undo = router.undoMost(change);

        assertThat(device.at(ENTRY)).contains("lab", "drop");
        assertThat(router.result(undo).message()).endsWith(ENTRY);
    }

    @Test
    void deleteOfANumberedRuleOfOthersWaitsForItsImport() {
        device.configure(ENTRY, json("{'text':'theirs','verdict':{'forwarding':'pass'}}"));
        router.set(ENTRY, DROP);

        CommitResult deletion = router.server.commit(delete(ENTRY));

        assertThat(router.result(deletion).status()).isEqualTo(Status.REFUSED);
        assertThat(device.at(ENTRY)).contains("lab", "drop", "theirs");
        router.undo(deletion);
        router.importOnly(ENTRY);
        router.delivered(router.server.commit(delete(ENTRY)));
        assertThat(device.at(ENTRY)).isEmpty();
    }
}
