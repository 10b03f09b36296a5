package dev.trimtab.engine.schema;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.DistinctNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Refuses keys that were chosen to have the same hash code. A map looks through all of them for each one, so that thirty thousand keep a
 * processor busy for minutes, at each start again.
 */
public final class HashCollisions {
    /** More than a list has by chance: numbers in two keys come to it in a full square of a million entries. */
    public static final int MAX = 1_000;

    private HashCollisions() {}

    /**
     * Checks the entries of what is to become one list.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}
     */
    public static void check(SchemaNode list, List<MapEntryNode> entries) {
        check(list, entries.size(), () -> entries.stream().map(MapEntryNode::name));
    }

    /**
     * Checks the values of what is to become a leaf-list.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}
     */
    public static void checkValues(SchemaNode leafList, Collection<?> values) {
        check(
                leafList,
                values.size(),
                () -> values.stream().map(value -> new NodeWithValue<>(leafList.qname(), value)));
    }

    private static void check(SchemaNode schema, int size, Supplier<Stream<PathArgument>> names) {
        if (size <= MAX) {
            return;
        }
        int[] hashes = names.get().mapToInt(PathArgument::hashCode).sorted().toArray();
        for (int i = MAX; i < hashes.length; i++) {
            int hash = hashes[i];
            // Equal names, which are told as such elsewhere, share theirs too.
            if (hash == hashes[i - MAX]
                    && names.get()
                                    .filter(name -> name.hashCode() == hash)
                                    .map(PathArgument::toString)
                                    .distinct()
                                    .count()
                            > MAX) {
                throw tooMany(schema.path());
            }
        }
    }

    /**
     * Checks the entries that a write makes, on the way to its value and in it, against those that their lists have already: keys can
     * come in several requests.
     *
     * @param root the whole tree before the write
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}
     */
    public static void check(Instance at, NormalizedNode written, NormalizedNode root) {
        SchemaNode schema = at.schema().root();
        NormalizedNode stored = root;
        for (PathArgument step : at.id().getPathArguments()) {
            if (step instanceof NodeIdentifierWithPredicates key) {
                checkRoom(schema, key, stored);
            } else {
                schema = below(schema, step);
            }
            stored = NormalizedNodes.getDirectChild(stored, step).orElse(null);
            if (stored == null) {
                return;
            }
        }
        check(schema, written, stored);
    }

    private static void check(SchemaNode schema, NormalizedNode written, NormalizedNode stored) {
        if (written instanceof DistinctNodeContainer<?, ?> node
                && !(written instanceof LeafSetNode<?>)
                && written.getClass() == stored.getClass()) {
            for (NormalizedNode child : node.body()) {
                if (child.name() instanceof NodeIdentifierWithPredicates key) {
                    checkRoom(schema, key, stored);
                }
                NormalizedNodes.getDirectChild(stored, child.name())
                        .ifPresent(present -> check(below(schema, child.name()), child, present));
            }
        }
    }

    /** A choice, and an entry, has the schema of what it is in. */
    private static SchemaNode below(SchemaNode schema, PathArgument step) {
        SchemaNode child = step instanceof NodeIdentifierWithPredicates ? null : schema.child(step.getNodeType());
        return child == null ? schema : child;
    }

    private static void checkRoom(SchemaNode list, NodeIdentifierWithPredicates key, NormalizedNode stored) {
        var entries = (MapNode) stored;
        if (entries.size() >= MAX && entries.childByArg(key) == null && Probe.colliding(list, key, entries) >= MAX) {
            throw tooMany(list.path());
        }
    }

    private static RuntimeException tooMany(Path list) {
        return new Failure.Malformed(
                        list,
                        "more than " + MAX + " entries of " + list
                                + " have keys or values with the same hash code; choose others")
                .asException();
    }

    /** Stands in for a key value, has its hash code and equals none; counts the values that it is held against. */
    private static final class Probe {
        private final int hash;
        private int comparisons;

        private Probe(Object value) {
            this.hash = value.hashCode();
        }

        /** How many keys of a list have the hash code of {@code key}: a map compares it with each of them. */
        static int colliding(SchemaNode list, NodeIdentifierWithPredicates key, MapNode stored) {
            Object[] values = key.values().toArray();
            var probe = new Probe(values[0]);
            values[0] = probe;
            stored.childByArg(PathResolver.entryId(list, values));
            return probe.comparisons;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            comparisons++;
            return this == other;
        }
    }
}
