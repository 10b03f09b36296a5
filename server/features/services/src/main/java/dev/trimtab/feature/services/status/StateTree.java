package dev.trimtab.feature.services.status;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** The {@code service/state} of one list of instances, as an operational tree. Not thread-safe. */
final class StateTree {
    private final LoadedModel model;
    private final DataTree tree;

    /** All instances with one status share a container. */
    private final Map<Status, DataContainerChild> containers = new EnumMap<>(Status.class);

    private @Nullable TreeDraft draft;

    StateTree(LoadedModel model) {
        this.model = model;
        this.tree = model.newOperationalTree();
        this.draft = new TreeDraft(tree.takeSnapshot().newModification());
    }

    private TreeDraft draft() {
        if (draft == null) {
            draft = new TreeDraft(tree.takeSnapshot().newModification());
        }
        return draft;
    }

    void put(Instance at, MapEntryNode configured, Status status) {
        SchemaNode leaf = at.schema()
                .descendant(Path.parse("/service/state/status"))
                .filter(one -> !one.config())
                .orElse(null);
        if (leaf == null) {
            return; // the model has the controls without the grouping
        }
        var entry = ImmutableNodes.newMapEntryBuilder().withNodeIdentifier(configured.name());
        at.schema().keyNodes().forEach(key -> entry.withChild(configured.getChildByArg(key.id())));
        entry.withChild(containers.computeIfAbsent(status, _ -> (DataContainerChild) TreeEdits.decode(
                model,
                PathResolver.logged(model, at.path().child("service")),
                "{\"state\":{\"status\":\"" + known(status, leaf).word() + "\"}}")));
        TreeEdits.put(draft(), model, at, entry.build());
    }

    /** A model may bring an earlier revision of the grouping. */
    private static Status known(Status status, SchemaNode leaf) {
        return leaf.type().takes(status.word()) ? status : Status.NOT_VERIFIED;
    }

    void delete(Instance at) {
        TreeEdits.delete(draft(), at);
    }

    /** The tree, if it has changed since the last call. */
    Optional<DataTreeSnapshot> commit() {
        if (draft == null) {
            return Optional.empty();
        }
        DataTreeModification modification = draft.finish();
        draft = null;
        try {
            tree.validate(modification);
            tree.commit(tree.prepare(modification));
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("the state of instances breaks model " + model.id(), e);
        }
        return Optional.of(tree.takeSnapshot());
    }
}
