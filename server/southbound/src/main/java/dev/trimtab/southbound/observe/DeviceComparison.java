package dev.trimtab.southbound.observe;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.OptionalRestriction;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.PriorValues;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a device and finds its drift. The device's own rewriting of values, and the additions that others may make, are no drift. */
public final class DeviceComparison {

    private final TargetSnapshot given;
    private final ConnectionSettings.Drift settings;
    private final DeviceMemory memory;
    private final PresentTree present;
    private final List<Edit> edits = new ArrayList<>();
    private final List<Edit> additions = new ArrayList<>();
    private final List<Path> unknown = new ArrayList<>();

    /** Whether the result may be reused for the same answer. It may not if it depends on the environment, the device's profile or a further read. */
    private boolean isRepeatable;

    private DeviceComparison(DeliveryState state, TargetSnapshot given, PresentTree present) {
        this.given = given;
        this.settings = state.policy().drift();
        this.memory = state.memory();
        this.present = present;
    }

    /** How much of a device is read, and what the configuration of others means. */
    public enum Scope {
        /** The top nodes in which we have, or had, something. */
        OURS(false, false),

        /** The whole device is compared, since it may never have got the configuration. */
        HELD(true, false),

        /** The whole device is compared, and whatever others have configured is a difference. */
        EXCLUSIVE(false, true),
        HELD_EXCLUSIVE(true, true);

        private final boolean isHeld;
        private final boolean isExclusive;

        Scope(boolean isHeld, boolean isExclusive) {
            this.isHeld = isHeld;
            this.isExclusive = isExclusive;
        }
    }

    /** Compares a device. {@code last} is the cache of the previous result, which only a drift check has. */
    public static Observed of(
            DeliveryState state, TargetSnapshot given, DeviceReads reads, Scope scope, @Nullable LastComparison last) {
        return Observed.of(() -> compare(state, given, reads, scope, last));
    }

    private static Observed compare(
            DeliveryState state, TargetSnapshot given, DeviceReads reads, Scope scope, @Nullable LastComparison last)
            throws BackendRefusedException, BackendUnavailableException {
        List<TargetSnapshot> late = state.sent().late().stream()
                .filter(one -> one.model().equals(given.model()))
                .toList();
        List<Path> deleted = state.records().deletions().paths();
        List<TargetSnapshot> ours =
                Stream.concat(Stream.of(given), late.stream()).toList();
        if (Nodes.tops(given).isEmpty()) {
            reads.requireAnswer(); // there is nothing to compare, but the device still has to answer
        }
        List<Backend.Reading> answer =
                scope == Scope.OURS ? reads.readAll(ours, deleted, given) : reads.read(Path.ROOT);
        Claims claims = state.claimsOn(given);
        LastComparison.Inputs inputs = null;
        if (last != null && late.isEmpty()) {
            inputs = new LastComparison.Inputs(
                    LastComparison.digest(answer),
                    reads.session(),
                    state.memory().version(),
                    Stream.concat(deleted.stream(), state.records().imports().paths().stream())
                            .toList(),
                    given.model().root().marks());
            Optional<Observed.Compared> same = last.find(given, claims, inputs);
            if (same.isPresent()) {
                return same.get();
            }
        }
        PresentTree present = reads.decode(given.model(), answer, given.root());
        // A held device that has only nodes of other modules may be another one, so it does not count as empty.
        if (!(scope.isHeld ? present.isUnderstood() : reads.isUnderstood(present))) {
            return new Observed.Unknown(
                    Cause.NOT_UNDERSTOOD,
                    "the backend reports only nodes that the model does not know: it has lost its configuration, or reports it in other terms");
        }
        var check = new DeviceComparison(state, given, present);
        Observed.Compared result = check.result(state, reads, scope, claims, ours, deleted);
        if (last != null && inputs != null && check.isRepeatable) {
            last.keep(given, claims, inputs, result, scope.isExclusive);
        }
        return result;
    }

