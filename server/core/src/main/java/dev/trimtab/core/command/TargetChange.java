package dev.trimtab.core.command;

import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import java.util.List;
import java.util.Optional;

/**
 * What a transaction changed in one target.
 *
 * @param model the model the edits are written in
 * @param revision the revision they led to
 * @param edits smallest form, deletes first, each with what was there before; of a target that was migrated, those that lead from
 *     nothing to its new configuration
 * @param migrated empty where the target kept its model
 */
public record TargetChange(ModelId model, Revision revision, List<Edit> edits, Optional<Migrated> migrated) {
    public TargetChange {
        edits = List.copyOf(edits);
    }

    /** The edits for people to read: without those that only carry a configuration over to another model. */
    public List<Edit> ownEdits() {
        return migrated.filter(one -> !one.isWhole()).map(Migrated::edits).orElse(edits);
    }

    /** A change of a target that kept its model. */
    public TargetChange(ModelId model, Revision revision, List<Edit> edits) {
        this(model, revision, edits, Optional.empty());
    }
}
