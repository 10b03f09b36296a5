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

    private final ConfigStore store = ConfigStore.inMemory();
    private final SentRevisions held = new SentRevisions(BackendId.of(SHOP), store, List.of(snapshot(1)));

    @Test
    void whatIsSentIsNotedBeforeAndARefusalTakesTheNoteBack() {
        assertThat(held.sending(snapshot(2))).isTrue();
        assertThat(store.heldOfTargets().get(SHOP)).containsExactlyInAnyOrder(new Revision(1), new Revision(2));

        held.refused();

        assertThat(store.heldOfTargets().get(SHOP)).containsExactly(new Revision(1));
        assertThat(held.snapshots()).extracting(TargetSnapshot::revision).containsExactly(new Revision(1));
    }

    @Test
    void refusalOfASecondTryDoesNotProveThatTheFirstOneDidNotArrive() {
        held.sending(snapshot(2));
        held.sending(snapshot(2));

        held.refused();

        assertThat(store.heldOfTargets().get(SHOP)).containsExactlyInAnyOrder(new Revision(1), new Revision(2));
    }

    @Test
    void nothingNewIsSentWhileTooMuchIsNotAnswered() {
        for (int revision = 2; revision <= SentRevisions.SNAPSHOTS_MAX; revision++) {
            held.sending(snapshot(revision));
        }
        assertThat(held.next(snapshot(500)).revision()).isEqualTo(new Revision(500));

        held.sending(snapshot(SentRevisions.SNAPSHOTS_MAX + 1));
        assertThat(held.next(snapshot(500)).revision()).isEqualTo(new Revision(SentRevisions.SNAPSHOTS_MAX + 1));

        held.confirmed(snapshot(SentRevisions.SNAPSHOTS_MAX + 1));
        assertThat(held.next(snapshot(500)).revision()).isEqualTo(new Revision(500));
    }

    @Test
    void adapterGetsWhatIsNewHoweverMuchIsNotAnswered() {
        for (int revision = 2; revision <= 200; revision++) {
            held.sendingToAdapter(snapshot(revision));
            held.refused();
        }

        assertThat(held.next(snapshot(500)).revision()).isEqualTo(new Revision(500));
        assertThat(store.heldOfTargets().get(SHOP))
                .hasSize(SentRevisions.OF_ADAPTER_MAX)
                .map(Revision::value)
                .contains(1L, 2L, 199L, 200L);
    }

    @Test
    void whoHandedOverSendsNothingMoreAndChangesNothing() {
        held.sending(snapshot(2));

        SentRevisions next = held.handOver();
        held.refused();

        assertThat(held.sending(snapshot(3))).isFalse();
        assertThat(store.heldOfTargets()).containsEntry(SHOP, Set.of(new Revision(1), new Revision(2)));
        assertThat(next.snapshots()).hasSize(2);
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
