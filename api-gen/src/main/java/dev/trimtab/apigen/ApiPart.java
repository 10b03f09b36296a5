package dev.trimtab.apigen;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one document describes: a node of a model with everything below it, or, where that is too much for one document, the node
 * with its leaves only.
 *
 * @param top the root, or the container or list at which the part begins
 */
public record ApiPart(LoadedModel model, SchemaNode top, boolean whole) {
    /** Most nodes in one document; one node takes about 9 KB of it. */
    static final int NODES_MAX = 2_000;

    /** Parts that together describe the whole model: one if it is small. The first one begins at the root. */
    public static List<ApiPart> of(LoadedModel model) {
        return of(model, NODES_MAX);
    }

    /** The path of {@link #top}, without keys and without the slash before it; empty for the root. */
    public String name() {
        return top.path().toString().substring(1);
    }

    /** Whether a node that stands directly below {@link #top}, or is that, belongs to this part; what is below it then does too. */
    boolean describes(SchemaNode node) {
        return whole || node == top || node.children().isEmpty() || isInAction(node);
    }

    private static boolean isInAction(@Nullable SchemaNode node) {
        return node != null && (node.isParameters() || isInAction(node.parent()));
    }

    static List<ApiPart> of(LoadedModel model, int nodesMax) {
        List<ApiPart> parts = new ArrayList<>();
        divide(model, model.root(), nodesMax, parts);
        return List.copyOf(parts);
    }

    private static void divide(LoadedModel model, SchemaNode top, int nodesMax, List<ApiPart> parts) {
        boolean hasNoUrlsBelow =
                top.kind() == SchemaNode.Kind.LIST && top.keys().isEmpty();
        boolean whole = hasNoUrlsBelow || left(top, nodesMax) >= 0;
        parts.add(new ApiPart(model, top, whole));
        if (!whole) {
            top.children().stream()
                    .filter(child -> !child.children().isEmpty())
                    .forEach(child -> divide(model, child, nodesMax, parts));
        }
    }

    /** What is left of {@code budget} nodes after this one and those below it; counting ends when nothing is left. */
    private static int left(SchemaNode node, int budget) {
        int left = budget - 1;
        for (SchemaNode child : node.children()) {
            if (left < 0) {
                return left;
            }
            left = left(child, left);
        }
        return left;
    }
}
