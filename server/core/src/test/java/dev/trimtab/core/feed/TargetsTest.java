package dev.trimtab.core.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetsTest {
    private static final ServedModel SYSTEM = TestModels.all().system();

    private final ChangeFeed feed = new ChangeFeed(3);
    private final Targets targets = new Targets(feed);

    /** Otherwise a subscription that begins between the two gets the change twice. */
    @Test
    void viewDoesNotChangeBeforeTheFeedDoes() throws InterruptedException {
        publish(1);
        TargetView first = targets.require(TargetId.SYSTEM);
        var committer = new Thread(() -> publish(2));

        feed.publish(
                0,
                sequence -> { // holds the feed's lock
                    committer.start();
                    await().until(() -> committer.getState() == Thread.State.WAITING);
                    assertThat(targets.require(TargetId.SYSTEM)).isSameAs(first);
                    return new Change(
                            sequence,
                            TargetId.SYSTEM,
                            Change.Tree.OPERATIONAL,
                            0,
                            Instant.EPOCH,
                            List.of(),
                            first,
                            first);
                });
        committer.join();

        assertThat(targets.require(TargetId.SYSTEM).snapshot().revision()).isEqualTo(new Revision(2));
        assertThat(feed.last()).isEqualTo(2);
    }

    private void publish(long revision) {
        var tree = SYSTEM.model().newTree().takeSnapshot();
        var snapshot =
                new TargetSnapshot(TargetId.SYSTEM, SYSTEM, new Revision(revision), revision, Instant.EPOCH, tree);
        targets.publish(snapshot, List.of(), 0);
    }
}
