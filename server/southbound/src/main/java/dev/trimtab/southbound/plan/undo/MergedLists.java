package dev.trimtab.southbound.plan.undo;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.collect.Table;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.OptionalRestriction;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Advice;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.nodes.GoneEntries;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Merges the values that waiting changes add to leaf-lists, and remove from them, with the values that the device has. Not thread-safe.
 * Source: ADR 153.
 */
public final class MergedLists {
    private final DeliveryState state;
    private final TargetSnapshot intended;
    private final Map<Path, Instance> lists = new LinkedHashMap<>();
    /** What the device shows; a list that cannot be read is missing. */
    private final Map<Path, List<Object>> shown = new HashMap<>();
    /** What the device has after the changes so far, of the lists that those touch. */
    private final Map<Path, List<Object>> next = new HashMap<>();
    /** The lists that a change writes as a whole, each with whether that is the last change of it. */
    private final Map<Path, Boolean> overwritten = new HashMap<>();

    /** The lists that were not configured before their first edit. They are shared once the device has it. */
    private final Set<Path> unowned = new HashSet<>();

    private final Map<Path, RestrictionEdits> restrictions = new HashMap<>();

    /** What the lists had before each change that was never sent, and that writes them as a whole. Nothing is saved for its undo. */
    private final Table<Revision, Path, List<Object>> beforeUnsent = HashBasedTable.create();

    MergedLists(DeliveryState state, TargetSnapshot intended, List<LoggedChange> changes) {
        this.state = state;
        this.intended = intended;
        // A value may be imported into a list that a waiting change writes.
        boolean hasWrites = changes.stream().anyMatch(change -> !change.isImportAt(state.id()));
        changes.stream()
                .filter(change -> !state.policy().writesUnread()
                        && (hasWrites || !change.isImportAt(state.id()))
                        && change.change().model().equals(intended.model().id()))
                .flatMap(change -> change.lineage().merged().stream())
                .filter(list -> Nodes.entityAround(intended.model(), list).stream()
                        .allMatch(entry -> intended.read(entry.id()).isPresent()))
                .forEach(list -> lists.put(list, PathResolver.logged(intended.model(), list)));
        lists.forEach((path, at) -> OptionalRestriction.at(intended.model(), at)
                .ifPresent(one -> restrictions.put(path, new RestrictionEdits(one))));
    }

    /** The places to read. */
    Stream<Path> places() {
        return Stream.concat(
                lists.keySet().stream(), restrictions.values().stream().map(RestrictionEdits::mode));
    }

    Set<Path> paths() {
        return lists.keySet();
    }

    void read(PresentTree present, DeviceReads reads) {
        restrictions.values().forEach(one -> one.read(present, intended));
        lists.forEach((path, at) -> {
            NormalizedNode node = present.tree().readNode(at.id()).orElse(null);
            boolean isHidden = !reads.isUnderstood(present)
                    || present.isUnreadable(path)
                    || state.memory().hides(path)
                    || reads.hashed(state.policy()).isPassword(at)
                    || (reads.hashed(state.policy()).contains(at)
                            && node != null
                            && LeafListValues.meanings(at.schema(), node).stream()
                                    .anyMatch(text -> HashedLeaves.isMask('"' + text + '"')));
            if (!isHidden) {
                shown.put(path, LeafLists.values(at.schema(), node));
            }
        });
    }

    /** Assumes the lists for an unread undo: they are as they were saved, with what the configuration has added and removed since. */
    void assume(LoggedChange undo, List<Node> ofUndone) {
        ChangedNodes changed = ChangedNodes.of(undo, undo.edits(), intended, _ -> false);
        state.history()
                .undoneBy(undo)
                .filter(undone -> state.sent().mayHave(undone.revision()))
                .ifPresent(undone -> {
                    TargetSnapshot first = ChangedNodes.of(undone, undone.edits(), intended, _ -> false)
                            .before();
                    Maps.filterKeys(lists, undo.lineage().merged()::contains).forEach((path, at) -> {
                        List<Object> now = values(changed.before(), at);
                        shown.putIfAbsent(
                                path,
                                saved(ofUndone, at)
                                        .map(earlier -> merged(at, earlier, values(first, at), now, now))
                                        .orElse(now));
                    });
                });
    }

    private Optional<List<Object>> saved(List<Node> nodes, Instance at) {
        return nodes.stream()
                .filter(node -> node.path().equals(at.path()))
                .findFirst()
                .flatMap(node -> values(node, at));
    }

