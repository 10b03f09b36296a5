package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.records.BackendContext;
import java.util.List;

/** Asks an adapter for its preview of a change, if it offers previews. */
record Trial(BackendContext context, Backend backend) {
    /** @param change of a dry run; its edits build on the revision before its own */
    List<BackendPreview> of(TargetChange change, TargetSnapshot present, BackendChange operations) {
        if (operations.isEmpty()) {
            return List.of();
        }
        if (!backend.features().hasPreview()) {
            return objection(operations);
        }
        SchemaNode root = present.model().root();
        if (change.edits().stream().anyMatch(edit -> hidesSecret(edit, root))) {
            return unknown("the change has secrets that you may not see");
        }
        Revision base = context.log().previous(present.target(), change.revision());
        if (context.sent()
                .confirmed()
                .filter(last -> last.revision().equals(base))
                .isEmpty()) {
            return unknown("the backend has not confirmed the latest transaction");
        }
        try {
            return backend.preview(operations).stream()
                    .map(one -> new BackendPreview(
                            context.id().name(),
                            one.system(),
                            one.isRefusal() ? BackendPreview.Outcome.REFUSED : BackendPreview.Outcome.CHANGE,
                            one.text()))
                    .toList();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return unknown(String.valueOf(e.getMessage()));
        }
    }

    /** Whether an edit has a masked secret. A write-only one does not count: nobody may see that value, so adapters get the mask instead. */
    private static boolean hidesSecret(Edit edit, SchemaNode root) {
        return edit instanceof Edit.Put put
                && put.json().contains(Mask.JSON)
                && root.descendant(put.path())
                        .map(node -> node.hasReadableSecrets() || !node.hasWriteOnly())
                        .orElse(true);
    }

    private List<BackendPreview> objection(BackendChange operations) {
        try {
            return backend.objection(operations).stream()
                    .map(reason -> new BackendPreview(context.id().name(), "", BackendPreview.Outcome.REFUSED, reason))
                    .toList();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return unknown(String.valueOf(e.getMessage()));
        }
    }

    private List<BackendPreview> unknown(String reason) {
        return List.of(BackendPreview.unknown(context.id(), reason));
    }
}
