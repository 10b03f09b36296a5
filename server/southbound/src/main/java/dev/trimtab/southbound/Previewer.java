package dev.trimtab.southbound;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.BackendPreview.Outcome;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.reconcile.SentRevisions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Asks one adapter what a change would do. Thread-safe. */
record Previewer(String name, Backend backend, SentRevisions held, Numbering revisions) {
    boolean isOffered() {
        return backend.features().hasPreview();
    }

    /** @param change of a dry run; its edits build on the revision before its own */
    List<BackendPreview> of(TargetChange change, SchemaNode root, boolean isUndo) {
        if (root.hasReadableSecrets() && change.edits().stream().anyMatch(edit -> hidesSecret(edit, root))) {
            return unknown("the change has secrets that you may not see");
        }
        if (held.confirmed()
                .filter(last -> revisions.next(last.revision()).equals(change.revision()))
                .isEmpty()) {
            return unknown("the backend has not confirmed the latest transaction");
        }
        List<Path> deletes = new ArrayList<>();
        List<BackendChange.Replacement> replacements = new ArrayList<>();
        for (Edit edit : change.edits()) {
            switch (edit) {
                case Edit.Delete delete -> deletes.add(delete.path());
                case Edit.Put put ->
                    replacements.add(
                            new BackendChange.Replacement(put.path(), put.json().getBytes(StandardCharsets.UTF_8)));
            }
        }
        try {
            return backend
                    .preview(new BackendChange(0, deletes, replacements, List.of())
                            .with(new BackendChange.Marks("", isUndo, false, 0)))
                    .stream()
                    .map(one -> new BackendPreview(
                            name, one.system(), one.isRefusal() ? Outcome.REFUSED : Outcome.CHANGE, one.text()))
                    .toList();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return unknown(String.valueOf(e.getMessage()));
        }
    }

    /** Nobody sees a write-only value, so adapters take the mask in its place. */
    private static boolean hidesSecret(Edit edit, SchemaNode root) {
        return edit instanceof Edit.Put put
                && put.json().contains(Mask.JSON)
                && root.descendant(put.path())
                        .map(SchemaNode::hasReadableSecrets)
                        .orElse(true);
    }

    private List<BackendPreview> unknown(String reason) {
        return List.of(new BackendPreview(name, "", Outcome.UNKNOWN, reason));
    }
}
