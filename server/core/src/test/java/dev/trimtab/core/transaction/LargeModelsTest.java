package dev.trimtab.core.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.testing.VendorModel;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large model delays only its own targets. The test decides when it is loaded, so nothing depends on how long that takes. */
@Tag("rare")
class LargeModelsTest {
    private static final TargetId SHOP = new TargetId("shop");
    private static final TargetId ROUTER = new TargetId("router");
    private static final String XR = "/system/models/model[name=xr][version=1.0.0]";
    private static final Models BUILT_IN = TestModels.all();

    @TempDir
    private java.nio.file.Path folder;

    private final ConfigStore store = ConfigStore.inMemory();
    private final List<Runnable> loads = new CopyOnWriteArrayList<>();
    private final List<TargetId> configured = new CopyOnWriteArrayList<>();
    private final List<Long> revisions = new CopyOnWriteArrayList<>();
    private int checkpointEvery = 1000;
    private Targets targets = new Targets(new ChangeFeed(1000));
    private TransactionService service = service();

    private TransactionService service() {
        var others = BUILT_IN.all().stream()
                .filter(model -> !model.equals(BUILT_IN.system()))
                .toList();
        return new TransactionService(
                store,
                new Models(BUILT_IN.system(), others, loads::add),
                Plugins.NONE,
                targets,
                (_, _, _) -> PolicyDecision.EVERYTHING,
                Clock.systemUTC(),
                TransactionSettings.DEFAULT);
    }

    private void start() throws IOException {
        service.start(new CheckpointFolder(folder, TestKey.RING, checkpointEvery), List::of);
    }

    private void restart() throws IOException {
        service.close();
        loads.clear();
        targets = new Targets(new ChangeFeed(1000));
        targets.onSnapshot(snapshot -> {
            if (snapshot.target().equals(ROUTER)) {
                revisions.add(snapshot.revision().value());
            }
        });
        service = service();
        start();
        targets.onSettings(configured::add);
    }

    @AfterEach
    void stop() {
        service.close();
        store.close();
    }

    private static Operation update(TargetId target, String path, String json) {
        return new Operation.Update(
                target, Path.parse(path), new Value.Json(json.replace('\'', '"').getBytes(UTF_8), false));
    }

    private static Operation target(TargetId name, String model) {
        return update(TargetId.SYSTEM, entry(name), "{'model': '" + model + "', 'version': '1.0.0'}");
    }

    private static String entry(TargetId name) {
        return "/system/targets/target[name=" + name + "]";
    }

    private static Operation remove(String path) {
        return new Operation.Delete(TargetId.SYSTEM, Path.parse(path));
    }

    private void commit(Operation... operations) {
        service.commit(new Command(TestServer.ADMIN, List.of(operations)));
    }

    private void fill() throws IOException {
        start();
        commit(update(
                TargetId.SYSTEM,
                XR,
                "{'source': [{'file-name': 'xr.yang', 'implemented': true, 'text': '" + VendorModel.yang("xr", 20)
                        + "'}]}"));
        commit(target(SHOP, "shop"), target(ROUTER, "xr"));
        commit(update(ROUTER, "/hostname", "'one'"));
        commit(update(ROUTER, "/hostname", "'two'"));
    }

    private void load() {
        loads.forEach(Runnable::run);
        await().atMost(Duration.ofMinutes(1)).until(() -> configured.contains(ROUTER));
    }

    private static void assertUnavailable(Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        FailureException.class, e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class))
                .hasMessageContaining("still being loaded");
    }

    @ParameterizedTest(name = "a checkpoint every {0} transactions")
    @ValueSource(ints = {1, 1000})
    void othersAreServedWhileItsTargetsAreUnavailableAndLoseNothing(int every) throws IOException {
        checkpointEvery = every;
        fill();
        TargetSnapshot before = targets.require(ROUTER).snapshot();
        restart();
        var reads = new ReadService(targets, (_, _, _) -> PolicyDecision.EVERYTHING);

        commit(target(new TargetId("other"), "shop"));
        commit(remove(entry(SHOP)));
        assertThat(reads.loading(TestServer.ADMIN)).containsExactly(ROUTER);
        assertThat(targets.settings(ROUTER)).as("nobody takes it for removed").isPresent();
        assertUnavailable(() -> reads.read(TestServer.ADMIN, Action.READ, ROUTER));
        assertUnavailable(() -> reads.every(TestServer.ADMIN));
        assertUnavailable(() -> commit(update(ROUTER, "/hostname", "'three'")));
        assertUnavailable(() -> commit(target(SHOP, "shop"), update(ROUTER, "/hostname", "'three'")));
        assertUnavailable(() -> commit(target(SHOP, "xr")));
        assertUnavailable(() -> commit(remove(entry(ROUTER))));
        assertUnavailable(() -> commit(remove("/system/targets")));
        assertThatThrownBy(() -> commit(remove(XR))).hasMessageContaining("in use by target router");

        restart();
        load();

        TargetSnapshot after = targets.require(ROUTER).snapshot();
        assertThat(after.root()).isEqualTo(before.root());
        assertThat(after)
                .extracting(TargetSnapshot::revision, TargetSnapshot::transaction)
                .containsExactly(before.revision(), before.transaction());
        assertThat(revisions).as("what backends may hold").isEqualTo(every == 1 ? List.of(2L) : List.of(0L, 1L, 2L));
        commit(update(ROUTER, "/hostname", "'three'"));
        assertThat(targets.require(ROUTER).snapshot().revision())
                .isEqualTo(before.revision().next());
    }

    @Test
    void targetThatWasRemovedOrGotAnotherModelWaitsForNothing() throws IOException {
        fill();
        commit(remove(entry(SHOP)));
        commit(target(SHOP, "xr"), update(SHOP, "/hostname", "'one'"));
        commit(remove(entry(SHOP)));
        commit(target(SHOP, "shop"));
        commit(
                target(ROUTER, "shop"),
                new Operation.Replace(ROUTER, Path.ROOT, new Value.Json("{}".getBytes(UTF_8), false)));
        var before = Stream.of(SHOP, ROUTER)
                .map(target -> targets.require(target).snapshot().revision())
                .toList();

        restart();

        assertThat(Stream.of(SHOP, ROUTER)
                        .map(target -> targets.require(target).snapshot().revision()))
                .isEqualTo(before);
        assertUnavailable(() -> commit(target(new TargetId("other"), "xr")));
        commit(remove(XR));
        loads.forEach(Runnable::run);
        commit(remove(entry(SHOP)));
        assertThatThrownBy(() -> commit(target(SHOP, "xr"))).hasMessageContaining("xr 1.0.0 is not loaded");
    }
}
