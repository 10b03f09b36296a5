package dev.trimtab.claims;

import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Map;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Names a node that can be claimed: a leaf, a list entry, a presence container, or one value of a leaf-list, written {@code /vlan[.=10]}.
 * It is a canonical path as text in two parts, so that siblings share the first. Parents sort before their children.
 *
 * @param parent empty for a child of the root
 * @param name the last element, with its slash
 */
public record NodeKey(String parent, String name) implements Comparable<NodeKey> {
    private static final String SELF = ".";

    public static NodeKey of(Path path) {
        return path.isRoot()
                ? new NodeKey("", "")
                : of(
                        path.parent().isRoot() ? "" : path.parent().toString(),
                        path.elements().getLast());
    }

    public static NodeKey of(String parent, PathElement last) {
        return new NodeKey(parent, Path.of(last).toString());
    }

    /** The key of a list entry, or of a value of a leaf-list. */
    public static NodeKey ofMember(String parent, SchemaNode list, NormalizedNode member) {
        return member instanceof MapEntryNode entry
                ? of(parent, PathExpansion.element(list, entry.name()))
                : ofValue(parent, list, list.type().canonical(member.body()));
    }

    public static NodeKey ofValue(String parent, SchemaNode leafList, String value) {
        return of(parent, new PathElement(PathResolver.pathName(leafList), Map.of(SELF, value)));
    }

    /** For a value of a leaf-list, the path of the leaf-list. */
    public Path path() {
        return Path.parse(isValue() ? parent + name.substring(0, name.indexOf('[')) : toString());
    }

    /** Empty unless it names a value of a leaf-list. */
    public Optional<String> value() {
        return isValue()
                ? Optional.ofNullable(
                        Path.parse(name).elements().getFirst().keys().get(SELF))
                : Optional.empty();
    }

    /** For an entry or a value, the key of its list or leaf-list. Any other node gives its own. */
    public NodeKey list() {
        int keys = name.indexOf('[');
        return keys < 0 ? this : new NodeKey(parent, name.substring(0, keys));
    }

    private boolean isValue() {
        return name.startsWith("[" + SELF + "=", name.indexOf('['));
    }

    @Override
    public int compareTo(NodeKey other) {
        int order = parent.compareTo(other.parent);
        return order != 0 ? order : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return parent + name;
    }
}