    /**
     * Takes the next change.
     *
     * @param saved what the device had before it, of which the lists are replaced here
     * @param ofUndone what the device had before the change that it undoes
     * @param restores the nodes that undos write back, of which the merged lists are taken out here
     */
    void apply(LoggedChange change, Map<Path, Node> saved, List<Node> ofUndone, Map<Path, Node> restores) {

        ChangedNodes changed = ChangedNodes.of(change, change.edits(), intended, _ -> false);
        Predicate<Path> isRendered = change.change().rendered();
        restrictions.forEach((path, edits) -> edits.take(change, changed, next.getOrDefault(path, shown.get(path))));
        Maps.filterKeys(lists, changed::contains).forEach((path, at) -> {
            List<Object> before = values(changed.before(), at);
            List<Object> after = values(changed.after(), at);
            List<Object> present = next.getOrDefault(path, shown.getOrDefault(path, before));
            boolean isMerged = change.lineage().merged().contains(path);
            if ((isMerged || next.containsKey(path)) && !isRendered.test(path)) {
                saved.compute(path, (_, _) -> isSame(at, present, before) ? null : node(at, present));
            }
            if (isMerged) {
                if (!state.policy().isExclusive()
                        && changed.before().read(at.id()).isEmpty()) {
                    unowned.add(path);
                }
                restores.remove(path);
                List<Object> earlier = saved(ofUndone, at).orElse(after);
                // A device that has taken only the delete of the undone change gets its earlier values back.
                boolean isLost = present.isEmpty()
                        && change.lineage().isUndo()
                        && state.history().undoesDifference(change);
                List<Object> result = isLost ? earlier : merged(at, present, before, after, earlier);
                // Others have removed all other values since. Without its last one, the list would allow everything.
                boolean wouldOpen = result.isEmpty()
                        && !earlier.isEmpty()
                        && restrictions.containsKey(path)
                        && change.lineage().is(Lineage.Mark.AUTOMATIC);
                next.put(path, wouldOpen ? present : result);
            } else if (isRendered.test(path)) {
                if (!state.policy().isExclusive()
                        && changed.before().read(at.id()).isEmpty()) {
                    unowned.add(path);
                }
                next.put(path, merged(at, present, before, after, withPrior(at, after, before)));
            } else {
                if (!state.sent().mayHave(change.revision())) {
                    beforeUnsent.put(change.revision(), path, present);
                }
                next.put(
                        path,
                        Optional.ofNullable(restores.get(path))
                                .flatMap(node -> values(node, at))
                                .or(() -> Optional.ofNullable(
                                        beforeUnsent.get(change.lineage().undone(), path)))
                                .orElseGet(() -> changed.after().read(at.id()).isPresent()
                                        ? after
                                        : merged(at, present, before, after, after)));
                overwritten.put(path, true);
                unowned.remove(path);
                return;
            }
            overwritten.computeIfPresent(path, (_, wasLast) -> wasLast && !isMerged);
        });
    }

    /** Takes an import. One of a whole list replaces the edits that were still waiting. One of single values makes a deleted list shared again. */
    void skip(LoggedChange imported) {
        if (!next.isEmpty() && !imported.lineage().isUndo()) {
            ChangedNodes changed = ChangedNodes.of(imported, imported.edits(), intended);
            next.keySet()
                    .removeIf(list -> changed.contains(list)
                            && !imported.lineage().merged().contains(list));
            for (Path list : Sets.intersection(imported.lineage().merged(), next.keySet())) {
                if (changed.contains(list) && Nodes.at(changed.before(), list).isEmpty()) {
                    Instance at = requireNonNull(lists.get(list));
                    List<Object> taken = values(changed.after(), at);
                    next.computeIfPresent(list, (_, now) -> merged(at, now, List.of(), taken, taken));
                    overwritten.replace(list, false);
                    unowned.add(list);
                }
            }
        }
    }

    /** A list of a configuration, with the values that a change adds and without those that it removes. */
    static Node with(ChangedNodes changed, TargetSnapshot configuration, Path list) {
        Instance at = PathResolver.logged(configuration.model(), list);
        List<Object> after = values(changed.after(), at);
        return node(at, merged(at, values(configuration, at), values(changed.before(), at), after, after));
    }

