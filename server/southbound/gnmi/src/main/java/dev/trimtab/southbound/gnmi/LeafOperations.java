package dev.trimtab.southbound.gnmi;

import dev.trimtab.core.vendor.DeviceProfile.Habit;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The difference between two configurations for a device that takes only single leaves: a scalar for each leaf, and deletes of what it has.
 * Source: ADR 162.
 */
final class LeafOperations {
    /** The key that names one value of a leaf-list, as in XPath. */
    static final String VALUE_KEY = ".";

    private final DevicePaths paths;
    private final LoadedModel model;
    private final NormalizedNode before;
    private final NormalizedNode after;
    private final SetRequest.Builder change = SetRequest.newBuilder();
    private final SetRequest.Builder cleanUp = SetRequest.newBuilder();

    /** @throws BackendRefusedException if the device has no way to take the difference */
    LeafOperations(DevicePaths paths, LeafChange trees) throws BackendRefusedException {
        this.paths = paths;
        this.model = trees.model();
        this.before = trees.before();
        this.after = trees.after();
        trees.unfit().forEach(leaf -> change.addDelete(paths.encode(leaf)));
        compareChildren(Instance.root(model), false);
    }

    /** The whole change, for one atomic Set. */
    SetRequest.Builder change() {
        return change;
    }

    /** Deletes the leaves to which {@link #change} has given their defaults, and the entries that it has emptied. */
    SetRequest.Builder cleanUp() {
        return cleanUp;
    }

    /** @param isNew whether the Set creates the node, so that all in it has to be written */
    private void compareChildren(Instance parent, boolean isNew) throws BackendRefusedException {
        for (SchemaNode child : parent.schema().children()) {
            Path path = parent.path().child(PathResolver.pathName(child));
            if (!child.config() || child.isKey() || Annotations.isAt(path)) {
                continue;
            }
            List<Match> old = PathResolver.expand(model, path, before);
            List<Match> next = PathResolver.expand(model, path, after);
            if (child.kind() == Kind.LIST) {
                compareEntries(child, old, next, isNew);
            } else if (!next.isEmpty()) {
                write(old.isEmpty() || isNew ? null : old.getFirst(), next.getFirst());
            } else if (needsDefault(paths, child)) {
                Object value = child.type().parse(child.defaults().getFirst());
                if (isNew || old.isEmpty() || !old.getFirst().node().body().equals(value)) {
                    update(path, child, value);
                }
            } else if (!old.isEmpty()) {
                remove(old.getFirst(), isNew, false);
            }
        }
    }

    /** Whether the device has to be told the default of a leaf that is not set. */
    static boolean needsDefault(DevicePaths paths, SchemaNode node) {
        return node.kind() == Kind.LEAF
                && !node.defaults().isEmpty()
                && node.choices().isEmpty()
                && !hasWhen(node)
                && node.module().matches(paths.profile().vendor().needsDefaults());
    }

    private void compareEntries(SchemaNode list, List<Match> old, List<Match> next, boolean isNew)
            throws BackendRefusedException {
        Map<Path, Match> oldByPath = old.stream().collect(Collectors.toMap(LeafOperations::path, entry -> entry));
        List<Path> oldPaths = old.stream().map(LeafOperations::path).toList();
        List<Path> nextPaths = next.stream().map(LeafOperations::path).toList();
        requireEffectiveOrder(list, names(list, oldPaths), names(list, nextPaths));
        Set<Path> staying = isNew ? Set.of() : staying(list, oldPaths, nextPaths);
        for (Path entry : oldPaths) {
            if (!isNew && !staying.contains(entry)) {
                deleteEntry(list, entry, nextPaths.contains(entry));
            }
        }
        for (Match entry : next) {
            write(staying.contains(path(entry)) ? oldByPath.get(path(entry)) : null, entry);
        }
    }

    /** @param returns whether the Set writes the entry again */
    private void deleteEntry(SchemaNode list, Path entry, boolean returns) throws BackendRefusedException {
        Vendor vendor = paths.profile().vendor();
        for (Map.Entry<String, String> one : vendor.undeletable().entrySet()) {
            if (paths.schema(Path.parse(one.getKey())).filter(list::equals).isPresent()) {
                throw new BackendRefusedException("the device cannot delete " + entry + ". " + one.getValue());
            }
        }
        List<Match> first = vendor.deletedFirst().stream()
                .flatMap(inner -> paths.schema(Path.parse(inner)).stream())
                .map(SchemaNode::path)
                .filter(inner ->
                        !returns && !inner.equals(list.path()) && list.path().contains(inner))
                .flatMap(inner -> PathResolver.expand(model, PathResolver.within(inner, entry), before).stream())
                .toList();
        for (Match inner : first) {
            change.addDelete(encode(path(inner)));
        }
        (first.isEmpty() ? change : cleanUp).addDelete(encode(entry));
    }

    /**
     * Returns the entries or values that need no delete. The device can only append, so in an ordered list all entries after the first
     * misplaced one have to move.
     */
    private static <T> Set<T> staying(SchemaNode list, List<T> old, List<T> next) {
        List<T> common = old.stream().filter(Set.copyOf(next)::contains).toList();
        if (!list.orderedByUser()) {
            return Set.copyOf(common);
        }
        int placed = 0;
        for (T one : common) {
            placed += one.equals(next.get(placed)) ? 1 : 0;
        }
        return Set.copyOf(next.subList(0, placed));
    }

