package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.EvaluationException;
import dev.trimtab.engine.xpath.UnsupportedXPathException;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.yang.Omissions;
import java.util.List;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;

/** Follows the leafrefs of one configuration that require an instance. Not thread-safe. */
public final class ReferredNodes {
    private final XPathCompiler compiler;
    private final XNode root;

    public ReferredNodes(ServedModel served, NormalizedNode root) {
        this.compiler = new XPathCompiler(served.model(), new Omissions());
        this.root = served.validator().cursor(root);
    }

    /** Whether a node is a leaf or a leaf-list with such a type. */
    public static boolean canRefer(SchemaNode node) {
        return (node.kind() == SchemaNode.Kind.LEAF || node.kind() == SchemaNode.Kind.LEAF_LIST)
                && leafrefs(node.type()).findAny().isPresent();
    }

    /** The nodes that the values of a leaf or a leaf-list refer to, as far as they exist. */
    public List<Instance> of(Instance at) {
        return values(at).stream().flatMap(this::referred).map(Paths::instance).toList();
    }

    /** Whether one of its values refers to nothing. */
    public boolean dangles(Instance at) {
        return values(at).stream().anyMatch(value -> referred(value).findAny().isEmpty());
    }

    private List<XNode> values(Instance at) {
        XNode first = Identifiers.find(root, at.id());
        XNode parent = first == null ? null : first.parent();
        return first == null || parent == null ? List.of() : parent.children(first.schema());
    }

    private Stream<XNode> referred(XNode value) {
        return leafrefs(value.schema().node().type()).flatMap(type -> {
            try {
                value.tree().beginEvaluation();
                return compiler.referred(value, type).stream().limit(1);
            } catch (UnsupportedXPathException | EvaluationException _) {
                return Stream.empty(); // validation reports it
            } finally {
                value.tree().endEvaluation();
            }
        });
    }

    private static Stream<LeafrefTypeDefinition> leafrefs(LeafType type) {
        return type.definition() instanceof LeafrefTypeDefinition leafref
                ? Stream.of(leafref).filter(LeafrefTypeDefinition::requireInstance)
                : type.members().stream().flatMap(ReferredNodes::leafrefs);
    }
}
