package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Shape;
import dev.trimtab.feature.services.template.Text;
import dev.trimtab.model.PathElement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fills the placeholders of a rule's shapes.
 *
 * @param out gets each claim
 */
record ShapeFiller(
        XNode context, InstanceScope scope, int order, Rule.Output output, Claim.Claimant by, Consumer<Claim> out) {

    void fill() {
        fill(
                "",
                output.shapes(),
                output.ownedList() != null
                        && requireNonNull(output.ownedList().parent()).parent() == null);
    }

    private void fill(String parent, List<Shape> shapes, boolean hasOwnedList) {
        if (hasOwnedList) {
            out.accept(Claim.ofList(
                    new NodeKey(parent, "/" + PathResolver.pathName(requireNonNull(output.ownedList()))), by));
        }
        for (Shape shape : shapes) {
            switch (shape) {
                case Shape.Leaf(SchemaNode leaf, String name, Text text) -> {
                    var node = new NodeKey(parent, name);
                    int secrets = scope.secretsRead();
                    text.find(context, scope).ifPresent(value -> {
                        requireAsSecret(node, leaf, text, value, secrets);
                        out.accept(new Claim(node, canonical(leaf, text, value), by));
                    });
                }
                case Shape.LeafList leafList -> fillValues(parent, leafList);
                case Shape.Inner inner -> fillInner(parent, inner);
            }
        }
    }

    private void fillValues(String parent, Shape.LeafList shape) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < shape.values().size(); i++) {
            Text text = shape.values().get(i);
            int secrets = scope.secretsRead();
            for (String given : text.all(context, scope)) {
                requireAsSecret(null, shape.schema(), text, given, secrets);
                String value = canonical(shape.schema(), text, given);
                if (seen.add(value)) {
                    claim(
                            NodeKey.ofValue(parent, shape.schema(), value),
                            shape.schema(),
                            seen.size(),
                            shape.series().get(i));
                }
            }
        }
    }

    private void fillInner(String parent, Shape.Inner shape) {
        NodeKey node = member(parent, shape.schema(), shape.keys());
        if (shape.isClaimed()) {
            claim(node, shape.schema(), shape.position(), shape.series());
        }
        fill(
                node.toString(),
                shape.children(),
                output.ownedList() != null
                        && shape.schema().equals(output.ownedList().parent()));
    }

    private NodeKey member(String parent, SchemaNode schema, List<Text> texts) {
        if (schema.kind() == SchemaNode.Kind.LEAF_LIST) {
            return NodeKey.ofValue(
                    parent,
                    schema,
                    canonical(schema, texts.getFirst(), texts.getFirst().require(context, scope)));
        }
        Map<String, String> keys = new HashMap<>();
        for (Text text : texts) {
            SchemaNode key = schema.keyNodes().get(keys.size());
            int secrets = scope.secretsRead();
            String given = text.require(context, scope);
            requireAsSecret(null, key, text, given, secrets);
            String value = canonical(key, text, given);
            if (value.equals(PathElement.ANY)) {
                throw text.fault("is '*', which cannot be a key");
            }
            keys.put(key.name(), value);
        }
        return NodeKey.of(parent, new PathElement(PathResolver.pathName(schema), keys));
    }

    private void claim(NodeKey node, SchemaNode schema, int position, int series) {
        if (!schema.orderedByUser()) {
            out.accept(new Claim(node, "", by));
            return;
        }
        String sortKey = SortKeys.of(order, position);
        Rule.Neighbour neighbour = output.neighbour();
        if (neighbour != null && neighbour.list().equals(schema)) {
            sortKey += new SortKeys.Side(neighbour.isBefore(), member(node.parent(), schema, neighbour.keys())).text();
        }
        out.accept(new Claim(
                node, sortKey, series == Shape.FIXED ? "" : SortKeys.rank(series, scope.positions(), position), by));
    }

    /**
     * Refuses a public value that was made of a secret which only its value makes one. The compiler knows the other secrets.
     *
     * @param node null if the entry around the leaf does not matter
     * @param secretsBefore how many secrets had been read before the value was made
     */
    private void requireAsSecret(@Nullable NodeKey node, SchemaNode leaf, Text text, String value, int secretsBefore) {
        if ((scope.secretsRead() > secretsBefore || (!text.expressions().isEmpty() && scope.repeatsSecret(value)))
                && !leaf.isSecret()
                && !leaf.isMarked()
                && !HeldSecrets.is(leaf, node == null ? leaf.path() : node.path(), value)) {
            throw text.fault("reads a secret, which every reader would see in " + leaf.path());
        }
    }

    private String canonical(SchemaNode leaf, Text text, String value) {
        LeafType type = leaf.type();
        try {
            String canonical = type.canonical(type.normalize(type.parse(value)));
            return canonical.equals(value) ? value : canonical; // the claims on a constant share its text
        } catch (InvalidValueException e) {
            boolean mayBeHidden =
                    leaf.isSecret() || leaf.isMarked() || !scope.read().isEmpty();
            throw text.fault(
                    "does not fit " + leaf.path() + (mayBeHidden ? " (" + e.rule() + ")" : ": " + e.message()));
        }
    }
}
