package dev.trimtab.southbound.service;

import com.google.common.collect.Sets;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.tree.OptionalRestriction;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.EditObstacles;
import dev.trimtab.southbound.observe.EditObstacles.Obstacle;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.observe.ResolvedEdit;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the import and the obstacles of a change at one target. It reads the device at most once. For one use. */
final class PriorImport {
    private final @Nullable BackendController device;
    private final VisibleTarget reader;
    private final TargetSnapshot present;
    private final SmallEdits edits;
    private final Predicate<Path> isAllowed;

    private final Set<Operation> skipped = Sets.newIdentityHashSet();
    private final List<PriorImports.Remark> remarks = new ArrayList<>();

    /** @param device null where the configuration alone decides */
    PriorImport(@Nullable BackendController device, VisibleTarget reader, PolicyDecision writer, SmallEdits edits) {
        this.device = device;
        this.reader = reader;
        this.present = reader.view().snapshot();
        this.edits = edits;
        // No rule has judged what a device has, and a secret key would confirm a guess.
        this.isAllowed = place -> writer.allows(place)
                && isVisible(place)
                && !SecretKeys.areIn(present.model().root(), place);
    }

    PriorImports.Plan plan(Function<BackendController, DeviceConfiguration> read) {
        if (device == null) {
            judge(obstaclesAt(present).restrictions(), edits.isMatched());
            judge(absentLists(present), _ -> true);
            return result(List.of());
        }
        if (standing()
                .anyMatch(one -> one instanceof Operation.Delete && one.path().isRoot() && edits.imports(one))) {
            throw refusal("a delete of / imports nothing, so the device of target " + present.target()
                    + " would keep what Trimtab does not manage. Name the nodes to delete, or first run 'trimtab import "
                    + present.target() + "' and then delete / without an import");
        }
        Set<Path> partial = Set.copyOf(device.records().partial().paths());
        Set<Path> shared = Set.copyOf(device.records().memory().paths(DeviceMemory.Kind.SHARED));
        MissingNodes missing = missing(partial, shared);
        boolean mustRead = !edits.patterns().isEmpty() || !absentLists(present).isEmpty();
        if (!mustRead && !missing.mayConcernDevice()) {
            return result(List.of());
        }
        DeviceConfiguration found;
        try {
            found = read.apply(device);
        } catch (FailureException e) {
            if (!mustRead && !missing.needsDevice()) {
                return result(List.of()); // delivery judges the edits when the device answers
            }
            throw refusal((edits.patterns().isEmpty() ? "the change" : "*") + " depends on what the device of target "
                    + present.target() + " has, and that cannot be read: "
                    + e.failure().message());
        }
        List<TargetSnapshot> sent = device.sent();
        judge(found.snapshot(present), sent);
        // A node that was deleted from the configuration, but not yet from the device, is not a colleague's.
        MissingNodes.Found shown = (skipped.isEmpty() ? missing : missing(partial, shared)).at(found, sent);
        device.records().partial().requireRoom(shown.partial());
        return result(
                shown.operations().isEmpty()
                        ? List.of()
                        : List.of(new PriorImports.Import(
                                present.target(),
                                present.revision(),
                                Lineage.importFrom(device.id().name()).merging(shown.merged()),
                                shown,
                                ManagementPolicy.of(device.connection()).correctsDrift())));
    }

    private PriorImports.Plan result(List<PriorImports.Import> imports) {
        return new PriorImports.Plan(imports, skipped, remarks);
    }

    private MissingNodes missing(Set<Path> partial, Set<Path> shared) {
        return new MissingNodes(present, standing().filter(edits::imports).toList(), partial, shared, isAllowed);
    }

    private Stream<Operation> standing() {
        return edits.operations().stream().filter(one -> !(one instanceof Operation.Require) && !skipped.contains(one));
    }

    private EditObstacles obstaclesAt(TargetSnapshot shown) {
        return new EditObstacles(present, shown, ResolvedEdit.all(standing().toList(), shown));
    }

