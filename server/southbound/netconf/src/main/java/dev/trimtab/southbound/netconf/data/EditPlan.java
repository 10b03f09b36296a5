package dev.trimtab.southbound.netconf.data;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a change into edits. The change is made on a copy of what the device has there, and the two are compared: NETCONF has no order of
 * operations, cannot delete a leaf-list without its values, and creates the parents of what it is told to delete. For one use.
 */
public final class EditPlan {
    private final XmlData codec;
    private final List<Path> deletes;
    private final List<Write> replacements;
    private final List<Write> updates;

    private record Write(Path path, DataNode tree) {}

    public EditPlan(XmlData codec, BackendChange change) {
        this.codec = codec;
        this.deletes = change.deletes().stream()
                .filter(path -> !Annotations.isAt(path))
                .toList();
        this.replacements = change.replacements().stream()
                .filter(one -> !Annotations.isAt(one.path()))
                .map(one -> new Write(one.path(), JsonData.tree(codec.root(), one.path(), one.json())))
                .toList();
        this.updates = change.updates().stream()
                .map(one -> new Write(one.path(), JsonData.tree(codec.root(), one.path(), one.json())))
                .toList();
    }

    /** Refuses the change if it writes an entry with such a key. */
    public void refuseKeys(Predicate<String> isHarmful, String reason) {
        writtenKeys().filter(key -> isHarmful.test(key.value())).findAny().ifPresent(key -> {
            throw new UnwritableException(key.schema().path(), reason);
        });
    }

    private Stream<DataNode> writtenKeys() {
        return Stream.concat(replacements.stream(), updates.stream()).flatMap(write -> keysBelow(write.tree()));
    }

    private static Stream<DataNode> keysBelow(DataNode node) {
        return node.schema().isKey() ? Stream.of(node) : node.children().flatMap(EditPlan::keysBelow);
    }

    /** The subtrees to read first; empty if the change only sets leaves, below keys that the device cannot spell in another way. */
    public Optional<SubtreeFilter> filter() {
        if (deletes.isEmpty()
                && writtenKeys().noneMatch(key -> key.schema().type().hasCanonicalForm())
                && Stream.concat(replacements.stream(), updates.stream())
                        .allMatch(write -> codec.root()
                                        .descendant(write.path())
                                        .orElseThrow()
                                        .kind()
                                == Kind.LEAF)) {
            return Optional.empty();
        }
        var filter = new SubtreeFilter(codec.root());
        deletes.forEach(filter::add);
        replacements.forEach(write -> filter.add(write.path()));
        updates.forEach(
                write -> filter.addAll(write.tree(), write.path().elements().size()));
        return Optional.of(filter);
    }

    /**
     * The content of each edit-config; none if the device has the change already.
     *
     * @param present the answer to {@link #filter}; null if there is no filter
     */
    public List<String> edits(@Nullable XmlElement present, EditStyle style) {
        DataNode before = present == null ? new DataNode(codec.root(), "") : codec.read(present);
        DataNode after = before.copy();
        deletes.forEach(path -> delete(after, path));
        for (Write write : replacements) {
            if (write.path().isRoot()
                    || write.path().elements().getLast().keys().isEmpty()) {
                delete(after, write.path());
                after.merge(write.tree());
            } else {
                after.make(write.path().parent())
                        .put(requireNonNull(write.tree().find(write.path())));
            }
        }
        updates.forEach(write -> after.merge(write.tree()));
        if (style.usesRemove() && style.removesHidden()) {
            deletes.forEach(path -> assumePresent(before, after, path));
        }
        return new EditWriter(codec, style).between(before, after);
    }

    /** Whether edits move an entry with {@code insert}. */
    public static boolean inserts(List<String> edits) {
        return edits.stream().anyMatch(edit -> edit.contains(EditWriter.LAST));
    }

    private static void delete(DataNode root, Path path) {
        DataNode parent = root.find(path.parent());
        if (path.isRoot()) {
            root.members().forEach(member -> root.remove(new PathElement(member.qualifiedName())));
        } else if (parent != null) {
            parent.remove(path.elements().getLast());
        }
    }

    /** A device may hide a node that it has, such as a password. It is removed all the same, unless that could create something above it. */
    private static void assumePresent(DataNode before, DataNode after, Path path) {
        SchemaNode schema = before.schema().descendant(path).orElseThrow();
        boolean needsValue = schema.kind() == Kind.LEAF_LIST
                || (schema.kind() == Kind.LEAF && schema.type().resolved().base() == LeafType.Base.UNION);
        if (path.isRoot()
                || needsValue
                || path.elements().getLast().keys().size() < schema.keys().size()) {
            return;
        }
        SchemaNode above = requireNonNull(schema.parent());
        Path anchor = path.parent();
        while (above.kind() == Kind.CONTAINER
                && !above.presence()
                && above.choices().isEmpty()) {
            above = requireNonNull(above.parent());
            anchor = anchor.parent();
        }
        if (before.find(anchor) != null && after.find(anchor) != null && after.find(path) == null) {
            before.make(path);
        }
    }
}
