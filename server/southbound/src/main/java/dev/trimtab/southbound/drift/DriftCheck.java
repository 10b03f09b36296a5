package dev.trimtab.southbound.drift;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.diff.Additions;
import dev.trimtab.southbound.diff.Comparison;
import dev.trimtab.southbound.diff.DeviceMemory;
import dev.trimtab.southbound.diff.DeviceReads;
import dev.trimtab.southbound.diff.HashedLeaves;
import dev.trimtab.southbound.diff.KeptNodes;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.OwnedList;
import dev.trimtab.southbound.diff.PresentTree;
import dev.trimtab.southbound.diff.SharedLeafLists;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.reconcile.BackendContext;
import dev.trimtab.southbound.state.Observation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a device, and tells drift from what the device itself has made of its configuration and from what others may add. */
final class DriftCheck {
    private final TargetSnapshot given;
    private final ConnectionSettings.Drift settings;
    private final DeviceMemory memory;
    private final PresentTree present;
    private final List<Edit> edits = new ArrayList<>();
    private final List<Edit> additions = new ArrayList<>();
    private final List<Path> unknown = new ArrayList<>();

    /**
     * The result of a comparison.
     *
     * @param edits what would lead the backend back
     * @param unfit see {@link Drift#unfit}
     * @param leftovers see {@link Drift#leftovers}
     * @param additions see {@link Drift#additions}
     * @param unknown see {@link Drift#unknown}
     * @param kept the paths of the nodes that the device has kept although it confirmed their delete
     * @param orders see {@link Drift#orders}
     * @param hasLostMost whether it lacks most of what it was given
     * @param others all that others have configured; only for a backend that is held
     * @param isUnderstood see {@link PresentTree#isUnderstood}
     */
    record Found(
            List<Edit> edits,
            List<Edit> unfit,
            Set<Path> leftovers,
            List<Edit> additions,
            List<Path> unknown,
            Set<Path> kept,
            Map<Path, List<Path>> orders,
            boolean hasLostMost,
            List<Edit.Delete> others,
            boolean isUnderstood) {}

    private DriftCheck(BackendContext context, TargetSnapshot given, PresentTree present) {
        this.given = given;
        this.settings = context.connection().drift();
        this.memory = context.memory();
        this.present = present;
    }

    /**
     * Asks the backend for the parts in which something was given to it.
     *
     * @param late configurations of Sets that got no answer; what only they have is a difference, too
     * @param isHeld whether it is read whole. On an exclusive device all that others have configured is a difference then
     * @throws BackendRefusedException where it does not tell what it has
     */
    static Found of(
            BackendContext context, TargetSnapshot given, List<TargetSnapshot> late, Backend backend, boolean isHeld)
            throws BackendRefusedException, BackendUnavailableException {
        Inspection inspection = backend.inspection().orElse(null);
        if (inspection != null) {
            return ReportedDrift.of(given, inspection.drift());
        }
        List<TargetSnapshot> ours =
                Stream.concat(Stream.of(given), late.stream()).toList();
        if (Nodes.below(given, Instance.root(given.model())).isEmpty()
                && Observation.modules(backend).isEmpty()) {
            backend.read(Path.ROOT); // there is nothing to compare, but it has to answer
        }
        var device = new DeviceReads(backend);
        PresentTree present = isHeld ? device.whole(given) : device.all(ours, given);
        Claims claims = context.claimsOn(given);
        var check = new DriftCheck(context, given, present);
        var comparison = new Comparison(
                given,
                present,
                list -> SharedLeafLists.isShared(list, claims)
                        && !check.settings.isStrict(list.instance().path()));
        comparison.add(Path.ROOT);
        comparison.differences().forEach(check::addDifference);
        claims.lists().stream()
                .map(claim -> claim.node().path())
                .distinct()
                .flatMap(list -> new OwnedList(given.model(), list, present, backend.readsExactly())
                        .deletes(member -> claims.winner(member) != null).stream())
                .filter(other -> Nodes.at(given, other.path()).isEmpty())
                .forEach(check.edits::add);
        List<Edit.Delete> kept = KeptNodes.of(context.memory(), new DeviceReads(backend), given);
        check.edits.addAll(kept);
        var additions = new Additions(given.model(), ours, present, backend.readsExactly());
        List<Edit.Delete> others = isHeld ? additions.ofOthersAnywhere(check.memory) : List.of();
        if (isHeld && context.connection().exclusive()) {
            check.addAdditions(others, _ -> true);
        } else {
            check.addAdditions(additions.ofOthers(Path.ROOT, check.memory), check.settings::isStrict);
        }
        Set<Path> leftovers = check.addLeftovers(comparison, late);
        leftovers.addAll(check.withoutPasswords(new HashedLeaves(backend.habits(), check.settings)));
        check.forgetShown();
        return new Found(
                check.edits,
                List.of(),
                leftovers,
                check.additions,
                check.unknown,
                kept.stream().map(Edit::path).collect(Collectors.toSet()),
                check.orders(),
                comparison.losesMost(check.edits),
                others,
                present.isUnderstood());
    }