    /** @param old null if the Set creates the node */
    private void write(@Nullable Match old, Match next) throws BackendRefusedException {
        if (old != null && UserOrder.isSame(old.node(), next.node())) {
            return;
        }
        Instance at = next.instance();
        if (at.path().hasWildcard()) {
            throw cannotSend(at.schema(), "its key is a wildcard");
        }
        switch (at.schema().kind()) {
            case LEAF -> update(at.path(), at.schema(), next.node().body());
            case LEAF_LIST ->
                compareValues(
                        at,
                        old == null ? List.of() : LeafListValues.values(old.node()),
                        LeafListValues.values(next.node()));
            case ANYDATA -> throw cannotSend(at.schema(), "it is no leaf");
            case ROOT, CONTAINER, LIST -> {
                int updates = change.getUpdateCount();
                compareChildren(at, old == null);
                if (old == null && Nodes.isEntity(at) && change.getUpdateCount() == updates) {
                    createEmpty(at);
                }
            }
        }
    }

    private void compareValues(Instance list, List<Object> old, List<Object> next) throws BackendRefusedException {
        requireEffectiveOrder(list.schema(), old, next);
        Set<Object> staying = staying(list.schema(), old, next);
        String name = list.path().elements().getLast().name();
        for (Object value : old) {
            if (!staying.contains(value)) {
                var key = Map.of(VALUE_KEY, list.schema().type().canonical(value));
                change.addDelete(encode(list.path().parent().child(new PathElement(name, key))));
            }
        }
        for (Object value : next) {
            if (!staying.contains(value)) {
                update(list.path(), list.schema(), value);
            }
        }
    }

    /**
     * Holo goes on using the value of a deleted leaf that has a default. So such a leaf gets its default first.
     *
     * @param isGone whether the Set deletes an entry around the node, and writes that again
     * @param isInCase whether the node goes with a case, which a default would keep
     */
    private void remove(Match old, boolean isGone, boolean isInCase) throws BackendRefusedException {
        Instance at = old.instance();
        SchemaNode schema = at.schema();
        boolean hasCase = isInCase || !schema.choices().isEmpty();
        if (schema.kind() == Kind.LEAF && !hasCase && !schema.defaults().isEmpty() && !hasWhen(schema)) {
            writeDefault(at.path(), schema);
        } else if (schema.kind() == Kind.CONTAINER && !schema.presence()) {
            for (Match child : PathResolver.expand(model, at.path().child(PathElement.ANY), before)) {
                remove(child, isGone, hasCase);
            }
        } else if (!isGone && schema.kind() == Kind.LEAF_LIST) {
            compareValues(at, LeafListValues.values(old.node()), List.of());
        } else if (!isGone) {
            change.addDelete(encode(at.path()));
        }
    }

    private static boolean hasWhen(SchemaNode leaf) {
        return leaf.effective().getWhenCondition().isPresent();
    }

    /** Creates an empty node. An entry is created by writing its key, and a container by writing the default of one of its leaves. */
    private void createEmpty(Instance at) throws BackendRefusedException {
        if (at.isEntry()) {
            SchemaNode key = at.schema().keyNodes().getFirst();
            String text =
                    Objects.requireNonNull(at.path().elements().getLast().keys().get(key.name()));
            update(at.path().child(PathResolver.pathName(key)), key, key.type().parse(text));
            return;
        }
        SchemaNode leaf = at.schema().children().stream()
                .filter(child -> child.kind() == Kind.LEAF
                        && child.config()
                        && child.choices().isEmpty()
                        && !child.defaults().isEmpty()
                        && !hasWhen(child))
                .findFirst()
                .orElseThrow(() -> cannotSend(at.schema(), "it is empty; set a leaf in it"));
        writeDefault(at.path().child(PathResolver.pathName(leaf)), leaf);
    }

    private void writeDefault(Path path, SchemaNode leaf) throws BackendRefusedException {
        update(path, leaf, leaf.type().parse(leaf.defaults().getFirst()));
        cleanUp.addDelete(encode(path));
    }

    private void update(Path path, SchemaNode leaf, Object value) throws BackendRefusedException {
        change.addUpdateBuilder().setPath(encode(path)).setVal(paths.scalar(leaf, value));
    }

    /** Refuses an order that the device would show in a read, but would not follow. An order that the device has already is accepted. */
    private void requireEffectiveOrder(SchemaNode list, List<?> old, List<?> next) throws BackendRefusedException {
        if (list.orderedByUser() && paths.has(Habit.EVALUATES_BY_NAME) && isSorted(old) && !isSorted(next)) {
            throw new BackendRefusedException(
                    "the device evaluates " + list.path()
                            + " in the alphabetical order of the names, whatever order it is given. Choose names that sort in"
                            + " the order that you want, such as 05, 10 and 20, and insert a new entry at the position of its name. On the command line, give --insert");
        }
    }

    private static boolean isSorted(List<?> values) {
        List<String> names = values.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
        return names.equals(names.stream().sorted().toList());
    }

    private static List<Object> names(SchemaNode list, List<Path> entries) {
        SchemaNode key = list.keyNodes().getFirst();
        return entries.stream()
                .map(entry -> key.type()
                        .parse(Objects.requireNonNull(
                                entry.elements().getLast().keys().get(key.name()))))
                .toList();
    }

    private static Path path(Match node) {
        return node.instance().path();
    }

    private static BackendRefusedException cannotSend(SchemaNode node, String reason) {
        return new BackendRefusedException(
                "the device takes only leaves, and " + node.path() + " cannot be sent because " + reason);
    }

    /** Holo puts keys between double quotes without escaping them, so such a key could name another node. */
    private dev.trimtab.proto.gnmi.Path encode(Path path) throws BackendRefusedException {
        for (PathElement element : path.elements()) {
            if (element.keys().values().stream().anyMatch(key -> key.contains("\""))) {
                throw new BackendRefusedException(
                        "the device cannot address an entry of '" + element.name() + "' that has a double quote");
            }
        }
        return paths.encode(path);
    }
}
