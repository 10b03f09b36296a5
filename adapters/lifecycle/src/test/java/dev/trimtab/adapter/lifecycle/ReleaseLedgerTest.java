package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.fixtures.kubernetes.FleetStandIn;
import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter's storage after an upgrade and after a restore, with Fleet. */
@Tag("rare")
final class ReleaseLedgerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final SimulatedClusters clusters = new SimulatedClusters(1);

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        clusters.close();
    }

    @Test
    void releaseFromBeforeTheLedgerIsUninstalledWhenSomebodyRemovesIt() throws IOException {
        FakeContext context = RunningAdapter.context(folder);
        deploy(context, "one", "two");
        Map<String, @Nullable String> withoutLedger = new HashMap<>();
        context.storage().read("lifecycle/edge/releases/").keySet().forEach(key -> withoutLedger.put(key, null));
        assertThat(withoutLedger).isNotEmpty();
        context.storage().write(withoutLedger);
        clusters.server().refuseWith(503);

        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", clusters.configuration(List.of("one", "two")));
            adapter.delete("/deployment[name=two]");
            clusters.server().refuseWith(0);

            await().atMost(PATIENCE).until(() -> releases() == 1);
        }
    }

    @Test
    void releaseThatIsNewerThanTheBackupIsLeftBehind() throws IOException {
        FakeContext context = RunningAdapter.context(folder);
        deploy(context, "one");
        Map<String, String> backup = context.storage().read("");
        deploy(context, "one", "two");
        context.restore(backup);

        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", clusters.configuration(List.of("one")));

            adapter.expect(
                    "/systems/system[name=cluster:edge-01]", "status=in-sync", "left-behind=", "edge-01-two-two");
            assertThat(releases()).isEqualTo(2);
        }
    }

    @Test
    void deposedLeaderNeitherInstallsNorUninstalls() throws IOException {
        FakeContext context = RunningAdapter.context(folder);
        deploy(context, "one");
        context.lead(false);

        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", clusters.configuration(List.of("two")));

            adapter.expect("/cluster[name=edge-01]/state", "does not lead");
            assertThat(clusters.server().store().list(FleetStandIn.HELM_OP, "", ""))
                    .singleElement()
                    .asString()
                    .contains("edge-01-one-one");
        }
    }

    private void deploy(FakeContext context, String... bundles) throws IOException {
        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", clusters.configuration(List.of(bundles)));
            await().atMost(PATIENCE).until(() -> releases() == bundles.length);
        }
    }

    private int releases() {
        return clusters.server().store().list(FleetStandIn.HELM_OP, "", "").size();
    }
}
