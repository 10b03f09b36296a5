package dev.trimtab.southbound.plan;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.shared.Removal;
import dev.trimtab.southbound.plan.undo.Overwrites;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells the entries that Trimtab has created or imported from those of others in which it has only set values. No part of its own entry
 * may stay at a device, since the rest of a rule may match everything. Calls may read the log. Source: ADR 240.
 *
 * @param like has the model of the entries
 */
public record OwnEntries(DeliveryState state, TargetSnapshot like) {

    /** Whether a configured entry is Trimtab's before a transaction. It counts as that if the log no longer tells. */
    public boolean contains(Path entry, long transaction) {
        if (state.records().partial().paths().contains(entry)
                || state.records().prior().read().keySet().stream()
                        .anyMatch(node -> Nodes.isWithin(node.path(), entry))) {
            return false;
        }
        for (var log = state.history().before(transaction).iterator(); log.hasNext(); ) {
            LoggedChange change = log.next();
            if (change.edits().stream().noneMatch(edit -> Nodes.overlap(edit.path(), entry))) {
                continue;
            }
            if (change.isImportAt(state.id()) && addsValues(change, entry)) {
                return true;
            }
            List<Node> saved = state.history().overwritten(change.revision()).orElse(List.of());
            if (saved.stream()
                    .anyMatch(node -> node.kind() == Kind.ENTRY && node.path().equals(entry))) {
                return false;
            }
            ChangedNodes changed = around(change, entry);
            if (Nodes.at(changed.before(), entry).isEmpty()
                    && !Nodes.at(changed.after(), entry).isEmpty()) {
                return true;
            }
        }
        return true;
    }

    private static boolean addsValues(LoggedChange change, Path entry) {
        return change.edits().stream()
                .anyMatch(edit -> edit.before() == null
                        && Nodes.isWithin(edit.path(), entry)
                        && !change.lineage().merged().contains(edit.path()));
    }

    private ChangedNodes around(LoggedChange change, Path entry) {
        List<Edit> edits = change.edits().stream()
                .filter(edit -> Nodes.isWithin(entry, edit.path()))
                .toList();
        return ChangedNodes.of(change, edits, like, _ -> false);
    }

    private boolean isDeleted(LoggedChange change, Path entry) {
        ChangedNodes changed = around(change, entry);
        return !Nodes.at(changed.before(), entry).isEmpty()
                && Nodes.at(changed.after(), entry).isEmpty();
    }

    private Optional<LoggedChange> deletion(Path entry, List<LoggedChange> changes) {
        return changes.reversed().stream().filter(one -> isDeleted(one, entry)).findFirst();
    }

    /** Says what some waiting changes mean for a deleted entry in which others have values. */
    Removal removal(Path entry, List<LoggedChange> changes) {
        LoggedChange change = deletion(entry, changes)
                .filter(one -> !one.isImportAt(state.id()))
                .orElse(null);
        if (change == null) {
            return Removal.OF_OUR_VALUES;
        }
        if (contains(entry, change.transaction())) {
            return Removal.WHOLE;
        }
        return change.lineage().isUndo() || change.change().rendered().test(entry)
                ? Removal.OF_OUR_VALUES
                : Removal.IN_VAIN;
    }

    /** Adds what others have in some entries to the values that the deletes of those entries overwrite. */
    Restoration saving(Restoration restoration, List<Path> entries, DeviceReads reads) {
        List<Replay.Saving> savings = new ArrayList<>(restoration.savings());
        List<LoggedChange> changes = savings.stream().map(Replay.Saving::change).toList();
        for (Path entry : entries) {
            deletion(entry, changes).ifPresent(change -> {
                List<Node> theirs = new Overwrites(around(change, entry), like, state, reads)
                        .ofOthers(entry, restoration.route().from());
                int index = changes.indexOf(change);
                savings.set(index, savings.get(index).adding(theirs, new Node(entry, Kind.UNKNOWN)));
            });
        }
        return restoration.with(savings);
    }
}
