package dev.trimtab.changes;

import static java.util.Objects.requireNonNull;

import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.EditOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.TreeSize;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.archive.Restore;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.undo.KeptImports;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.service.PriorImports;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the change that takes a target back to an earlier revision, or its device to an archived version. Neither deletes what the device may have
 * had then. Thread-safe. Source: ADR 195 and ADR 202.
 */
record WayBack(Kernel kernel, PastService past, DeviceViews devices) {
    private static final int NAMED_MAX = 5;
    private static final int LISTED_MAX = 50;

    /** @param warnings name the differences to the revision that remain */
    record Found(Command command, List<String> warnings) {}

    /**
     * What has happened since a revision.
     *
     * @param imports those that are not undone, the oldest first
     * @param merged the leaf-lists to which single values were added, or from which they were removed
     */
    private record Since(Deque<TargetChange> imports, Set<Path> merged) {}

    /** Refuses with {@code FailedPrecondition} if there is nothing to take back at the place, and otherwise as {@link PastService#read}. */
    Found find(Principal principal, TargetId target, Revision revision, Path place) {
        VisibleTarget reader = kernel.reads().read(principal, Action.READ, target);
        TargetSnapshot present = reader.view().snapshot();
        LoadedModel model = present.model();
        var _ = PathResolver.exists(model, place); // refuses a node that the model lacks
        TargetSnapshot then =
                inModelOf(present, past.read(principal, target, revision).view().snapshot(), revision);
        Since since = since(present, revision);
        TargetSnapshot goal = then;
        for (TargetChange imported : since.imports()) {
            if (!imported.model().equals(model.id())) {
                requireFit(imported.edits(), present, revision);
            }
            goal = KeptImports.addTo(goal, imported.edits());
        }
        List<Edit> all = edits(present, goal, place);
        List<String> warnings = new ArrayList<>();
        named(VisibleEdits.of(model, edits(then, goal, place), reader.visibility()).stream())
                .ifPresent(kept -> warnings.add("what was only imported or adopted after revision " + revision
                        + " stays, since the backend may have had it all along: " + kept));
        named(VisibleEdits.told(model, all, reader.visibility()).stream()
                        .filter(edit -> VisibleEdits.isPlaceholder(model, edit)))
                .ifPresent(lists -> warnings.add("entries whose keys are secret stay as they are: " + lists));
        List<Edit> edits = allowed(principal, reader, all);
        if (edits.isEmpty()) {
            warnings.addFirst("there is nothing to restore");
            throw new Failure.FailedPrecondition(String.join("; ", warnings)).asException();
        }
        Lineage lineage = Lineage.backTo(revision).merging(stillMerged(since.merged(), present, goal));
        return new Found(
                new Command(principal, EditOperations.of(target, edits.stream(), Optional.of(present)))
                        .withLineages(Map.of(target, lineage)),
                warnings);
    }

    /**
     * The way to a version of a device.
     *
     * @param imports come before the edits
     * @param reversible the effects that an undo repairs
     * @param comment for a request without one
     */
    record ToVersion(
            TargetSnapshot present,
            List<PriorImports.Import> imports,
            List<Edit> edits,
            List<DestructiveEffect> effects,
            Set<DestructiveEffect> reversible,
            List<String> warnings,
            String comment) {}

