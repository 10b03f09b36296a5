package dev.trimtab.southbound.drift;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.Skipped;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.records.BackendContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes what an observed device has the configuration of its target. Only the drift check runs it. Source: ADR 137. */
public final class PeriodicImport {
    private static final Principal AUTHOR = Principal.ofServer("backends", Source.OBSERVATION);

    /** The reasons to skip a value that cast no doubt on the stored one: a mask, a mere default, a repeated value. */
    private static final Set<String> EXPECTED = Set.of("masked", "misfit", "leaf-list");

    private final BackendContext context;
    private final Backlog backlog;
    private final Drivers drivers;
    private final Pacer.Turn turn;
    private final Function<Command, CommitResult> commit;

    /**
     * The state after one read.
     *
     * @param edits what would lead the device back to the configuration
     * @param leftOut the nodes of the model that the device has, and no import takes
     * @param stale the nodes of those at which the configuration keeps an earlier value
     * @param problem why the differences were not imported; empty if nobody has tried
     */
    record Result(List<Edit> edits, boolean hasLostMost, List<Path> leftOut, List<Path> stale, String problem) {
        Observed.Compared compared() {
            return Observed.Compared.of(edits, List.of(), stale, hasLostMost);
        }
    }

    public PeriodicImport(
            Drivers.Parts parts, Drivers drivers, Pacer.Turn turn, Function<Command, CommitResult> commit) {
        this.context = parts.context();
        this.backlog = parts.backlog();
        this.drivers = drivers;
        this.turn = turn;
        this.commit = commit;
    }

    /** Whether the target has a revision that was not found at the device. Waits for an import that is being committed. */
    synchronized boolean isBehind() {
        return context.hasChangesWaiting();
    }

    /** Reads the device when it is its turn. Unless {@code commits}, it only compares. */
    Result run(boolean commits) throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        turn.await(!commits);
        try {
            TargetSnapshot stored = stored();
            return compare(stored, drivers.get().discover(stored).beside(context.claimsOn(stored), stored), commits);
        } finally {
            turn.end();
        }
    }

    private Result compare(TargetSnapshot stored, DeviceConfiguration found, boolean commits)
            throws BackendRefusedException, InterruptedException {
        TargetSnapshot device = found.snapshot(stored);
        if (Nodes.below(device, Instance.root(device.model())).isEmpty()) {
            throw new BackendRefusedException(
                    "it shows nothing that the model knows; check the login's rights, the profile and the model");
        }
        List<Path> leftOut = found.foreign().stream()
                .map(Violation::path)
                .filter(node -> stored.model().root().descendant(node).isPresent())
                .toList();
        List<Path> stale = found.foreign().stream()
                .filter(one -> !EXPECTED.contains(one.rule()))
                .map(Violation::path)
                .filter(node -> stored.model().root().descendant(node).isPresent()
                        && !Nodes.at(device, node).isEmpty())
                .distinct()
                .toList();
        List<Edit> edits = TreeEdits.edits(stored.model(), device.root(), stored.root());
        if (edits.isEmpty()) {
            confirm(stored);
        } else if (ImportPlan.isMost(found.deleted(stored), stored)) {
            return new Result(
                    edits,
                    true,
                    leftOut,
                    stale,
                    "the device shows less than half of its last import, so that is kept. If this is right, run 'trimtab drift "
                            + stored.target() + " --adopt'");
        } else if (commits && !backlog.isClosed()) {
            try {
                commit(stored, found);
                return new Result(List.of(), false, leftOut, stale, "");
            } catch (FailureException e) {
                return new Result(
                        edits,
                        false,
                        leftOut,
                        stale,
                        "what the device has cannot be imported: " + e.failure().message());
            }
        }
        return new Result(edits, false, leftOut, stale, "");
    }

    private synchronized void commit(TargetSnapshot stored, DeviceConfiguration found) throws InterruptedException {
        TargetId target = stored.target();

        CommitResult result = commit.apply(new Command(
                        AUTHOR,
                        List.of(Operation.Replace.ofJson(target, Path.ROOT, found.json())),
                        "observed at the device",
                        "",
                        Map.of(target, stored.revision()),
                        false)
                .withLineages(Map.of(target, Lineage.importFrom(context.id().name()))));
        TargetSnapshot now = stored();
        if (now.revision().equals(result.revisions().getOrDefault(target, stored.revision()))) {
            confirm(now);
        }
    }

    /** Changes that still waited when the observing began were never sent, and so count as superseded. */
    private void confirm(TargetSnapshot found) throws InterruptedException {
        Revision revision = found.revision();
        if (context.sent().isOurs()
                && !context.sent().confirmed().map(TargetSnapshot::revision).equals(Optional.of(revision))) {
            context.sent().confirmed(found);
            var recorder = new ResultRecorder(context, backlog);
            recorder.add(Stream.of(recorder.result(found.transaction(), revision, TargetResult.Status.APPLIED, "")
                    .skipping(Skipped.before(revision, List.of(revision)))));
        }
        backlog.confirmed(revision);
        if (context.report().isConnected()) {
            context.report().applied(revision, false);
        }
    }

    private TargetSnapshot stored() {
        return context.targets().require(context.id().target()).snapshot();
    }
}