    private List<Obstacle> absentLists(TargetSnapshot shown) {
        return obstaclesAt(shown).absentLists(edits.isMatched());
    }

    private void judge(TargetSnapshot shown, List<TargetSnapshot> sent) {
        edits.patterns().forEach(pattern -> requireAllReached(pattern, shown));
        EditObstacles obstacles = obstaclesAt(shown);
        judge(obstacles.restrictions(), edits.isMatched());
        judge(absentLists(shown), _ -> true);
        judge(obstacles.partsOfRanges(), _ -> false);
        List<Obstacle> absent = obstacles.absentEntries(
                edits::imports,
                entry -> shown.read(entry.id()).isPresent()
                        && sent.stream()
                                .allMatch(one -> Nodes.at(one, entry.path()).isEmpty()));
        if (judge(absent, edits.isSelected().and(one -> !SmallEdits.isRelative(one)))) {
            edits.operations().stream().filter(edits.isSelected()).forEach(skipped::add);
        }
        for (Obstacle lost : obstacles.lostPoints()) {
            // An entry is placed among the other configured ones, but a leaf-list is imported as the device has it.
            if (lost.operation() instanceof Operation.Move move
                    && move.position().values().isEmpty()) {
                remark(lost.summary() + ", so the entry goes where that stood", false, null);
            } else {
                judge(List.of(lost), _ -> false);
            }
        }
    }

    /** Skips the operations of some obstacles where that is allowed, and otherwise refuses the change. Returns whether it has skipped one. */
    private boolean judge(List<Obstacle> obstacles, Predicate<Operation> maySkip) {
        List<Obstacle> known =
                obstacles.stream().filter(one -> isAllowed.test(one.place())).toList();
        for (Obstacle one : known) {
            if (!maySkip.test(one.operation())) {
                throw refusal("at target " + present.target() + " " + one.refusal());
            }
            skipped.add(one.operation());
            remark(one.summary(), true, edits.isMatched().test(one.operation()) ? one.place() : null);
        }
        return !known.isEmpty();
    }

    private void remark(String text, boolean isSkip, @Nullable Path inEntry) {
        String keys = Optional.ofNullable(inEntry)
                .flatMap(DeviceConfiguration::entry)
                .map(entry -> String.join(" ", entry.elements().getLast().keys().values()))
                .orElse("");
        remarks.add(new PriorImports.Remark(text, isSkip, present.target(), keys));
    }

    /** Refuses a wildcard that would miss leaf-lists of the device. It stands only for those that are configured. */
    private void requireAllReached(Operation pattern, TargetSnapshot shown) {
        Path lists = shown.canonical(pattern.path());
        for (Match list : Nodes.at(shown, lists)) {
            Path path = list.instance().path();
            if (Nodes.at(present, path).isEmpty() && isVisible(path)) {
                throw refusal("* reaches only imported leaf-lists, and the device of target " + present.target()
                        + " also has " + path + ". Name the entries, or first run: trimtab import " + present.target()
                        + " --path '"
                        + Path.of(new PathElement(path.elements().getFirst().name()))
                        + "' (or with -l, for many targets)");
            }
        }
        Nodes.at(shown, lists.parent()).stream()
                .flatMap(parent ->
                        Nodes.instance(
                                shown.model(),
                                parent.instance().path().child(lists.elements().getLast()))
                                .stream())
                .flatMap(list -> OptionalRestriction.at(shown.model(), list).stream())
                .filter(one -> one.allowsAll(shown.intended())
                        && present.read(one.list().id()).isEmpty()
                        && isVisible(one.list().path()))
                .forEach(one ->
                        remark(OptionalRestriction.NO_LIST, true, one.list().path()));
    }

    private boolean isVisible(Path place) {
        return reader.visibility().withSecretEntries().seesAllOf(place);
    }

    private static FailureException refusal(String reason) {
        return new Failure.FailedPrecondition("nothing is changed, because " + reason).asException();
    }
}