    /** @param ours the given configuration, and then those of late Sets */
    private Observed.Compared result(
            DeliveryState state,
            DeviceReads reads,
            Scope scope,
            Claims claims,
            List<TargetSnapshot> ours,
            List<Path> deleted)
            throws BackendRefusedException, BackendUnavailableException {
        var comparison = new ConfigComparison(
                given,
                present,
                list -> (LeafListValues.isShared(list, claims)
                                || memory.isShared(list.instance().path()))
                        && !scope.isExclusive
                        && !settings.isStrict(list.instance().path()));
        comparison.add(Path.ROOT);
        comparison.differences().forEach(this::addDifference);
        claims.lists().stream()
                .map(claim -> claim.node().path())
                .distinct()
                .flatMap(list -> new OwnedList(given.model(), list, present, reads.areExact())
                        .deletes(member -> claims.winner(member) != null).stream())
                .filter(other -> Nodes.at(given, other.path()).isEmpty())
                .forEach(edits::add);
        List<Edit.Delete> kept = KeptNodes.of(state.memory(), reads.again(), given);
        edits.addAll(kept);
        List<Leftovers> late = ours.stream()
                .skip(1)
                .map(one -> leftovers(comparison, one))
                .filter(one -> !one.nodes().isEmpty())
                .toList();
        // A late Set that has left nothing does not explain an entry, even one with the same mandatory values.
        List<TargetSnapshot> shown = Stream.concat(
                        Stream.of(given), late.stream().map(Leftovers::set))
                .toList();
        var extra = new Additions(given.model(), shown, List.of(given), present, reads.areExact());
        List<Edit.Delete> others = extra.ofOthersAnywhere(memory);
        Set<Path> returned = new HashSet<>();
        if (!scope.isExclusive) {
            others.stream().filter(this::displacesOurs).forEach(edits::add);
            returned.addAll(addReturned(deleted, extra));
            returned.addAll(
                    addOverriddenDefaults(others, state.records().imports().paths(), reads.habits()));
        }
        if (state.policy().correctsDrift()) {
            returned.addAll(missingAmong(state.records().partial().paths()));
            endedTrunks()
                    .forEach(one -> returned.addAll(
                            List.of(one.list().path(), one.mode().path())));
        }
        var hashed = new HashedLeaves(reads.habits(), settings);
        if (scope.isExclusive) {
            // No import can take a masked password.
            addAdditions(others, added -> settings.isStrict(added.path()) || !isMasked(added, hashed));
        } else {
            addAdditions(extra.ofOthers(Path.ROOT, memory), added -> settings.isStrict(added.path()));
        }
        Set<Path> leftovers = addLeftovers(late, state.records().prior());
        leftovers.addAll(withoutPasswords(hashed));
        forgetShown();
        isRepeatable = edits.isEmpty() && (!scope.isExclusive || others.isEmpty());
        edits.removeIf(state::isEnvironment);
        boolean deletesMost =
                scope.isExclusive && deletesMost(others, given) && deletesMost(others, state.withLaterChanges(given));
        return new Observed.Compared(
                edits,
                List.of(),
                leftovers,
                additions,
                unknown,
                kept.stream().map(Edit::path).collect(Collectors.toSet()),
                returned,
                orders(),
                comparison.loss(edits, unknown.stream().anyMatch(present::isUnreadable)),
                others,
                unknown.isEmpty()
                        && !hidesPassword()
                        && (!scope.isExclusive || present.foreign().isEmpty()),
                deletesMost,
                deletesMost ? Observed.Compared.tooManyDeletes(given.target()) : deactivated());
    }

    private List<Path> missingAmong(List<Path> entries) {
        return edits.stream()
                .filter(edit -> edit.before() == null)
                .map(Edit::path)
                .filter(Set.copyOf(entries)::contains)
                .toList();
    }

    /** Returns the configured trunks that are no longer trunks at the device. A correction could create them again only with our VLANs. */
    private Stream<OptionalRestriction> endedTrunks() {
        return memory.paths(DeviceMemory.Kind.SHARED).stream()
                .flatMap(list -> Nodes.at(given, list).stream())
                .flatMap(list -> OptionalRestriction.at(given.model(), list.instance()).stream())
                .filter(one -> one.hasEnded(given.intended(), present.tree()));
    }

    /** Whether a node is in another case of a choice than a configured one. A correction deletes it by writing ours. */
    private boolean displacesOurs(Edit.Delete other) {
        return Nodes.instance(given.model(), other.path()).stream()
                .flatMap(at -> Nodes.otherCases(given.model(), at).stream())
                .anyMatch(ours -> given.read(ours.id()).isPresent());
    }

    private boolean deletesMost(List<Edit.Delete> others, TargetSnapshot configuration) {
        long lost = others.stream()
                .flatMap(edit -> PathResolver.expand(given.model(), edit.path(), present.root()).stream())
                .filter(node -> Nodes.at(configuration, node.instance().path()).isEmpty())
                .mapToLong(node -> Nodes.leaves(node.node()))
                .sum();
        return DeviceLosses.isMost(lost, 0, present.root());
    }

    /**
     * Adds the leaves in which the device overrides a default. Where an import has found no value, the configuration shows the default, so
     * another value there is drift. The same holds for a leaf whose default the server sends.
     */
    private List<Path> addOverriddenDefaults(List<Edit.Delete> others, List<Path> imported, Backend.Habits habits) {
        Set<Path> differing = edits.stream().map(Edit::path).collect(Collectors.toSet());
        List<Edit.Delete> found = others.stream()
                .filter(edit -> (imported.stream().anyMatch(place -> Nodes.overlap(place, edit.path()))
                                || given.model()
                                        .root()
                                        .descendant(edit.path())
                                        .filter(habits.getsDefault())
                                        .isPresent())
                        && !differing.contains(edit.path())
                        && !settings.isStrict(edit.path())
                        && Nodes.at(given, edit.path()).isEmpty()
                        && PathResolver.expand(given.model(), edit.path(), given.root(), given.existence(), false)
                                .stream()
                                .anyMatch(implied ->
                                        Nodes.isValue(implied.instance().schema())))
                .toList();
        edits.addAll(found);
        return found.stream().map(Edit::path).toList();
    }

