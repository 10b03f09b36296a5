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
 * @param requested what the command itself asked for, if it changed the claims of services here; there may then be no edits at all
 */
public record TargetChange(
        ModelId model,
        Revision revision,
        List<Edit> edits,
        Optional<Migrated> migrated,
        Optional<List<Edit>> requested) {
    public TargetChange {
        edits = List.copyOf(edits);
    }

    /** A change in which services have no part. */
    public TargetChange(ModelId model, Revision revision, List<Edit> edits, Optional<Migrated> migrated) {
        this(model, revision, edits, migrated, Optional.empty());
    }

    /** Its edits without the output of services. */
    public List<Edit> requestedEdits() {
        return requested.orElse(edits);
    }

    /** Whether the command itself asked for nothing here. */
    public boolean isOnlyOfServices() {
        return migrated.isEmpty() && requested.filter(List::isEmpty).isPresent();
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
