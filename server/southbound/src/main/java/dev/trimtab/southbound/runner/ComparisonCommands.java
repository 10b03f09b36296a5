package dev.trimtab.southbound.runner;

import com.google.common.collect.Maps;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.AnswerMemory;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.DeviceDriver;
import dev.trimtab.southbound.driver.Driver;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.Suspensions;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.Coverage;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.BackendContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the commands of one connection's comparisons, on a thread of its own. */
public final class ComparisonCommands implements Controller {
    private static final Logger log = LoggerFactory.getLogger(ComparisonCommands.class);

    private final Runner runner;
    private final Runner.Lane<Command.OfComparison> lane;
    private final BackendContext context;
    private final Backend backend;
    private final Drivers drivers;
    private final Services services;
    private final LastComparison lastComparison = new LastComparison();

    /** Whether the last comparison ended with an exception. */
    private volatile boolean failed;

    /**
     * The services that comparisons use. The turn limits how many backends synchronise at a time. It is shared with the rounds, and also
     * covers the comparison of a held backend.
     */
    public record Services(Adoption adoption, PeriodicImport imports, Corrections corrections, Pacer.Turn turn) {}

    public ComparisonCommands(
            Runner runner, Runner.Lane<Command.OfComparison> lane, Drivers drivers, Services services) {
        this.runner = runner;
        this.lane = lane;
        this.context = drivers.parts().context();
        this.backend = drivers.parts().backend();
        this.drivers = drivers;
        this.services = services;
    }

    @Override
    public String name() {
        return "drift-check";
    }

    @Override
    public String subject() {
        return context.id().target().value();
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public Optional<String> health() {
        return failed ? Optional.of(Watch.FAILED) : Optional.empty();
    }

    @Override
    public void run(Context supervision) throws InterruptedException {
        for (var next = lane.take(); next.isPresent(); next = lane.take()) {
            try {
                runner.store();
                Command.OfComparison command = next.get();
                Event.OfComparison result = AnswerMemory.during(() -> carryOut(command));
                if (result instanceof Event.ComparisonEnded) {
                    failed = false;
                    supervision.succeeded();
                }
                lane.answer(result);
            } catch (RuntimeException | Error e) {
                failed = true;
                lane.answer(new Event.ComparisonFailed());
                throw e;
            }
            if (runner.state().isResting() && backend.session() != 0) {
                services.turn().end();
            }
        }
    }

    private Event.OfComparison carryOut(Command.OfComparison command) throws InterruptedException {
        drivers.archiver().noteAuthors(runner.state().watch().events().earlier());
        return switch (command) {
            case Command.BeginComparison() -> {
                services.corrections().collect(context, backend);
                drivers.archiver().drop();
                // A value that a test has left must be neither adopted nor archived.
                yield new Event.ComparisonBegun(
                        intended(), drivers.savedDescription().isPending() ? 0 : backend.session());
            }
            case Command.Compare(TargetSnapshot given, TargetSnapshot intended) ->
                new Event.Compared(intended, compare(given), drivers.traits());
            case Command.CompareHeld(TargetSnapshot confirmed, TargetSnapshot intended) ->
                new Event.HeldCompared(intended, compareHeld(confirmed, intended), drivers.traits());
            case Command.ReadDevice(boolean commits) -> {
                Event.OfComparison result = services.imports().run(commits, runner);
                if (result instanceof Event.DeviceRead read) {
                    context.report().notImported(read.leftOut());
                }
                yield result;
            }
            case Command.Adopt adopt -> new Event.Adopted(adopt, adopt(adopt));
            case Command.EndComparison(boolean isAfterRestore, boolean differs) -> {
                archive();
                drivers.saver().compared();
                yield new Event.ComparisonEnded(
                        isAfterRestore || (differs && drivers.parts().holds().awaitsReview())
                                ? drivers.revocations(intended()).orElse(List.of())
                                : List.of());
            }
        };
    }

    /**
     * Archives the device's answer if the loop has accepted the comparison. The answer of a held backend is not archived, since it may be
     * another device's.
     */
    private void archive() {
        BackendState state = runner.state();
        if (state.watch().findings().last().drift().isPresent() && !state.hold().isOn()) {
            drivers.archiver()
                    .store(state.watch().events().recent())
                    .ifPresent(pause -> CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS)
                            .execute(() -> runner.submit(new Event.ComparisonRequested(false))));
        }
        drivers.archiver().drop();
    }

    private TargetSnapshot intended() {
        return context.targets().require(context.id().target()).snapshot();
    }

