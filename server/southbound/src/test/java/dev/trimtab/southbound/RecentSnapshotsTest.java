package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.records.RecentSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower learns which revision a backend was sent only after it has replayed later ones. */
class RecentSnapshotsTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final BackendId BACKEND = BackendId.of(SHOP);

    private final TestServer server = new TestServer(TestModels.all());
    private final RecentSnapshots recent = new RecentSnapshots(server.store(), server.targets());
    private long newest;

    @BeforeEach
    void addTarget() {
        server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=shop]", """
                {"model":"shop","version":"1.0.0","connection":{"address":"127.0.0.1"}}"""));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void replay(int revisions) {
        TargetSnapshot any = server.targets().require(SHOP).snapshot();
        for (int i = 0; i < revisions; i++) {
            server.targets()
                    .recall(new TargetSnapshot(
                            SHOP, any.served(), new Revision(++newest), newest, any.time(), any.intended()));
        }
        recent.prune();
    }

    private void hold(long... revisions) {
        server.store()
                .hold(BACKEND, LongStream.of(revisions).mapToObj(Revision::new).collect(Collectors.toSet()));
    }

    @Test
    void heldAndRecentRevisionsAreHandedOver() {
        replay(10);
        hold(3);
        replay(1000);
        hold(3, 1000);
        List<Long> recalled = new ArrayList<>();
        server.targets().onSnapshot(snapshot -> recalled.add(snapshot.revision().value()));

        assertThat(recent.isComplete()).isTrue();
        recent.handOver();

        assertThat(recalled).containsExactlyInAnyOrder(3L, 1000L);
    }

    @Test
    void revisionThatWasDroppedBeforeItWasHeldIsNoticed() {
        replay(1000);

        hold(500);

        assertThat(recent.isComplete()).isFalse();
    }
}
