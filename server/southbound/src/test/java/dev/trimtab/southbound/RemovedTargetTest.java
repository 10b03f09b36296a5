package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.claims.Claims;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.Mastership;
import dev.trimtab.southbound.driver.Releases;
import dev.trimtab.southbound.driver.SetAside;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.LateSets;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.PastCorrections;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.records.SentLease;
import dev.trimtab.southbound.records.SentRevisions;
import dev.trimtab.southbound.runner.RoundCommands;
import dev.trimtab.southbound.runner.Runner;
import dev.trimtab.southbound.runner.StoreCommands;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.StateReports;
import dev.trimtab.southbound.state.TargetState;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemovedTargetTest {
    private static final TargetId SHOP = new TargetId("shop");

    /** The reconciler has just begun to look when the target is removed: its configuration is shown as empty a moment later. */
    @Test
    void backendIsNotToldToDeleteEverything() throws InterruptedException {
        try (var server = new TestServer(TestModels.all())) {
            server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=shop]", """
                {"model":"shop","version":"1.0.0","connection":{"address":"127.0.0.1","exclusive":true}}\
                """));
            TargetSettings settings = server.targets().settings(SHOP).orElseThrow();
            List<Object> sent = new CopyOnWriteArrayList<>();
            var backend = (Backend) Proxy.newProxyInstance(
                    Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, call, arguments) -> {
                        switch (call.getName()) {
                            case "session" -> {
                                return 1L;
                            }
                            case "identity", "problem" -> {
                                return "";
                            }
                            case "features" -> {
                                return Backend.Features.NONE;
                            }
                            case "mayRollBack", "usesTimer", "readsExactly" -> {
                                return false;
                            }
                            case "habits" -> {
                                return Backend.Habits.STANDARD;
                            }
                            case "modules", "read" -> {
                                return List.of();
                            }
                            case "inspection", "systems", "namedCommits", "rollbackTimer", "whyNoRollbackTimer" -> {
                                return Optional.empty();
                            }
                            case "set" -> sent.add(arguments[0]);
                            default -> {}
                        }
                        return null;
                    });
            var lease = new SentLease(BackendId.of(SHOP), ConfigStore.inMemory(), SentRevisions.NONE);
            lease.handOver(); // this comes first
            var report = new StateReport(
                    new TargetState(SHOP, Set.of("default"), new StateReports(server.targets(), Clock.systemUTC())),
                    "default",
                    text -> text);
            var releases = new Releases(
                    server.store(),
                    server.targets(),
                    (_, _, _) -> backend,
                    new Mastership(server.store(), "server-1"),
                    _ -> {});
            var context = new BackendContext(
                    BackendId.of(SHOP),
                    settings,
                    Objects.requireNonNull(settings.backends().get("default")),
                    lease,
                    () -> LateSets.NONE,
                    server.targets(),
                    new Results(server.store(), new Outcomes(server.store(), _ -> Set.of())),
                    report,
                    new Accounting(report),
                    new RevisionMarks(server.store(), server.targets()),
                    new ChangeLog(server.store(), server.service().earlierTargets()),
                    Clock.systemUTC(),
                    ApplyObserver.NONE,
                    _ -> Claims.NONE,
                    new BackendRecords(server.store(), BackendId.of(SHOP)),
                    new Overwritten(server.store()),
                    (_, _) -> false,
                    _ -> false);
            var holds = new Holds(server.store(), server.targets(), Stream::empty);
            Hold hold = holds.of(context.id(), context.connection().location(), false);
            var runner = new Runner(
                    BackendState.initial(
                            new BackendState.Settings(context.id(), context.policy(), Duration.ZERO), hold),
                    Clock.systemUTC(),
                    report,
                    new StoreCommands(
                            context.id(),
                            holds,
                            context.records().trusted(),
                            context.records().unreadUndo(),
                            context.results(),
                            Clock.systemUTC()));
            runner.start(lease, lease.sent());
            Runner.Lanes lanes =
                    runner.open(new Event.Connecting(hold, true, false, false)).orElseThrow();
            var drivers = new Drivers(
                    new Drivers.Parts(
                            context,
                            backend,
                            1,
                            new Neighbours(),
                            holds,
                            () -> runner.state().hold()),
                    new SetAside(context, server.store()),
                    releases,
                    new UnsavedEdits(Clock.systemUTC(), Optional::empty),
                    new DeviceArchive(server.store(), Clock.systemUTC()));
            var commands = new RoundCommands(
                    runner,
                    drivers,
                    new Corrections(_ -> {}, TestServer.ADMIN, new PastCorrections(server.store()), Clock.systemUTC()),
                    new RoundCommands.Progress(new Pacer(1, Duration.ofSeconds(1)).turn(), () -> {}));

            var rounds = CompletableFuture.runAsync(() -> commands.run(lanes.rounds()), Thread::startVirtualThread);
            await().until(() -> runner.state().isResting());
            runner.stop();
            rounds.join();

            assertThat(runner.state().delivery().session().isGreeted()).isTrue();
            assertThat(sent).isEmpty();
        }
    }
}