    private String deactivated() {
        List<Path> nodes = unknown.stream()
                .filter(present::hasAttribute)
                .map(node -> SecretKeys.masked(given.model().root(), node))
                .toList();
        return nodes.isEmpty()
                ? ""
                : "deactivated on the device, or with another attribute: " + StateReport.listed(nodes)
                        + ". That is neither corrected nor adopted. Change it on the device, or stop managing it with 'trimtab import "
                        + given.target() + "'";
    }

    private boolean isMasked(Edit edit, HashedLeaves hashed) {
        return hashed.isMasked(PathResolver.logged(given.model(), edit.path()), String.valueOf(edit.before()));
    }

    private boolean hidesPassword() {
        return memory.paths(DeviceMemory.Kind.HASHED).stream()
                .anyMatch(password -> memory.knows(DeviceMemory.Kind.HASHED, password, null));
    }

    /**
     * Adds the deleted nodes that are back at the device. At a strict path, or in an entry that is no longer ours, such a node is an
     * addition like any other.
     */
    private Set<Path> addReturned(List<Path> deleted, Additions added) {
        Set<Path> differing = edits.stream().map(Edit::path).collect(Collectors.toSet());
        List<Edit.Delete> returned = ChangedPaths.outermost(deleted).stream()
                .filter(path -> Nodes.isKnown(given.model(), path)
                        && Nodes.at(given, path).isEmpty()
                        && !settings.isStrict(path)
                        && !ChangedPaths.isWithin(path, differing)
                        && Nodes.entityAround(given.model(), path).stream()
                                .allMatch(entry -> given.read(entry.id()).isPresent()))
                .flatMap(path -> added.at(path, true).stream())
                .filter(edit -> !differing.contains(edit.path()))
                .toList();
        edits.addAll(returned);
        return returned.stream().map(Edit::path).collect(Collectors.toSet());
    }

    private void addDifference(Edit.Put edit) {
        if (edit.before() == null && (memory.hides(edit.path()) || present.isUnreadable(edit.path()))) {
            unknown.add(edit.path());
        } else if (!memory.knows(DeviceMemory.Kind.HASHED, edit.path(), edit.before()) && !allowsAll(edit.path())) {
            edits.add(edit);
        }
    }

    /** Whether the device lacks a shared leaf-list, and so allows our values with all others. */
    private boolean allowsAll(Path list) {
        return memory.isShared(list)
                && OptionalRestriction.at(given.model(), PathResolver.logged(given.model(), list))
                        .filter(one -> one.allowsAll(present.tree()))
                        .isPresent();
    }

    private void addAdditions(List<Edit.Delete> all, Predicate<Edit> isDrift) {
        Set<Path> differing = edits.stream().map(Edit::path).collect(Collectors.toSet());
        for (Edit.Delete added : all) {
            if (!differing.contains(added.path())) {
                (isDrift.test(added) && !added.path().hasWildcard() ? edits : additions).add(added);
            }
        }
    }

    /** The nodes on the device that a Set without an answer has written, and that the configuration no longer has. */
    private record Leftovers(TargetSnapshot set, List<Match> nodes) {}

    private Leftovers leftovers(ConfigComparison comparison, TargetSnapshot late) {
        return new Leftovers(
                late,
                StaleNodes.of(late, given, Path.ROOT).stream()
                        .flatMap(node -> comparison.leftovers(late, node))
                        .toList());
    }

    private Set<Path> addLeftovers(List<Leftovers> late, PriorValues prior) {
        Set<Path> paths = new HashSet<>();
        for (Leftovers one : late) {
            Map<NodeKey, PriorValues.Saved> saved = prior.read();
            one.nodes().stream()
                    .filter(node -> !PriorValues.hadBefore(
                            saved,
                            node.instance().path(),
                            JsonWriter.text(node.instance().schema(), node.node())))
                    .filter(node -> paths.add(node.instance().path()))
                    .forEach(node -> edits.add(new Edit.Delete(
                            node.instance().path(),
                            JsonWriter.text(node.instance().schema(), node.node()))));
        }
        return paths;
    }

    /**
     * Removes passwords from the added entries, and returns their paths. An adopted mask or hash would later be written as the password.
     * Only a configured password that the device showed as it was sent can be adopted.
     */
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
                        || isMasked(edit, hashed)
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

    /** Forgets that nodes are hidden once the device shows them. Their loss is then drift again. */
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