    /**
     * Merges an undo with the device's list. It removes a value unless the device had it before the undone change, and adds a value only if
     * the device had it.
     */
    private static List<Object> merged(
            Instance at, List<Object> present, List<Object> before, List<Object> after, List<Object> earlier) {
        SchemaNode schema = at.schema();
        Set<String> wanted = Meanings.ofAll(schema, after);
        Set<String> added = Sets.difference(wanted, Meanings.ofAll(schema, before));
        List<Object> staying = Meanings.filter(schema, earlier, one -> !added.contains(one));
        List<Object> removed = Meanings.filter(schema, before, one -> !wanted.contains(one));
        return Meanings.merged(
                schema,
                present,
                Stream.concat(staying.stream(), removed.stream()).toList(),
                earlier);
    }

    /** Adds the values that the device had before a service wanted them. They stay when the service goes. */
    private List<Object> withPrior(Instance at, List<Object> after, List<Object> before) {
        Set<String> prior =
                LeafListValues.named(at, state.records().prior().read().keySet());
        return Stream.concat(after.stream(), Meanings.filter(at.schema(), before, prior::contains).stream())
                .distinct()
                .toList();
    }

    /**
     * Makes a route lead from the device's lists to the merged ones. A list in an entry that is gone there is left to {@link GoneEntries}.
     *
     * @throws BackendRefusedException if a list is to change, and the device does not tell its values or the edit would do the opposite
     */
    Restoration in(Restoration restoration, GoneEntries gone) throws BackendRefusedException {
        Route route = restoration.route();
        List<Node> starts = new ArrayList<>();
        List<Node> ends = new ArrayList<>();
        List<Path> drifted = new ArrayList<>();
        for (Instance at : lists.values()) {
            Path path = at.path();
            List<Object> result = next.get(path);
            List<Object> start = shown.get(path);
            if (result == null || overwritten.getOrDefault(path, false) || !Route.haveModel(route.from(), intended)) {
                continue;
            }
            if (start == null) {
                requireUnchanged(at, route);
            } else if (gone.around(path, route.from()).isEmpty()) {
                if (restrictions.containsKey(path)) {
                    restrictions.get(path).requireHarmless(result);
                }
                // Changes that cancel each other in the configuration still add a value that the device has lost.
                if (!overwritten.containsKey(path)
                        || route.from().stream().allMatch(one -> isSame(at, values(one, at), result))) {
                    starts.add(node(at, start));
                }
                List<Object> configured = values(intended, at);
                if (!isSame(at, result, configured)) {
                    ends.add(node(at, result));
                    boolean isShared = state.memory().isShared(path) || unowned.contains(path);
                    if (!isShared
                            || !Meanings.ofAll(at.schema(), result)
                                    .containsAll(Meanings.ofAll(at.schema(), configured))) {
                        drifted.add(path);
                    }
                }
            }
        }
        return restoration.between(starts, ends, drifted, next.keySet());
    }

    private void requireUnchanged(Instance at, Route route) throws BackendRefusedException {
        if (!route.from().stream().allMatch(one -> ChangedNodes.agree(one, intended, at))) {
            throw BackendRefusedException.advising(
                    "the values of " + at.path()
                            + " cannot be changed: the device does not tell which others it has. Nothing is sent, and it is tried again each minute",
                    Advice.WAIT);
        }
    }

    private static boolean isSame(Instance at, List<Object> one, List<Object> other) {
        return Meanings.areSame(at.schema(), LeafLists.node(at.schema(), one), LeafLists.node(at.schema(), other));
    }

    private static List<Object> values(TargetSnapshot configuration, Instance at) {
        return LeafLists.values(at.schema(), configuration.read(at.id()).orElse(null));
    }

    private Optional<List<Object>> values(Node saved, Instance at) {
        return switch (saved.kind()) {
            case VALUE ->
                Optional.of(LeafLists.values(at.schema(), TreeEdits.decode(intended.model(), at, saved.text())));
            case ABSENT -> Optional.of(LeafLists.values(at.schema(), null));
            case ENTRY, UNKNOWN, ORDER -> Optional.empty();
        };
    }

    private static Node node(Instance at, List<Object> values) {
        return values.isEmpty()
                ? new Node(at.path(), Kind.ABSENT)
                : new Node(
                        at.path(),
                        Kind.VALUE,
                        JsonWriter.text(at.schema(), LeafLists.node(at.schema(), values)),
                        at.path());
    }
}
