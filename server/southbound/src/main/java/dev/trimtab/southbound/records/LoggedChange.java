package dev.trimtab.southbound.records;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.Nodes;
import java.util.List;

/** One transaction's change of one target. */
public record LoggedChange(long transaction, TargetChange change) {
    /** The transaction of a dry run. */
    public static final long UNCOMMITTED = Long.MAX_VALUE;

    /** The change of a dry run, which comes after all of the log. */
    public static LoggedChange uncommitted(TargetChange change) {
        return new LoggedChange(UNCOMMITTED, change);
    }

    public Revision revision() {
        return change.revision();
    }

    public Lineage lineage() {
        return change.lineage();
    }

    public boolean isImportAt(BackendId backend) {
        return lineage().isImportAt(backend.name());
    }

    /** Whether its source is exempt from consent, as an automatic undo is. */
    public boolean needsNoConsent() {
        return lineage().is(Lineage.Mark.EXEMPT) || lineage().is(Lineage.Mark.AUTOMATIC);
    }

    /** Returns the configuration that this change has led from, given the one that it has led to. */
    public TargetSnapshot before(TargetSnapshot after) {
        return Nodes.edited(after, TreeEdits.reverse(change.edits()));
    }

    /** Its edits without annotations, which no backend gets. A migration has none. */
    public List<Edit> edits() {
        return change.migrated().isPresent()
                ? List.of()
                : change.edits().stream()
                        .filter(edit -> !Annotations.isAt(edit.path()))
                        .toList();
    }
}
