package dev.trimtab.engine.schema;

import com.google.common.base.Splitter;
import dev.trimtab.model.PathElement;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What a model's settings call secret, beside the marks in its YANG.
 *
 * @param defaults whether the known secrets of standards and vendors are marked
 * @param secret schema paths, in which {@code *} is any node and {@code ...} any number of nodes
 * @param open such paths of nodes that the defaults leave alone
 */
public record SecretPaths(boolean defaults, Set<String> secret, Set<String> open) {

    public static final SecretPaths NONE = new SecretPaths(false, Set.of(), Set.of());

    /** Those of an added model that says nothing. */
    public static final SecretPaths DEFAULT = new SecretPaths(true, Set.of(), Set.of());

    public SecretPaths {
        secret = Set.copyOf(secret);
        open = Set.copyOf(open);
    }

    /** The nodes that a path names, from {@code start}. A name without a module stands for that of any module, and {@code ..} for the parent. */
    public static Set<SchemaNode> find(SchemaNode start, String path) {
        Set<SchemaNode> found = Set.of(start);
        for (String step : Splitter.on('/').omitEmptyStrings().trimResults().split(path)) {
            Set<SchemaNode> next = new HashSet<>();
            for (SchemaNode node : found) {
                switch (step) {
                    case PathElement.ANY_DEPTH -> addAll(node, next);
                    case ".." -> Optional.ofNullable(node.parent()).ifPresent(next::add);
                    default ->
                        node.children().stream()
                                .filter(child -> step.equals(PathElement.ANY)
                                        || step.equals(child.name())
                                        || step.equals(child.qualifiedName()))
                                .forEach(next::add);
                }
            }
            found = next;
        }
        return found;
    }

    private static void addAll(SchemaNode node, Set<SchemaNode> all) {
        if (all.add(node)) {
            node.children().forEach(child -> addAll(child, all));
        }
    }
}
