package dev.trimtab.southbound.archive;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a restore away from what services own. The device and the version both get the configured values there, so the restore neither
 * imports nor edits them.
 */
record ServiceValues(TargetSnapshot present, Claims claims) {
    /** Returns the nodes of services in which a device and a version differ. */
    List<Path> differing(TargetSnapshot device, TargetSnapshot version) {
        return owned(device, version).stream()
                .filter(at -> !isShared(at) || !claimed(device, at).equals(claimed(version, at)))
                .map(Instance::path)
                .toList();
    }

    /** Returns a device with the values that the services want. */
    TargetSnapshot in(TargetSnapshot device) {
        return TreeParts.written(
                device,
                owned(device, present).stream().map(at -> edit(device, at)).toList(),
                present);
    }

    /** Returns a version with the same values. An entry of a service that either side lacks is taken whole from {@link #in(TargetSnapshot)}. */
    TargetSnapshot in(TargetSnapshot version, TargetSnapshot device) {
        TargetSnapshot rendered = in(device);
        List<Edit> entries = owned(device, version).stream()
                .filter(Nodes::isEntity)
                .map(at -> TreeParts.as(rendered, at))
                .toList();
        return in(TreeParts.written(version, entries, rendered));
    }

    /** The outermost differences of two trees that concern a service: a value, or an entry that only one of them has. */
    private List<Instance> owned(TargetSnapshot one, TargetSnapshot other) {
        List<Instance> found = new ArrayList<>();
        if (!claims.isEmpty()) {
            TreeParts.differing(one, other, Instance.root(present.model()), at -> {
                boolean isInBoth =
                        one.read(at.id()).isPresent() && other.read(at.id()).isPresent();
                if (isInBoth && !Nodes.isValue(at.schema())) {
                    return true;
                }
                if (claims.within(at.path()).findAny().isPresent()
                        || claims.ownsList(NodeKey.of(at.path()).list())) {
                    found.add(at);
                }
                return false;
            });
        }
        return found;
    }

    /** Whether people may have values of their own in a leaf-list. */
    private boolean isShared(Instance at) {
        return at.schema().kind() == SchemaNode.Kind.LEAF_LIST && !claims.ownsList(NodeKey.of(at.path()));
    }

    private Edit edit(TargetSnapshot tree, Instance at) {
        if (!isShared(at)) {
            return TreeParts.as(present, at);
        }
        SchemaNode schema = at.schema();
        Set<String> had = claimed(tree, at);
        List<Object> all = Stream.concat(
                        values(tree, at).stream(),
                        values(present, at).stream()
                                .filter(value -> isClaimed(at, value)
                                        && !had.containsAll(Meanings.ofAll(schema, List.of(value)))))
                .toList();
        return all.isEmpty()
                ? TreeParts.as(tree, at)
                : new Edit.Put(at.path(), JsonWriter.text(schema, LeafLists.node(schema, all)), null);
    }

    private Set<String> claimed(TargetSnapshot tree, Instance list) {
        return Meanings.ofAll(
                list.schema(),
                values(tree, list).stream()
                        .filter(value -> isClaimed(list, value))
                        .toList());
    }

    private boolean isClaimed(Instance list, Object value) {
        SchemaNode schema = list.schema();
        return claims.winner(NodeKey.ofValue(
                        NodeKey.of(list.path()).parent(), schema, schema.type().canonical(value)))
                != null;
    }

    private static List<Object> values(TargetSnapshot tree, Instance list) {
        return LeafLists.values(list.schema(), tree.read(list.id()).orElse(null));
    }
}
