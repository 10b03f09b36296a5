package dev.trimtab.southbound.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SentRevisionsTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final ServedModel MODEL = TestModels.all().require(new ModelId("shop", "1.0.0"));

    private SentRevisions sent = SentRevisions.of(List.of(snapshot(1)), new Revision(1));

    @Test
    void nothingNewIsSentWhileTooMuchIsNotAnswered() {
        for (int revision = 2; revision <= SentRevisions.SNAPSHOTS_MAX; revision++) {
            sent = sent.sending(snapshot(revision));
        }
        assertThat(sent.next(snapshot(500)).revision()).isEqualTo(new Revision(500));

        sent = sent.sending(snapshot(SentRevisions.SNAPSHOTS_MAX + 1));
        assertThat(sent.next(snapshot(500)).revision()).isEqualTo(new Revision(SentRevisions.SNAPSHOTS_MAX + 1));

        sent = sent.confirming(snapshot(SentRevisions.SNAPSHOTS_MAX + 1));
        assertThat(sent.next(snapshot(500)).revision()).isEqualTo(new Revision(500));
    }

    @Test
    void adapterGetsWhatIsNewHoweverMuchIsNotAnswered() {
        for (int revision = 2; revision <= 200; revision++) {
            sent = sent.sendingToAdapter(snapshot(revision));
        }

        assertThat(sent.next(snapshot(500)).revision()).isEqualTo(new Revision(500));
        assertThat(sent.revisions())
                .hasSize(SentRevisions.OF_ADAPTER_MAX)
                .map(Revision::value)
                .contains(1L, 2L, 199L, 200L);
    }

    @Test
    void leaseThatWasHandedOverStoresAndChangesNothing() {
        ConfigStore store = ConfigStore.inMemory();
        var lease = new SentLease(BackendId.of(SHOP), store, sent.sending(snapshot(2)));
        lease.store(lease.sent().revisions());

        SentLease next = lease.handOver();
        lease.update(sent);
        lease.store(sent.revisions());

        assertThat(lease.isOurs()).isFalse();
        assertThat(store.heldOfTargets()).containsEntry(SHOP, Set.of(new Revision(1), new Revision(2)));
        assertThat(next.sent().snapshots()).hasSize(2);
    }

    private static TargetSnapshot snapshot(long revision) {
        return new TargetSnapshot(
                SHOP,
                MODEL,
                new Revision(revision),
                revision,
                Instant.EPOCH,
                MODEL.model().newTree().takeSnapshot());
    }
}
