package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** One transaction changes more targets than the feed holds changes. */
class MissedChangesTest {
    private static final int CHANGES_HELD = 8;
    /** Some changes may be taken from the feed before it is full; those that are left are still too many. */
    private static final int SHOPS = 2 * CHANGES_HELD + 2;

    private static final Models MODELS = TestModels.all();

    private final TestServer server = new TestServer(MODELS, new ChangeFeed(CHANGES_HELD));
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private final Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend =
                new FakeBackend(MODELS.require(new ModelId("shop", "1.0.0")).model(), settings, onSession);
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @Test
    void backendsGetWhatHasChangedOnTheConnectionThatTheyHave() {
        southbound.start(new Supervisor(), server.service());
        server.commit(
                shops(i -> TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=shop-" + i + "]", """
                {"model":"shop","version":"1.0.0","connection":{"address":"127.0.0.1","port":1,"tls":false,"exclusive":true}}\
                """)));
        await().until(() -> backends.size() == SHOPS
                && backends.stream().noneMatch(backend -> backend.changes().isEmpty()));

        synchronized (southbound) { // it has no time for the feed
            server.commit(
                    shops(i -> TestServer.update(new TargetId("shop-" + i), "/item[name=pen]/price", "" + (i + 1))));
        }

        awaitAllInSync();
        assertThat(backends).hasSize(SHOPS).noneMatch(FakeBackend::isClosed);
        assertThat(backends)
                .allSatisfy(backend -> assertThat(backend.changes().getLast().replacements())
                        .extracting(BackendChange.Replacement::path)
                        .doesNotContain(Path.ROOT));
    }

    private static Operation[] shops(IntFunction<Operation> operation) {
        return IntStream.range(0, SHOPS).mapToObj(operation).toArray(Operation[]::new);
    }

    private void awaitAllInSync() {
        await().untilAsserted(() -> assertThat(backends)
                .extracting(FakeBackend::root)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, SHOPS)
                        .mapToObj(i -> server.targets()
                                .require(new TargetId("shop-" + i))
                                .snapshot()
                                .read(YangInstanceIdentifier.of()))
                        .toList()));
    }
}
