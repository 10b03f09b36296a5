package dev.trimtab.core.log.history;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Selects the changes at or below a path, with their annotations.
 *
 * @param path names without regard to their modules; an element without keys stands for every entry
 */
record ChangesBelow(Models models, Path path) {

    /** A migration changes everything. */
    boolean has(TargetChange change) {
        return path.isRoot()
                || change.migrated().isPresent()
                || hasEdit(change)
                || canonical(change).filter(other -> other.hasEdit(change)).isPresent();
    }

    private boolean hasEdit(TargetChange change) {
        return change.edits().stream().anyMatch(edit -> has(change, edit));
    }

    /** The same with canonical keys, if they differ: old changes have keys as they were written. */
    private Optional<ChangesBelow> canonical(TargetChange change) {
        return models.find(change.model())
                .map(served -> CanonicalPaths.of(served.model(), path, null))
                .filter(canonical -> !canonical.equals(path))
                .map(canonical -> new ChangesBelow(models, canonical));
    }

    private boolean has(TargetChange change, Edit edit) {
        Path changed = Annotations.governed(edit.path());
        return meets(changed)
                && (changed.elements().size() > path.elements().size()
                        || models.find(change.model())
                                .map(served -> changes(served.model(), edit))
                                .orElse(true));
    }

    private boolean meets(Path changed) {
        int common = Math.min(path.elements().size(), changed.elements().size());
        for (int i = 0; i < common; i++) {
            if (!meets(path.elements().get(i), changed.elements().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean meets(PathElement wanted, PathElement changed) {
        return localName(wanted).equals(localName(changed))
                && wanted.keys().entrySet().stream().allMatch(key -> agrees(key, changed.keys()));
    }

    private static boolean agrees(Map.Entry<String, String> key, Map<String, String> keys) {
        return key.getValue().equals(PathElement.ANY)
                || key.getValue().equals(keys.getOrDefault(key.getKey(), key.getValue()));
    }

    private static String localName(PathElement element) {
        return element.name().substring(element.name().indexOf(':') + 1);
    }

    /** Whether an edit of what the path is in changes what is at the path. */
    private boolean changes(LoadedModel model, Edit edit) {
        try {
            Instance at = PathResolver.logged(model, edit.path());
            Instance wanted = PathResolver.resolve(model, path);
            if (!at.id().contains(wanted.id())) {
                return true; // an entry of the list that the path names
            }
            if (at.id().equals(wanted.id())) {
                return true;
            }
            int above = at.id().getPathArguments().size();
            List<PathArgument> way = wanted.id().getPathArguments();
            String after = edit instanceof Edit.Put put ? put.json() : null;
            return !find(model, at, after, way.subList(above, way.size()))
                    .equals(find(model, at, edit.before(), way.subList(above, way.size())));
        } catch (FailureException _) {
            return true; // the path stands for several places, and one of them may have changed
        }
    }

    private static Optional<NormalizedNode> find(
            LoadedModel model, Instance at, @Nullable String json, List<PathArgument> way) {
        return Optional.ofNullable(json)
                .map(text -> JsonReader.read(model, at, text.getBytes(StandardCharsets.UTF_8), true, Content.ALL)
                        .node())
                .flatMap(node -> NormalizedNodes.findNode(node, way));
    }
}
