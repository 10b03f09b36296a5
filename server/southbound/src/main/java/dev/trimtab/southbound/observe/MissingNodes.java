package dev.trimtab.southbound.observe;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that some operations refer to and that a configuration lacks, and the import of those that a device has. Not thread-safe. */
public final class MissingNodes {
    private final TargetSnapshot present;
    private final Predicate<Path> isAllowed;
    /** Entries and other nodes, and ordered lists as a whole. */
    private final Set<Path> places = new LinkedHashSet<>();
    /** The values that are to be removed from a configured leaf-list, and are not in it. */
    private final SetMultimap<Instance, String> values = LinkedHashMultimap.create();

    private final Set<Path> leafLists = new HashSet<>();

    /**
     * An import.
     *
     * @param merged the leaf-lists that it takes for the sake of single values
     */
    public record Found(List<Path> places, List<Operation> operations, Set<Path> merged) {}

    /** @param isAllowed selects the places that may be imported */
    public MissingNodes(TargetSnapshot present, Predicate<Path> isAllowed) {
        this.present = present;
        this.isAllowed = isAllowed;
    }

    public boolean isEmpty() {
        return places.isEmpty() && values.isEmpty();
    }

    /** Whether only leaf-lists are missing, and nothing around them. */
    public boolean areOnlyLeafLists() {
        return values.isEmpty() && leafLists.containsAll(places);
    }

    /** An operation that does not fit the model refers to nothing; the commit says what is wrong with it. */
    public void add(Operation operation) {
        Instance at;
        try {
            at = PathResolver.resolve(present.model(), present.canonical(operation.path()));
        } catch (FailureException _) {
            return;
        }
        if (!at.schema().config()) {
            return;
        }
        boolean isMissing = present.read(at.id()).isEmpty();
        if (operation instanceof Operation.Values) {
            leafLists.add(at.path());
        }
        Optional<Path> entry = missingOnTheWay(at.path())
                .filter(Nodes::isEntity)
                .map(Instance::path)
                .findFirst();
        if (operation instanceof Operation.Move) {
            // A position is one among all entries that the device has.
            note(entry.filter(outer -> !outer.equals(at.path()))
                    .orElse(at.isEntry() ? Nodes.list(at.path()) : at.path()));
        } else if (entry.isPresent()) {
            note(entry.get());
        } else if (operation instanceof Operation.Values edit) {
            addLeafList(edit, at, isMissing);
        } else if (operation instanceof Operation.Delete && isMissing) {
            note(at.path());
        } else if (operation.value() != null && !Nodes.isValue(at.schema())) {
            PresentTree written = PresentTree.of(
                    present.model(), List.of(new Backend.Reading(at.path(), operation.value())), present.root());
            addEntries(Nodes.with(present, written.tree()), at.path());
        }
    }

    /** In an entry, the containers around a leaf-list come with it. They have the leaves that its condition reads, such as a port's mode. */
    private void addLeafList(Operation.Values edit, Instance at, boolean isMissing) {
        if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST) {
            return;
        }
        if (isMissing) {
            note(Nodes.entityAround(present.model(), at.path())
                    .flatMap(_ -> missingOnTheWay(at.path()).findFirst())
                    .orElse(at)
                    .path());
        } else if (edit.isRemoval() && isAllowed.test(at.path())) {
            Set<String> configured = LeafListValues.sent(at, List.of(present));
            PresentTree.of(present.model(), List.of(new Backend.Reading(at.path(), edit.value())), present.root())
                    .tree()
                    .readNode(at.id())
                    .stream()
                    .flatMap(node -> LeafListValues.texts(at.schema(), node))
                    .filter(value -> !configured.contains(value))
                    .forEach(value -> values.put(at, value));
        }
    }

    private void addEntries(TargetSnapshot written, Path pattern) {
        for (Match node : Nodes.at(written, pattern)) {
            Instance at = node.instance();
            if (Nodes.isEntity(at) && present.read(at.id()).isEmpty()) {
                note(at.path());
            } else if (!Nodes.isValue(at.schema()) && !at.path().hasWildcard()) {
                addEntries(written, at.path().child(PathElement.ANY));
            }
        }
    }

    /** The nodes from the top down to a path that the configuration lacks. */
    private Stream<Instance> missingOnTheWay(Path path) {
        return Stream.iterate(path, at -> !at.isRoot(), Path::parent).toList().reversed().stream()
                .map(at -> PathResolver.logged(present.model(), at))
                .filter(at -> present.read(at.id()).isEmpty());
    }

    private void note(Path place) {
        if (!place.hasWildcard() && isAllowed.test(place)) {
            places.add(place);
        }
    }

    /** Plans the import of what a device has of them, but for what one of the {@code sent} configurations has. */
    public Found at(DeviceConfiguration found, List<TargetSnapshot> sent) {
        TargetSnapshot device = found.snapshot(present);
        List<Instance> taken = ChangedPaths.outermost(List.copyOf(places)).stream()
                .flatMap(place -> Nodes.at(device, place).stream())
                .map(Match::instance)
                .filter(at -> present.read(at.id()).isEmpty()
                        && sent.stream()
                                .allMatch(one -> Nodes.at(one, at.path()).isEmpty())
                        && !at.path().hasWildcard())
                .toList();
        List<Path> paths = new ArrayList<>(Lists.transform(taken, Instance::path));
        List<Operation> operations = new ArrayList<>(
                taken.isEmpty()
                        ? List.of()
                        : ImportPlan.of(found, present, taken).operations());
        Set<Path> merged = leafLists.stream()
                .filter(list -> Nodes.isWithin(list, Set.copyOf(paths)))
                .collect(Collectors.toUnmodifiableSet());
        values.asMap().forEach((at, wanted) -> {
            Set<String> ours = LeafListValues.sent(at, sent);
            List<?> theirs = device.read(at.id()).stream()
                    .flatMap(LeafListValues::values)
                    .filter(value -> wanted.contains(LeafListValues.text(at.schema(), value))
                            && !ours.contains(LeafListValues.text(at.schema(), value)))
                    .toList();
            if (!theirs.isEmpty()) {
                paths.add(at.path());
                byte[] json = Difference.json(at.schema(), LeafLists.node(at.schema(), theirs));
                operations.add(new Operation.Values(present.target(), at.path(), new Value.Json(json, true), false));
            }
        });
        return new Found(paths, operations, merged);
    }
}
