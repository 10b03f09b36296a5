package dev.trimtab.engine.schema;

import com.google.common.base.Splitter;
import dev.trimtab.model.PathElement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a model's settings call secret, beside the marks in its YANG.
 *
 * @param known what the vendors' files add to the recogniser
 * @param secret schema paths, in which {@code *} is any node and {@code ...} any number of nodes
 * @param open such paths of nodes that the defaults leave alone
 */
public record SecretPaths(Defaults defaults, List<VendorSecrets> known, Set<String> secret, Set<String> open) {

    /** What is taken for a secret without a mark. */
    public enum Defaults {
        NAMES_AND_VALUES,
        VALUES,
        NOTHING
    }

    /** Those of a model without settings, whose YANG marks its secret leaves. */
    public static final SecretPaths NONE = new SecretPaths(Defaults.VALUES, List.of(), Set.of(), Set.of());

    public SecretPaths {
        secret = Set.copyOf(secret);
        open = Set.copyOf(open);
        known = List.copyOf(known);
    }

    /** The defaults, with no path of their own. */
    public static SecretPaths byDefault(List<VendorSecrets> known) {
        return new SecretPaths(Defaults.NAMES_AND_VALUES, known, Set.of(), Set.of());
    }

    /** The value of the setting {@code default-secrets}. */
    public boolean hasDefaults() {
        return defaults != Defaults.NOTHING;
    }

    /** The nodes at and below which the defaults find nothing. */
    Set<SchemaNode> openIn(SchemaNode root) {
        return hasDefaults() ? findAll(root, open) : Set.of(root);
    }

    static Set<SchemaNode> findAll(SchemaNode root, Set<String> paths) {
        return paths.stream().flatMap(path -> find(root, path).stream()).collect(Collectors.toSet());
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
