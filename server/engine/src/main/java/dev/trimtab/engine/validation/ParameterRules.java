package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.engine.xpath.XSchemaBuilder;
import dev.trimtab.engine.xpath.XTree;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.api.schema.builder.DataContainerNodeBuilder;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * The constraints of the input or the output of one action; thread-safe.
 *
 * <p>They are checked in a tree of the target's configuration and state in which the parameters are a child of the action's node. Source: RFC
 * 7950 sections 6.4.1, 7.14.2 and 7.14.3.
 */
public final class ParameterRules {
    private final XSchema root;
    private final RuleIndex index;
    private final boolean readsData;

    /** @throws ModelLoadException for an expression that cannot be compiled */
    ParameterRules(LoadedModel model, SchemaNode parameters) {
        root = XSchemaBuilder.around(parameters, model.schema());
        XSchema own = Identifiers.all(root)
                .filter(node -> node.node().equals(parameters))
                .findFirst()
                .orElseThrow();
        var xpaths = new XPathCompiler(model);
        index = RuleCompiler.compile(own, model.schema(), xpaths);
        readsData = index.readsOutside(own);
        if (readsData) {
            // They decide which defaults of the configuration are in use.
            Identifiers.all(root)
                    .filter(node -> node.canBeImplicit() && node.node().config() && !node.isWithin(own))
                    .forEach(node -> WhenRules.of(node, xpaths));
        }
        ModelLoadException.refuseFaults(model.description(), xpaths.omissions());
    }

    /**
     * What checking gave.
     *
     * @param existence says which defaults of the parameters are in use; for one thread
     */
    public record Checked(List<Violation> violations, Existence existence) {}

    /**
     * Checks the parameters of one call.
     *
     * @param at their place, below a node that exists
     * @param data the root of the target's configuration and state; only asked for if a constraint reads it
     */
    public Checked check(Instance at, NormalizedNode parameters, Supplier<NormalizedNode> data) {
        NormalizedNode whole =
                with(readsData ? data.get() : null, root.node().id(), at.id().getPathArguments(), parameters);
        XNode cursor = new XTree(root, whole).root();
        var report = new Report();
        var tree = new WholeTree(index, cursor, report);
        ConstraintIndexes indexes = tree.indexes();
        tree.check(indexes);
        Set<SchemaNode> conditional = index.implied().conditional();
        return new Checked(report.toVerdict(indexes).violations(), new TreeExistence(conditional, cursor));
    }

    /** A copy of {@code node}, or a new node of that name, with {@code added} at the end of {@code way}. Only cursors read it. */
    private static NormalizedNode with(
            @Nullable NormalizedNode node, PathArgument name, List<PathArgument> way, NormalizedNode added) {
        if (way.isEmpty()) {
            return added;
        }
        PathArgument next = way.getFirst();
        NormalizedNode old =
                node == null ? null : NormalizedNodes.getDirectChild(node, next).orElse(null);
        NormalizedNode child = with(old, next, way.subList(1, way.size()), added);
        if (child instanceof MapEntryNode entry) {
            var list = ImmutableNodes.newUserMapBuilder().withNodeIdentifier((NodeIdentifier) name);
            if (node instanceof MapNode entries) {
                entries.body().forEach(list::withChild);
            }
            return list.withChild(entry).build();
        }
        DataContainerNodeBuilder<?, ?> container = withKeys(name);
        if (node instanceof DataContainerNode children) {
            children.body().forEach(container::withChild);
        }
        return container.withChild((DataContainerChild) child).build();
    }

    private static DataContainerNodeBuilder<?, ?> withKeys(PathArgument name) {
        if (!(name instanceof NodeIdentifierWithPredicates keys)) {
            return ImmutableNodes.newContainerBuilder().withNodeIdentifier((NodeIdentifier) name);
        }
        var entry = ImmutableNodes.newMapEntryBuilder().withNodeIdentifier(keys);
        keys.entrySet().forEach(key -> entry.withChild(ImmutableNodes.leafNode(key.getKey(), key.getValue())));
        return entry;
    }
}
