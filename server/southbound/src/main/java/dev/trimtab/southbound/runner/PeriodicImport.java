package dev.trimtab.southbound.runner;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.loop.DeviceEvents;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.observe.Coverage;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.LearnedEntries;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.state.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports the configuration of an observed device into its target, at each comparison. Source: ADR 137. */
public final class PeriodicImport {
    private static final Logger log = LoggerFactory.getLogger(PeriodicImport.class);
    private static final Principal AUTHOR = Principal.ofServer(Authors.OBSERVER, Source.OBSERVATION);

    /** The reasons for skipping a value that do not make the stored value doubtful: a mask, a mere default, or a repeated value. */
    private static final Set<String> EXPECTED = Set.of("masked", "secret-key", "misfit", "leaf-list");

    private final BackendContext context;
    private final Drivers drivers;
    private final Pacer.Turn turn;
    private final Function<Command, CommitResult> commit;

    public PeriodicImport(Drivers drivers, Pacer.Turn turn, Function<Command, CommitResult> commit) {
        this.context = drivers.parts().context();
        this.drivers = drivers;
        this.turn = turn;
        this.commit = commit;
    }

    /** Waits for a turn, and reads the device. Unless {@code commits} is set, it only compares. */
    Event.OfComparison run(boolean commits, Runner runner) throws InterruptedException {
        turn.await(!commits);
        try {
            TargetSnapshot stored = stored();
            DeviceConfiguration found = drivers.get().discover(stored).beside(context.claimsOn(stored), stored);
            drivers.archiver().offer(stored, found);
            return compare(
                    stored,
                    found,
                    commits && !runner.isStopped(),
                    runner.state().watch().events());
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return new Event.DeviceUnread(new Observed.Unknown(
                    e instanceof BackendUnavailableException failure ? Cause.of(failure) : Cause.OTHER,
                    "the device could not be read, so its last import is kept: " + e.getMessage()));
        } finally {
            turn.end();
        }
    }

    /** Removes from the configuration the learned entries that an import has stored. Like an import, that writes nothing to the device. */
    public void releaseLearned() {
        TargetSnapshot stored = stored();
        TargetId target = stored.target();
        List<Operation> releases = LearnedEntries.in(stored).stream()
                .<Operation>map(entry -> new Operation.Delete(target, entry.path()))
                .toList();
        if (releases.isEmpty()) {
            return;
        }
        try {
            var _ = commit.apply(new Command(
                            AUTHOR,
                            releases,
                            "released the entries that the device has made by itself",
                            "",
                            Map.of(target, stored.revision()),
                            false)
                    .withLineages(Map.of(target, Lineage.importFrom(context.id().name()))));
        } catch (FailureException e) {
            log.atInfo()
                    .addKeyValue("target", target)
                    .addKeyValue("reason", e.failure().message())
                    .log("learned entries stay in the configuration, where comparisons ignore them");
        }
    }

    private Event.DeviceRead compare(
            TargetSnapshot stored, DeviceConfiguration found, boolean commits, DeviceEvents events)
            throws BackendRefusedException {
        TargetSnapshot device = found.snapshot(stored);
        if (Nodes.below(device, Instance.root(device.model())).isEmpty()) {
            throw new BackendRefusedException(
                    found.notUnderstood().isEmpty()
                            ? "it shows nothing that the model knows; check the login's rights, the profile and the model"
                            : found.notUnderstood());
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
        if (edits.stream().map(Edit::path).allMatch(drivers.archiver()::isRestless)) {
            edits = List.of();
        }
        TargetSnapshot shown = edits.isEmpty() ? stored : null;
        boolean hasLostMost = !edits.isEmpty() && ImportPlan.isMost(found.deleted(stored), stored);
        String problem = "";
        if (hasLostMost) {
            problem =
                    "the device shows less than half of its last import, so the last import is kept. If the device is right, adopt its configuration. On the command line, run 'trimtab drift "
                            + stored.target() + " --adopt'";
        } else if (!edits.isEmpty() && commits) {
            try {
                Authors authors = events.authorsOf(edits);
                // What a device has at its first import is nobody's change, unless an event says so.
                boolean isFirst =
                        authors.named().isEmpty() && Nodes.tops(stored).isEmpty();
                shown = commit(stored, found, isFirst ? Authors.NONE : authors).orElse(null);
                edits = List.of();
            } catch (FailureException e) {
                problem =
                        "what the device has cannot be imported: " + e.failure().message();
            }
        }
        return new Event.DeviceRead(
                Observed.Compared.of(edits, List.of(), stale, hasLostMost),
                shown,
                leftOut,
                Coverage.of(
                        stored.model(),
                        Stream.of(Path.ROOT),
                        Stream.concat(leftOut.stream(), edits.stream().map(Edit::path))),
                problem);
    }

    /** Returns the imported configuration, unless another transaction has followed it already. */
    private Optional<TargetSnapshot> commit(TargetSnapshot stored, DeviceConfiguration found, Authors authors) {
        TargetId target = stored.target();
        CommitResult result = commit.apply(new Command(
                        AUTHOR,
                        List.of(Operation.Replace.ofJson(target, Path.ROOT, found.json())),
                        authors.after(Authors.OBSERVED),
                        "",
                        Map.of(target, stored.revision()),
                        false)
                .withLineages(Map.of(target, Lineage.importFrom(context.id().name()))));
        return Optional.of(stored())
                .filter(now -> now.revision().equals(result.revisions().getOrDefault(target, stored.revision())));
    }

    private TargetSnapshot stored() {
        return context.targets().require(context.id().target()).snapshot();
    }
}
