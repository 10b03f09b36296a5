package dev.trimtab.southbound;

import com.google.common.collect.Maps;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.BackendPreview.Outcome;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.DeviceReads;
import dev.trimtab.southbound.diff.OwnedList;
import dev.trimtab.southbound.diff.PresentTree;
import dev.trimtab.southbound.diff.PriorValues;
import dev.trimtab.southbound.reconcile.SentRevisions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks an adapter what a change would do, and tells what services would remove from a shared device or give back to it. Thread-safe. */
record Previewer(String name, Backend backend, SentRevisions held, Numbering revisions, PriorValues prior) {
    boolean isOffered() {
        return backend.features().hasPreview();
    }

    /** One line for each entry or leaf-list, with what the device has now. */
    List<BackendPreview> ofOwnedLists(TargetChange change, TargetSnapshot present) {
        Map<Path, Set<String>> owned =
                Maps.filterValues(change.ownedLists(), members -> !members.equals(TargetChange.RELEASED));
        if (owned.isEmpty()) {
            return List.of();
        }
        try {
            PresentTree device = new DeviceReads(backend).at(List.copyOf(owned.keySet()), present);
            String text = owned.entrySet().stream()
                    .flatMap(list -> lines(
                            new OwnedList(present.model(), list.getKey(), device, backend.readsExactly()),
                            member -> list.getValue().contains(member.name())))
                    .sorted()
                    .collect(Collectors.joining());
            return text.isEmpty() ? List.of() : List.of(new BackendPreview(name, "", Outcome.CHANGE, text));
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return unknown("the device does not tell what it has in the lists that a service owns: " + e.getMessage());
        }
    }

    /** One line for each saved node that the device would get back. */
    List<BackendPreview> ofReturning(TargetChange change, TargetSnapshot present) {
        String text = prior.returning(change, present).stream()
                .map(saved -> "+ " + saved.instance().path() + " "
                        + JsonWriter.text(saved.instance().schema(), saved.node()) + " returns\n")
                .collect(Collectors.joining());
        return text.isEmpty() ? List.of() : List.of(new BackendPreview(name, "", Outcome.CHANGE, text));
    }

    private static Stream<String> lines(OwnedList list, Predicate<NodeKey> stays) {
        return Stream.concat(
                list.deletes(stays).stream().map(edit -> "- " + edit.path() + " " + edit.before() + "\n"),
                list.unreadable().stream()
                        .filter(entry -> !stays.test(NodeKey.of(entry)))
                        .map(entry ->
                                "! " + entry + " cannot be removed: it has nodes that the model does not know\n"));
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
