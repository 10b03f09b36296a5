package dev.trimtab.core.log.history;

import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.migration.HiddenSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows changes as far as somebody may read what they changed. */
public record VisibleChanges(Models models, Authorizer authorizer) {

    /** Without the targets that only the renderer changed, and that do not exist for the reader. */
    public Map<TargetId, TargetChange> withoutHiddenOutput(Map<TargetId, TargetChange> changes, Principal reader) {
        return Map.copyOf(Maps.filterEntries(
                changes,
                one -> !one.getValue().isOnlyRendered()
                        || authorizer.decide(reader, Action.READ, one.getKey()).allowsAnything()));
    }

    /** A result as its principal may have it. The renderer writes where the principal needs no rights. */
    public CommitResult of(CommitResult result, Principal principal) {
        Map<TargetId, TargetChange> output = Maps.filterValues(result.targets(), TargetChange::isOnlyRendered);
        if (output.isEmpty() || output.size() == result.targets().size()) {
            return result; // a command that asks for no edit is the server's own, or names its targets itself
        }
        return result.withTargets(withoutHiddenOutput(result.targets(), principal))
                .withHidden(Maps.filterKeys(
                        Maps.transformValues(output, TargetChange::revision),
                        target -> !authorizer
                                .decide(principal, Action.READ, target)
                                .allows(Path.ROOT)));
    }

    /** The configuration before a migration is for a rollback alone. */
    public TargetChange of(TargetChange change, Principal reader, TargetId target) {
        return of(change, reader, target, UnaryOperator.identity());
    }

    /**
     * The part of a change that a reader may see.
     *
     * @param less hides more than the policy does
     */
    public TargetChange of(TargetChange change, Principal reader, TargetId target, UnaryOperator<Visibility> less) {
        PolicyDecision decision = authorizer.decide(reader, Action.READ, target);
        UnaryOperator<List<Edit>> seen = edits -> models.findLoaded(change.model())
                .map(served -> served.model())
                .map(model -> VisibleEdits.told(
                        model, edits, less.apply(authorizer.visibility(decision, reader, target, model.root()))))
                .orElseGet(() -> ofUnknownModel(edits, reader, target, decision));
        List<Edit> shown = seen.apply(change.edits());
        boolean showsRendered = !shown.isEmpty() || (change.edits().isEmpty() && decision.allows(Path.ROOT));
        return new TargetChange(
                change.model(),
                change.revision(),
                shown,
                change.migrated()
                        .map(one -> masked(one.seenBy(decision), change.model())
                                .with(seen.apply(one.edits()), one.isWhole())),
                change.requested().filter(_ -> showsRendered).map(seen),
                Map.of(),
                Map.copyOf(Maps.filterKeys(change.ownedLists(), decision::allows)),
                change.lineage());
    }

    /** A leaf may have become secret since the notes were made. */
    private Migrated masked(Migrated migrated, ModelId to) {
        List<SchemaNode> roots = Stream.of(migrated.from(), to)
                .flatMap(id -> models.findLoaded(id).stream())
                .map(served -> served.model().root())
                .toList();
        if (roots.stream().noneMatch(SchemaNode::hasMarks)) {
            return migrated;
        }
        var hidden = new HiddenSecrets(roots.getFirst(), roots.getLast());
        return new Migrated(
                migrated.from(),
                migrated.config(),
                migrated.notes().stream().map(hidden::in).toList(),
                migrated.edits(),
                migrated.isWhole());
    }

    /** Nobody can say any more what was secret in it. */
    private List<Edit> ofUnknownModel(List<Edit> edits, Principal reader, TargetId target, PolicyDecision decision) {
        PolicyDecision secrets = authorizer.decide(reader, Action.REVEAL, target);
        return edits.stream()
                .filter(edit -> decision.allows(edit.path()))
                .map(edit -> secrets.allows(edit.path()) ? edit : masked(edit))
                .toList();
    }

    private static Edit masked(Edit edit) {
        return switch (edit) {
            case Edit.Put(var path, var _, String before) ->
                new Edit.Put(masked(path), Mask.JSON, before == null ? null : Mask.JSON);
            case Edit.Delete(var path, var _) -> new Edit.Delete(masked(path), Mask.JSON);
        };
    }

    private static Path masked(Path path) {
        return new Path(path.elements().stream()
                .map(element -> new PathElement(element.name(), Maps.transformValues(element.keys(), _ -> Mask.TEXT)))
                .toList());
    }
}