    private Event.Check compare(TargetSnapshot given) {
        Event.Check check = Event.Check.of(() -> {
            forgetRemovedEntries(given);
            Driver driver = drivers.get();
            Watch.Run run = runner.state().watch().running();
            boolean isCheck = run != null && run.appliesPolicy();
            return driver instanceof DeviceDriver device
                    ? device.check(
                            given, lastComparison, reads -> drivers.archiver().read(given, isCheck, reads))
                    : driver.check(given, false, lastComparison);
        });
        Watch.Run run = runner.state().watch().running();
        if (run != null
                && run.appliesPolicy()
                && check.observed() instanceof Observed.Compared found
                && found.differences().findAny().isPresent()) {
            log.atInfo()
                    .addKeyValue("target", context.id().target())
                    .addKeyValue("differences", found.differences().count())
                    .log("the backend differs from its configuration");
        }
        return check.covering(
                found -> lastComparison.coverage(given, found, context.policy().isExclusive()));
    }

    /**
     * Compares a held backend. A change that waited at the time of the backup may have been undone since. A change that was committed after
     * the restore is no difference, or an adoption would drop it.
     */
    private Event.Check compareHeld(TargetSnapshot confirmed, TargetSnapshot intended) {
        Hold hold = runner.state().hold();
        boolean hasUnsent =
                !hold.unsentInBackup(context.log(), confirmed, intended).isEmpty();
        boolean hasConfirmed = context.sent()
                .confirmed()
                .filter(one -> one.model().equals(intended.model()))
                .isPresent();
        TargetSnapshot given = withSuspensions(
                hasConfirmed && !hasUnsent ? confirmed : hold.inBackup(context.log(), intended), hold, intended);
        Event.Check check = Event.Check.of(() -> drivers.get().check(given, true, null));
        return hasUnsent && check.observed() instanceof Observed.Compared found
                ? new Event.Check(
                        found.with(stillThere(
                                Route.between(List.of(confirmed), given).removed(), confirmed)),
                        check.who(),
                        Coverage.NONE)
                : check;
    }

    /** Sends the suspensions that were committed since a restore, which pass only that hold. Returns a configuration with those that have arrived. */
    private TargetSnapshot withSuspensions(TargetSnapshot given, Hold hold, TargetSnapshot intended) {
        if (!hold.isNewer(intended) || hold.mayBeAnother() || hold.subject().isObserved()) {
            return given;
        }
        try {
            return new Suspensions(context, backend)
                    .sendAfterRestore(given, hold.subject().restoredAt(), intended);
        } catch (BackendUnavailableException _) {
            return given; // the comparison gives the reason, and the next one tries again
        }
    }

    /** The differences at nodes whose deletion the backend had not confirmed at the time of the backup. */
    private List<Edit> stillThere(List<Path> deletions, TargetSnapshot confirmed) {
        List<Edit> found = !deletions.isEmpty()
                        && Observed.of(() -> drivers.get().observe(confirmed, true)) instanceof Observed.Compared before
                ? before.differences().toList()
                : List.of();
        return deletions.stream()
                .flatMap(path -> Nodes.at(confirmed, path).stream())
                .flatMap(node -> {
                    Path path = node.instance().path();
                    List<Edit> inside = found.stream()
                            .filter(edit -> Nodes.overlap(edit.path(), path))
                            .toList();
                    return inside.isEmpty()
                            ? Stream.of(new Edit.Delete(
                                    path, JsonWriter.text(node.instance().schema(), node.node())))
                            : inside.stream().filter(edit -> edit.before() != null);
                })
                .toList();
    }

    private void forgetRemovedEntries(TargetSnapshot given)
            throws BackendRefusedException, BackendUnavailableException {
        var device = new DeviceReads(context.id(), backend);
        for (Path entry : Maps.filterValues(
                        context.report().leftBehind(),
                        why -> why != LeftBehind.NOT_SHOWN && why != LeftBehind.ATTRIBUTE)
                .keySet()) {
            if (!Nodes.isKnown(given.model(), entry)
                    || !device.has(PathResolver.resolve(given.model(), entry), given)) {
                context.report().leftBehind(Map.of(), List.of(entry));
            }
        }
    }

    private String adopt(Command.Adopt adopt) {
        try {
            services.adoption()
                    .commit(
                            context.id(),
                            adopt.present(),
                            adopt.operations(),
                            adopt.authors().after(Adoption.COMMENT));
            return "";
        } catch (FailureException e) {
            return e.failure() instanceof Failure.Conflict
                    ? "" // another transaction came first, and the next comparison sees that
                    : "what the backend has cannot be taken over: "
                            + e.failure().message();
        }
    }
}