    /**
     * Reads and archives the target's device, and changes nothing. It needs the rights of an import, since no read rule filters what is compared.
     *
     * @param source the target whose version it is. It is another one if the target replaces that
     * @param time null for the source's last configuration
     */
    ToVersion find(Principal principal, TargetId target, TargetId source, @Nullable Instant time, Path place) {
        VisibleTarget reader = whole(principal, target);
        TargetSnapshot present = reader.view().snapshot();
        var _ = PathResolver.exists(present.model(), place); // refuses a node that the model lacks
        BackendController device = writable(present);
        TargetSnapshot ofSource = whole(principal, source).view().snapshot();
        // An edit that no version has yet would be taken back without a trace.
        var _ = devices.backends().driftAndArchive(target);
        ArchivedDevice then = devices.require(ofSource, time, present.served());
        if (time == null && !source.equals(target)) {
            // A device may have died before the check that would have archived its last changes, or before it got them.
            then = devices.laterChanges().upTo(then, ofSource);
        }
        // A secret that is copied to another device can be read there.
        PolicyDecision secrets =
                kernel.authorizer().decide(principal, source.equals(target) ? Action.ROLLBACK : Action.REVEAL, source);
        Restore restore = Restore.of(
                present,
                device.imports().discover(present).beside(new ClaimIndex(kernel.transactions()).of(present), present),
                device.records(),
                then,
                present.canonical(place),
                node -> !reader.visibility().visible(node.instance().path())
                        || ((node.isSecret() || node.instance().schema().isSecretList())
                                && !secrets.allows(node.instance().path())));
        List<String> warnings = warnings(restore, present.model().root());
        if (restore.edits().isEmpty()) {
            warnings.addFirst("there is nothing to restore: the device has the version of " + then.time());
            throw new Failure.FailedPrecondition(String.join("; ", warnings)).asException();
        }
        var first = new PriorImports.Import(
                target,
                present.revision(),
                Lineage.importFrom(device.id().name()),
                restore.imported(),
                ManagementPolicy.of(device.connection()).correctsDrift());
        List<DestructiveEffect> effects = new ArrayList<>(restore.effects());
        Set<DestructiveEffect> reversible = reversible(effects, present);
        if (!source.equals(target) && answers(ofSource)) {
            effects.add(new DestructiveEffect(
                    target,
                    device.id().name(),
                    "",
                    DestructiveEffect.Kind.INTERRUPT,
                    Path.ROOT,
                    "gives " + target + " the configuration and the addresses of " + source
                            + ", which still answers. Check that " + source + " is the device to be replaced"));
        }
        return new ToVersion(
                present,
                first.operations().isEmpty() ? List.of() : List.of(first),
                restore.edits(),
                effects,
                reversible,
                warnings,
                (source.equals(target) ? "back to the version of " : "replaces " + source + ", with its version of ")
                        + then.time().truncatedTo(ChronoUnit.SECONDS));
    }

    private boolean answers(TargetSnapshot configuration) {
        return devices.backends()
                .archived(configuration.target())
                .flatMap(BackendController::drivers)
                .filter(drivers -> drivers.answers(configuration))
                .isPresent();
    }

    /** An undo gives an account back as it is now, unless the device hides a part of it or shows only a hash. */
    private Set<DestructiveEffect> reversible(List<DestructiveEffect> effects, TargetSnapshot present) {
        if (effects.isEmpty()) {
            return Set.of();
        }
        return devices.archive().at(present, Instant.MAX, present.served()).stream()
                .flatMap(now -> effects.stream()
                        .filter(effect ->
                                now.skipped().stream().noneMatch(one -> Nodes.overlap(one.path(), effect.path()))))
                .collect(Collectors.toSet());
    }

    private VisibleTarget whole(Principal principal, TargetId target) {
        VisibleTarget reader = kernel.reads().readToChangeAll(principal, target);
        if (!reader.isWhole()) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
        return reader;
    }

    /** The import would take a change that has not arrived for drift, and remove it. */
    private BackendController writable(TargetSnapshot present) {
        TargetId target = present.target();
        if (devices.backends().isObserved(target)) {
            throw ReadOnlyBackend.refusal(target);
        }
        BackendController device = devices.backends()
                .archived(target)
                .orElseThrow(() -> new Failure.FailedPrecondition("target " + target
                                + " has no device, so it can only be restored to a revision, and not to a time")
                        .asException());
        if (device.hold().isOn()
                || device.confirmed()
                        .filter(one -> one.revision().equals(present.revision()))
                        .isEmpty()) {
            throw new Failure.FailedPrecondition("the device of target " + target
                            + (device.hold().isOn() ? " is held" : " has not confirmed its configuration")
                            + "; see 'trimtab targets " + target + "'")
                    .asException();
        }
        return device;
    }

    private static List<String> warnings(Restore restore, SchemaNode root) {
        Function<Collection<Path>, Optional<String>> names = paths ->
                named(paths.stream().map(path -> SecretKeys.masked(root, path)).distinct(), LISTED_MAX);
        List<String> warnings = new ArrayList<>();
        names.apply(restore.managed()).ifPresent(paths -> warnings.add("Trimtab manages this from then on: " + paths));
        restore.unrestored()
                .asMap()
                .forEach((reason, nodes) -> names.apply(nodes)
                        .ifPresent(paths -> warnings.add("this cannot be restored, because " + reason + ": " + paths)));
        return warnings;
    }

