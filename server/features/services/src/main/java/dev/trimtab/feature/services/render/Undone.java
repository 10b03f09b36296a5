package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** An earlier change of a target that is taken back. It knows what rendering cannot: people's shares, and positions in ordered lists. Not thread-safe. */
final class Undone {
    private final LoadedModel model;
    private final Map<String, Boolean> shares = new HashMap<>();
    private final Map<YangInstanceIdentifier, Supplier<Optional<NormalizedNode>>> earlier = new HashMap<>();

    /** The change is null unless the command undoes one. */
    Undone(LoadedModel model, @Nullable TargetChange change) {
        this.model = model;
        if (change != null && change.model().equals(model.id())) {
            shares.putAll(change.sharesBefore());
            change.edits().forEach(this::add);
        }
    }

    private void add(Edit edit) {
        Instance at = PathResolver.logged(model, edit.path());
        earlier.put(
                at.id(),
                Suppliers.memoize(
                        () -> Optional.ofNullable(edit.before()).map(json -> TreeEdits.decode(model, at, json))));
    }

    /** Whether a person had a share in a node; empty if the change left that as it was. */
    Optional<Boolean> wasUserOwned(NodeKey node) {
        return shares.isEmpty() ? Optional.empty() : Optional.ofNullable(shares.get(node.toString()));
    }

    /** Where the change gave a person a share. It need not have an edit there. */
    Stream<Path> shared() {
        return shares.entrySet().stream()
                .filter(one -> !one.getValue())
                .map(one -> NodeKey.of(Path.parse(one.getKey())).path());
    }

    /** Whether the change has an edit at or above a node. */
    boolean covers(YangInstanceIdentifier node) {
        return editsOver(node).findAny().isPresent();
    }

    /** A node as it was before; empty if it was absent, or is not covered. A change at the end of a list does not cover the list. */
    Optional<NormalizedNode> before(YangInstanceIdentifier node) {
        return editsOver(node)
                .flatMap(at ->
                        requireNonNull(earlier.get(at))
                                .get()
                                .flatMap(found -> NormalizedNodes.findNode(at, found, node))
                                .stream())
                .findFirst();
    }

    private Stream<YangInstanceIdentifier> editsOver(YangInstanceIdentifier node) {
        return Stream.iterate(node, at -> !at.isEmpty(), YangInstanceIdentifier::coerceParent)
                .filter(earlier::containsKey);
    }
}