    private void addDifference(Edit.Put edit) {
        if (edit.before() == null && (memory.hides(edit.path()) || present.isUnreadable(edit.path()))) {
            unknown.add(edit.path());
        } else if (!memory.knows(DeviceMemory.Kind.HASHED, edit.path(), edit.before())) {
            edits.add(edit);
        }
    }

    private void addAdditions(List<Edit.Delete> all, Predicate<Path> isDrift) {
        Set<Path> differing = edits.stream().map(Edit::path).collect(Collectors.toSet());
        for (Edit.Delete added : all) {
            if (!differing.contains(added.path())) {
                (isDrift.test(added.path()) && !added.path().hasWildcard() ? edits : additions).add(added);
            }
        }
    }

    private Set<Path> addLeftovers(Comparison comparison, List<TargetSnapshot> late) {
        Set<Path> paths = new HashSet<>();
        for (TargetSnapshot one : late) {
            StaleNodes.of(one, given, Path.ROOT).stream()
                    .flatMap(node -> comparison.leftovers(one, node))
                    .filter(node -> paths.add(node.instance().path()))
                    .forEach(node -> edits.add(new Edit.Delete(
                            node.instance().path(),
                            JsonWriter.text(node.instance().schema(), node.node()))));
        }
        return paths;
    }

    /** An adopted mask or hash would be written as the password. Only a password of ours that the device showed as it was sent can be adopted.
     * Takes the others out of added entries, and gives their paths. */
    private List<Path> withoutPasswords(HashedLeaves hashed) {
        if (edits.isEmpty()) {
            return List.of();
        }
        PresentTree open = hashed.withoutAny(given.model(), present);
        edits.replaceAll(edit -> edit instanceof Edit.Delete
                        && Nodes.isEntity(PathResolver.logged(given.model(), edit.path()))
                ? new Edit.Delete(
                        edit.path(), open.json(given.model(), edit.path()).orElse("{}"))
                : edit);
        return edits.stream()
                .filter(edit ->
                        edit.before() != null && hashed.contains(PathResolver.logged(given.model(), edit.path())))
                .filter(edit -> edit instanceof Edit.Delete
                        || HashedLeaves.isMask(String.valueOf(edit.before()))
                        || !memory.within(edit.path()).isEmpty())
                .map(Edit::path)
                .toList();
    }

    private Map<Path, List<Path>> orders() {
        return edits.stream()
                .map(edit -> PathResolver.logged(given.model(), edit.path()))
                .filter(at -> at.schema().kind() == SchemaNode.Kind.LIST
                        && at.schema().orderedByUser())
                .map(at -> Nodes.list(at.path()))
                .distinct()
                .collect(Collectors.toMap(
                        list -> list,
                        list -> PathResolver.expand(given.model(), list, present.root()).stream()
                                .map(entry -> entry.instance().path())
                                .toList()));
    }

    /** A node that the device shows by now is not hidden, so its loss is drift again. */
    private void forgetShown() {
        memory.replace(
                memory.within(Path.ROOT).stream()
                        .filter(fact -> fact.digest().isEmpty() && fact.kind() != DeviceMemory.Kind.ADDED)
                        .filter(fact -> Nodes.at(given, fact.path()).stream()
                                .anyMatch(ours -> present.tree()
                                        .readNode(ours.instance().id())
                                        .isPresent()))
                        .toList(),
                List.of());
    }
}
