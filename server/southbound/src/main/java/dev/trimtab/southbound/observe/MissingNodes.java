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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.model.api.ElementCountConstraint;
import org.opendaylight.yangtools.yang.model.api.ElementCountConstraintAware;

/** The nodes that some operations refer to and that a configuration lacks, and the import of those that a device has. Not thread-safe. */
public final class MissingNodes {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:\\.\\.|-)(\\d{1,9})");

    private final TargetSnapshot present;
    private final Predicate<Path> isAllowed;
    /** Entries and other nodes, and ordered lists as a whole. */
    private final Set<Path> places = new LinkedHashSet<>();
    /** The values to import by themselves if the device has them. */
    private final SetMultimap<Instance, String> values = LinkedHashMultimap.create();

    /** All values that are added or removed. A leaf-list's other values are not imported, so they remain the colleagues'. */
    private final SetMultimap<Instance, String> named = LinkedHashMultimap.create();

    private final SetMultimap<Instance, String> removed = LinkedHashMultimap.create();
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
        return leafLists.containsAll(places);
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
        if (operation instanceof Operation.Values edit) {
            if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST) {
                return;
            }
            leafLists.add(at.path());
            List<String> texts = texts(edit, at).toList();
            named.putAll(at, texts);
            removed.putAll(at, edit.isRemoval() ? texts : List.of());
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
        Instance first = Nodes.entityAround(present.model(), at.path())
                .flatMap(_ -> missingOnTheWay(at.path()).findFirst())
                .orElse(at);
        if (isMissing && (!first.path().equals(at.path()) || !isDivisible(at))) {
            note(first.path());
        } else if ((isMissing || edit.isRemoval()) && isAllowed.test(at.path())) {
            Set<String> configured = LeafListValues.sent(at, List.of(present));
            texts(edit, at).filter(value -> !configured.contains(value)).forEach(value -> values.put(at, value));
        }
    }

    /** Whether some of a leaf-list's values can be configured without the others. */
    private static boolean isDivisible(Instance list) {
        return list.schema().defaults().isEmpty()
                && !(list.schema().effective() instanceof ElementCountConstraintAware counted
                        && counted.getElementCountConstraint()
                                        .map(ElementCountConstraint::getMinElements)
                                        .orElse(0)
                                > 0);
    }

    private Stream<String> texts(Operation.Values edit, Instance at) {
        return PresentTree.of(present.model(), List.of(new Backend.Reading(at.path(), edit.value())), present.root())
                .tree()
                .readNode(at.id())
                .stream()
                .flatMap(node -> LeafListValues.texts(at.schema(), node));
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
                .filter(list -> Nodes.isWithin(list, Set.copyOf(paths))
                        || Nodes.at(present, list).isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        named.asMap().forEach((at, wanted) -> {
            if (isDivisible(at) && Nodes.isWithin(at.path(), Set.copyOf(paths))) {
                edit(device, at, value -> !wanted.contains(value), true).ifPresent(operations::add);
            }
        });
        values.asMap().forEach((at, wanted) -> {
            Set<String> ours = LeafListValues.sent(at, sent);
            if (!Nodes.isWithin(at.path(), Set.copyOf(paths))) {
                edit(device, at, value -> wanted.contains(value) && !ours.contains(value), false)
                        .ifPresent(operation -> {
                            paths.add(at.path());
                            operations.add(operation);
                        });
            }
        });
        return new Found(paths, operations, merged);
    }

    /** Adds or removes some of the values that a device has in a leaf-list; empty if it has none of them. */
    private Optional<Operation> edit(TargetSnapshot device, Instance at, Predicate<String> which, boolean isRemoval) {
        List<?> some = device.read(at.id()).stream()
                .flatMap(LeafListValues::values)
                .filter(value -> which.test(LeafListValues.text(at.schema(), value)))
                .toList();
        return Optional.of(some)
                .filter(all -> !all.isEmpty())
                .map(all -> new Operation.Values(
                        present.target(),
                        at.path(),
                        new Value.Json(Difference.json(at.schema(), LeafLists.node(at.schema(), all)), true),
                        isRemoval));
    }

    /** Why some edits of leaf-lists would not do what they seem to at a device; empty if they would. */
    public Optional<String> mistake(TargetSnapshot device, List<Operation> all) {
        Stream<String> absent = named.keySet().stream()
                .flatMap(list ->
                        missingOnTheWay(list.path()).filter(Instance::isEntry).limit(1))
                .filter(entry ->
                        places.contains(entry.path()) && device.read(entry.id()).isEmpty())
                .filter(_ -> all.stream().allMatch(one -> one.value() == null || one instanceof Operation.Values))
                .map(entry -> "neither the configuration nor the device has " + entry.path()
                        + "; check its name, or set the entry first");
        Stream<String> inRange = removed.entries().stream()
                .flatMap(one -> device.read(one.getKey().id()).stream()
                        .flatMap(list -> LeafListValues.texts(one.getKey().schema(), list))
                        .filter(range -> includes(range, one.getValue()) && !removed.containsEntry(one.getKey(), range))
                        .map(range -> one.getValue() + " is a part of the value " + range + " in "
                                + one.getKey().path()
                                + "; remove that range, and add its other parts in the same change"));
        return Stream.concat(absent, inRange).findFirst();
    }

    /** Models write a range of VLANs as {@code 20..29} or {@code 20-29}. */
    private static boolean includes(String range, String value) {
        Matcher bounds = RANGE.matcher(range);
        return bounds.matches()
                && value.matches("\\d{1,9}")
                && Integer.parseInt(bounds.group(1)) <= Integer.parseInt(value)
                && Integer.parseInt(value) <= Integer.parseInt(bounds.group(2));
    }
}
