package dev.trimtab.queries.list;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The way from an entry of a list to a leaf in it, such as {@code mbr/uplink}. Through inner lists and leaf-lists it leads to any number of
 * values.
 *
 * @param steps from a child of the entry to the leaf, at least one
 * @param testsSecrets whether it gives secret values too, which are then only compared
 */
record LeafPath(List<SchemaNode> steps, boolean testsSecrets) {

    /**
     * Reads names with slashes between them.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} if the entries have no such leaf
     */
    static LeafPath of(Instance list, String text) {
        return of(list, text, false);
    }

    /** The same for a stored rule, which may test a leaf that has been marked since. */
    static LeafPath of(Instance list, String text, boolean testsSecrets) {
        List<SchemaNode> steps = new ArrayList<>();
        SchemaNode node = list.schema();
        for (String name : text.split("/", -1)) {
            SchemaNode child = name.isEmpty() ? null : node.child(name);
            if (child == null) {
                throw malformed(list, "'" + text + "' names nothing in the entries of " + list.path());
            }
            steps.add(child);
            node = child;
        }
        if (node.kind() != Kind.LEAF && node.kind() != Kind.LEAF_LIST) {
            throw malformed(list, "'" + text + "' is no leaf");
        }
        if (testsSecrets ? node.isSecretInYang() : node.isSecret()) {
            throw malformed(list, "'" + text + "' is secret: nothing is filtered or sorted by it");
        }
        return new LeafPath(List.copyOf(steps), testsSecrets);
    }

    static RuntimeException malformed(Instance list, String message) {
        return new Failure.Malformed(list.path(), message).asException();
    }

    SchemaNode leaf() {
        return steps.getLast();
    }

    /** Whether an entry never has more than one value there. */
    boolean isSingle() {
        return steps.stream().noneMatch(step -> step.kind() == Kind.LIST || step.kind() == Kind.LEAF_LIST);
    }

    /** Whether {@code test} holds for one of the values that {@code sight} shows in an entry. */
    boolean any(VisibleList sight, DataContainerNode entry, Predicate<Object> test) {
        Path path = sight.seesEverything() ? null : sight.path(entry);
        return new Search(sight, test).below(entry, 0, path, sight.id(entry));
    }

    boolean isState() {
        return !leaf().config();
    }

    /** Whether the reader would see every value that an entry has there. It does not depend on the values. */
    boolean isReadable(VisibleList sight, DataContainerNode entry) {
        Path path = sight.path(entry);
        for (SchemaNode step : steps) {
            path = path.child(PathResolver.pathName(step));
            if (step.kind() == Kind.LIST) {
                return sight.visibility().seesAllOf(path);
            }
            if (!step.isKey() && !sight.visibility().visible(path)) {
                return false;
            }
        }
        return true;
    }

    /** All values in canonical form; null if there is none. */
    @Nullable String text(VisibleList sight, DataContainerNode entry) {
        List<String> all = new ArrayList<>();
        any(sight, entry, value -> {
            all.add(leaf().type().canonical(value));
            return false;
        });
        return all.isEmpty() ? null : String.join(", ", all);
    }

    /** One value; null if there is none. */
    @Nullable Object first(VisibleList sight, DataContainerNode entry) {
        var found = new Object[1];
        any(sight, entry, value -> {
            found[0] = value;
            return true;
        });
        return found[0];
    }

    private final class Search {
        private final VisibleList sight;
        private final Predicate<Object> test;

        private Search(VisibleList sight, Predicate<Object> test) {
            this.sight = sight;
            this.test = test;
        }

        /** A filter, an order or a column would tell a secret that the leaf holds. */
        private boolean isHidden(
                SchemaNode leaf, @Nullable DataContainerNode parent, NormalizedNode node, @Nullable Path path) {
            return !testsSecrets
                    && !sight.visibility().equals(Visibility.ALL)
                    && HeldSecrets.in(leaf, parent, node)
                    && (path == null || !sight.visibility().reveals(path));
        }

        /**
         * Searches below a node.
         *
         * @param parent null for a container that only defaults make exist
         * @param path of the parent; null if nothing is hidden
         * @param id of the parent; null if no default below it depends on a condition
         */
        private boolean below(
                @Nullable DataContainerNode parent,
                int index,
                @Nullable Path path,
                @Nullable YangInstanceIdentifier id) {
            SchemaNode step = steps.get(index);
            Path child = path == null ? null : path.child(PathResolver.pathName(step));
            if (child != null
                    && !step.isKey()
                    && step.kind() != Kind.LIST
                    && !sight.visibility().visible(child)) {
                return false;
            }
            NormalizedNode node = Places.child(parent, step);
            if (node == null) {
                return isByDefault(parent, step, id) && byDefault(step, index, child, id);
            }
            return switch (step.kind()) {
                case LEAF -> !isHidden(step, parent, node, child) && test.test(node.body());
                case LEAF_LIST ->
                    !isHidden(step, parent, node, child)
                            && Places.values(node).stream().anyMatch(test);
                case LIST -> entries(step, node, index, child, id);
                default -> below((DataContainerNode) node, index + 1, child, inside(id, step));
            };
        }

        private boolean entries(
                SchemaNode list,
                NormalizedNode node,
                int index,
                @Nullable Path path,
                @Nullable YangInstanceIdentifier id) {
            YangInstanceIdentifier place = inside(id, list);
            for (DataContainerNode entry : Places.entries(node)) {
                Path ofEntry = path == null ? null : VisibleList.path(path, list, entry);
                boolean seen = ofEntry == null || sight.visibility().visible(ofEntry);
                YangInstanceIdentifier ofId =
                        place != null && entry instanceof MapEntryNode keyed ? place.node(keyed.name()) : null;
                if (seen && below(entry, index + 1, ofEntry, ofId)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isByDefault(
                @Nullable DataContainerNode parent, SchemaNode step, @Nullable YangInstanceIdentifier id) {
            Existence existence = sight.existence();
            return step.hasDefaultsBelow()
                    && !existence.equals(Existence.STORED)
                    && Places.caseAllowsDefault(parent, step)
                    && (id == null || !existence.isConditional(step) || existence.allows(id, step));
        }

        private boolean byDefault(
                SchemaNode step, int index, @Nullable Path path, @Nullable YangInstanceIdentifier id) {
            return switch (step.kind()) {
                case LEAF -> test.test(Places.defaultNode(step).body());
                case LEAF_LIST ->
                    Places.values(Places.defaultNode(step)).stream().anyMatch(test);
                case CONTAINER -> !step.presence() && below(null, index + 1, path, inside(id, step));
                default -> false;
            };
        }

        private static @Nullable YangInstanceIdentifier inside(@Nullable YangInstanceIdentifier id, SchemaNode step) {
            if (id == null) {
                return null;
            }
            YangInstanceIdentifier inside = id;
            for (ChoiceStep choice : step.choices()) {
                inside = inside.node(choice.id());
            }
            return inside.node(step.id());
        }
    }

    /** Returns the path of the leaf in the entries at a path. */
    Path below(Path list) {
        List<PathElement> whole = leaf().path().elements();
        return list.append(new Path(whole.subList(Math.min(list.elements().size(), whole.size()), whole.size())));
    }
}
