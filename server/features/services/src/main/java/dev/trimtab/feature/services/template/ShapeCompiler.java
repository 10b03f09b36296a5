package dev.trimtab.feature.services.template;

import static java.util.Objects.requireNonNull;

import dev.trimtab.document.DocumentException;
import dev.trimtab.document.Node;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Checks the path and the value of one rule against the model of its target. */
final class ShapeCompiler {
    private final Expressions expressions;
    private final XSchema context;
    private final Set<SchemaNode> writes = new LinkedHashSet<>();
    private boolean endsInOrderedList;

    ShapeCompiler(Expressions expressions, XSchema context) {
        this.expressions = expressions;
        this.context = context;
    }

    Set<SchemaNode> writes() {
        return writes;
    }

    boolean endsInOrderedList() {
        return endsInOrderedList;
    }

    List<Shape> compile(SchemaNode root, Node path, Node value) {
        List<PathTemplate> elements = PathTemplate.parse(Members.text(path), path.line());
        List<Shape> shapes =
                elements.isEmpty() ? children(root, value, false) : along(root, elements, path.line(), value);
        if (writes.isEmpty()) {
            throw new DocumentException(path.line(), "the rule writes nothing; give it a 'value'");
        }
        return shapes;
    }

    private List<Shape> along(SchemaNode parent, List<PathTemplate> path, int line, Node value) {
        PathTemplate element = path.getFirst();
        SchemaNode node = child(parent, element.name(), line);
        boolean isLast = path.size() == 1;
        endsInOrderedList = isLast && node.orderedByUser();
        if (isLast && element.keys().isEmpty()) {
            return shapes(node, value);
        }
        if (!element.keys().keySet().equals(Set.copyOf(node.keys()))) {
            throw new DocumentException(
                    line, node.path() + (node.keys().isEmpty() ? " has no keys" : " needs the keys " + node.keys()));
        }
        List<Text> keys = node.keyNodes().stream()
                .map(key -> text(key, requireNonNull(element.keys().get(key.name())), line))
                .toList();
        return List.of(
                isLast
                        ? claimed(node, keys, 0, children(node, value, false))
                        : new Shape.Inner(
                                node, keys, false, 0, along(node, path.subList(1, path.size()), line, value)));
    }

    private static SchemaNode child(SchemaNode parent, String name, int line) {
        SchemaNode child = name.startsWith(Annotations.NAME) ? null : parent.child(name);
        if (child == null) {
            throw new DocumentException(
                    line, parent.ambiguity(name).orElse(parent.path() + " has no node '" + name + "'"));
        }
        if (!child.config()) {
            throw new DocumentException(line, child.path() + " is state, and cannot be written");
        }
        if (child.isKey()) {
            throw new DocumentException(line, "the key " + child.path() + " is given in the path already");
        }
        return child;
    }

    private List<Shape> children(SchemaNode parent, Node value, boolean hasKeys) {
        List<Shape> shapes = new ArrayList<>();
        Members.mapping(value, "the value of " + parent.path()).forEach((name, member) -> {
            if (!hasKeys || !parent.keys().contains(name)) {
                shapes.addAll(shapes(child(parent, name, member.line()), member));
            }
        });
        return shapes;
    }

    private List<Shape> shapes(SchemaNode node, Node value) {
        return switch (node.kind()) {
            case LEAF -> {
                writes.add(node);
                yield List.of(new Shape.Leaf(node, "/" + PathResolver.pathName(node), text(node, value)));
            }
            case LEAF_LIST -> List.of(leafList(node, value));
            case LIST -> entries(node, Members.items(value, "the value of " + node.path()));
            case CONTAINER ->
                List.of(
                        node.presence()
                                ? claimed(node, List.of(), 0, children(node, value, false))
                                : new Shape.Inner(node, List.of(), false, 0, children(node, value, false)));
            case ANYDATA, ROOT ->
                throw new DocumentException(
                        value.line(), node.path() + " has no schema, so a template cannot write it");
        };
    }

    private Shape leafList(SchemaNode node, Node value) {
        if (node.isSecret()) {
            throw new DocumentException(value.line(), "a template cannot write the secret leaf-list " + node.path());
        }
        writes.add(node);
        List<Node> items = Members.oneOrMore(value);
        return new Shape.LeafList(
                node, items.stream().map(item -> text(node, item)).toList());
    }

    private List<Shape> entries(SchemaNode list, List<Node> items) {
        List<Shape> entries = new ArrayList<>();
        for (Node item : items) {
            var members = new Members(item.line(), Members.mapping(item, "an entry of " + list.path()));
            List<Text> keys = list.keyNodes().stream()
                    .map(key -> text(key, members.require(key.name())))
                    .toList();
            entries.add(claimed(list, keys, entries.size(), children(list, item, true)));
        }
        return entries;
    }

    private Shape claimed(SchemaNode node, List<Text> keys, int position, List<Shape> children) {
        writes.add(node);
        writes.addAll(node.keyNodes());
        return new Shape.Inner(node, keys, true, position, children);
    }

    private Text text(SchemaNode leaf, Node value) {
        boolean isEmpty = leaf.type().resolved().base() == LeafType.Base.EMPTY
                && value instanceof Node.Sequence(var _, List<Node> items)
                && items.size() == 1
                && items.getFirst().isNull();
        return text(leaf, isEmpty ? "" : Members.text(value), value.line());
    }

    private Text text(SchemaNode leaf, String source, int line) {
        Text text = expressions.text(source, line, context, leaf);
        if (text.expressions().isEmpty() && leaf.isSecret()) {
            throw new DocumentException(
                    line,
                    leaf.path() + " is a secret, and a template is not; take it from a secret leaf of the instance");
        }
        try {
            if (text.expressions().isEmpty()) {
                leaf.type().parse(text.literals().getFirst());
            }
            return text;
        } catch (InvalidValueException e) {
            throw new DocumentException(line, leaf.path() + ": " + e.message());
        }
    }
}
