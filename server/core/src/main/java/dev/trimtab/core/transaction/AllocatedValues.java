package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.RenderStates;
import dev.trimtab.core.command.Allocated;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Finds the values that a command's allocations led to, as far as its principal may read them. They are taken from the transaction's
 * edits, so a request that is repeated with its idempotency key gets the same answer. A value that was kept is in no edit, and is
 * taken from the target.
 */
record AllocatedValues(Models models, Targets targets, Authorizer authorizer, RenderStates renderStates) {

    List<Allocated> of(Command command, Map<TargetId, TargetChange> changes) {
        Map<TargetId, Values> byTarget = new HashMap<>();
        List<Allocated> found = new ArrayList<>();
        for (Operation operation : command.operations()) {
            if (operation instanceof Operation.Allocate(TargetId target, Path path, var _)) {
                byTarget.computeIfAbsent(target, _ -> new Values(command.principal(), target, changes.get(target)))
                        .at(path)
                        .ifPresent(found::add);
            }
        }
        if (changes.values().stream().noneMatch(change -> change.requested().isPresent())) {
            return found;
        }
        return Stream.concat(found.stream(), ofTemplates(command.principal(), changes))
                .distinct()
                .toList();
    }

    /** The values that instances got for the leaves which their templates allocate. */
    private Stream<Allocated> ofTemplates(Principal principal, Map<TargetId, TargetChange> changes) {
        NormalizedNode system = targets.require(TargetId.SYSTEM).snapshot().root();
        List<Allocated> found = new ArrayList<>();
        new TreeMap<>(changes).forEach((target, change) -> {
            Set<SchemaNode> leaves = renderStates
                    .renderer()
                    .map(renderer -> renderer.allocatedLeaves(system, target))
                    .orElse(Set.of());
            if (!leaves.isEmpty() && change.migrated().isEmpty()) {
                var values = new Values(principal, target, change);
                models.findLoaded(change.model())
                        .ifPresent(served -> written(served.model(), change, leaves)
                                .forEach(path -> values.at(path).ifPresent(found::add)));
            }
        });
        return found.stream();
    }

    private static List<Path> written(LoadedModel model, TargetChange change, Set<SchemaNode> leaves) {
        List<Path> paths = new ArrayList<>();
        for (Edit edit : change.requestedEdits()) {
            Instance at = PathResolver.logged(model, edit.path());
            if (edit instanceof Edit.Put put
                    && leaves.stream().anyMatch(leaf -> at.schema().path().contains(leaf.path()))) {
                Leaves.walk(
                        at,
                        TreeEdits.decode(model, at, put.json()),
                        JsonWriter.Options.STRICT,
                        Visibility.ALL,
                        Existence.STORED,
                        (path, schema, _) -> {
                            if (leaves.contains(schema) && !schema.isSecret() && !path.hasWildcard()) {
                                paths.add(path);
                            }
                        });
            }
        }
        return paths;
    }

    /** The leaves of one target after the command. */
    private final class Values {
        private final TargetId target;
        private final PolicyDecision reader;
        private final Optional<TargetSnapshot> present;
        private final Optional<LoadedModel> model;
        private final Map<Path, Edit> edits = new HashMap<>();
        private final Map<Path, NormalizedNode> decoded = new HashMap<>();

        Values(Principal principal, TargetId target, @Nullable TargetChange change) {
            this.target = target;
            this.reader = authorizer.decide(principal, Action.READ, target);
            this.present = targets.find(target).map(TargetView::snapshot);
            this.model = change == null
                    ? present.map(TargetSnapshot::model)
                    : models.find(change.model()).map(ServedModel::model);
            if (change != null) {
                change.edits().forEach(edit -> edits.put(edit.path(), edit));
            }
        }

        Optional<Allocated> at(Path path) {
            return model.flatMap(loaded -> {
                Instance leaf = PathResolver.resolve(loaded, CanonicalPaths.of(loaded, path, null));
                return find(loaded, leaf)
                        .filter(_ -> reader.allows(leaf.path()))
                        .map(node -> new Allocated(
                                target, leaf.path(), leaf.schema().type().canonical(node.body())));
            });
        }

        private Optional<NormalizedNode> find(LoadedModel loaded, Instance leaf) {
            for (Path place = leaf.path(); ; place = above(place)) {
                switch (edits.get(place)) {
                    case Edit.Put put -> {
                        Instance at = PathResolver.logged(loaded, place);
                        NormalizedNode node =
                                decoded.computeIfAbsent(place, _ -> TreeEdits.decode(loaded, at, put.json()));
                        return NormalizedNodes.findNode(at.id(), node, leaf.id());
                    }
                    case Edit.Delete _ -> {
                        return Optional.empty();
                    }
                    case null -> {
                        if (place.isRoot()) {
                            return present.flatMap(snapshot -> snapshot.read(leaf.id()));
                        }
                    }
                }
            }
        }

        /** Above an entry is its list as a whole, which an edit can write too. */
        private static Path above(Path place) {
            PathElement last = place.elements().getLast();
            return last.keys().isEmpty() ? place.parent() : place.parent().child(last.name());
        }
    }
}