    private Since since(TargetSnapshot present, Revision revision) {
        var since = new Since(new ArrayDeque<>(), new HashSet<>());
        Set<Revision> undone = new HashSet<>();
        long bytes = 0;
        for (var log = ReverseHistory.of(kernel.store(), present.target(), present.transaction() + 1);
                log.hasNext(); ) {
            TargetChange change = requireNonNull(log.next().targets().get(present.target()));
            Lineage lineage = change.lineage();
            if (change.revision().compareTo(revision) <= 0) {
                break;
            }
            if (undone.contains(change.revision())) {
                continue;
            }
            undone.add(lineage.undone());
            since.merged().addAll(lineage.merged());
            if (lineage.importedFrom() != null && !lineage.isUndo()) {
                since.imports().addFirst(change);
                bytes += change.edits().stream()
                        .flatMap(Restore::values)
                        .mapToLong(TreeSize::ofJson)
                        .sum();
                WorkingMemory.current().need(WorkingMemory.COPIES * bytes);
            }
        }
        return since;
    }

    private static List<Edit> edits(TargetSnapshot from, TargetSnapshot to, Path place) {
        WorkingMemory.current().need(WorkingMemory.COPIES * TreeSize.ofDifference(from.root(), to.root()));
        return TreeEdits.edits(from.model(), from.root(), to.root()).stream()
                .filter(edit -> Nodes.overlap(edit.path(), place))
                .toList();
    }

    /** What is hidden stays as it is. An earlier secret returns only for somebody who could bring it back with an undo. */
    private List<Edit> allowed(Principal principal, VisibleTarget reader, List<Edit> edits) {
        var mayUndo = kernel.reads()
                .authorizer()
                .decide(principal, Action.ROLLBACK, reader.view().snapshot().target());
        return edits.stream()
                .filter(edit -> reader.visibility().visible(edit.path()))
                .flatMap(edit -> VisibleEdits.of(
                        reader.model(),
                        List.of(edit),
                        mayUndo.allows(edit.path()) ? reader.visibility().revealing() : reader.visibility())
                        .stream())
                .toList();
    }

    /** The leaf-lists in which the way back only adds and removes values, so that a device keeps its other ones. */
    private static Set<Path> stillMerged(Set<Path> lists, TargetSnapshot present, TargetSnapshot goal) {
        Set<Path> merged = new HashSet<>();
        lists.stream()
                .flatMap(list -> Nodes.instance(present.model(), list).stream())
                .forEach(at -> {
                    List<Object> from =
                            LeafLists.values(at.schema(), present.read(at.id()).orElse(null));
                    List<Object> to =
                            LeafLists.values(at.schema(), goal.read(at.id()).orElse(null));
                    if (!from.equals(to) && Meanings.keepsOrder(at.schema(), from, to)) {
                        merged.add(at.path());
                    }
                });
        return merged;
    }

    private static TargetSnapshot inModelOf(TargetSnapshot present, TargetSnapshot then, Revision revision) {
        if (then.model().id().equals(present.model().id())) {
            return then;
        }
        List<Edit> whole = edits(Nodes.empty(then), then, Path.ROOT);
        requireFit(whole, present, revision);
        return Nodes.written(Nodes.empty(present), whole);
    }

    /** The refusal names no node, since the reader may not see all of them. */
    private static void requireFit(List<Edit> edits, TargetSnapshot present, Revision revision) {
        if (!edits.stream().allMatch(edit -> Restore.fits(edit, present.model()))) {
            throw new Failure.FailedPrecondition("target " + present.target() + " was migrated after revision "
                            + revision + ", and its earlier values do not fit the model "
                            + present.model().id() + "; choose a later revision, or undo the migration")
                    .asException();
        }
    }

    private static Optional<String> named(Stream<Edit> edits) {
        return named(edits.map(Edit::path), NAMED_MAX);
    }

    private static Optional<String> named(Stream<Path> nodes, int max) {
        List<String> paths = nodes.map(Path::toString).toList();
        return Optional.of(String.join(", ", paths.subList(0, Math.min(max, paths.size())))
                        + (paths.size() > max ? " and " + (paths.size() - max) + " more" : ""))
                .filter(_ -> !paths.isEmpty());
    }
}
