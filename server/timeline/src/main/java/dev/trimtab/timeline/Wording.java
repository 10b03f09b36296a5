package dev.trimtab.timeline;

import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.transactions.HistoryRowDto;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.ChangeReader;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.timeline.edit.EditSentences;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says in one line what a row of the history has changed. For one answer, and one thread. */
record Wording(EditSentences sentences) {
    /** Changes of more bytes are counted, and only the first target's are worded. */
    private static final long WORDED_BYTES_MAX = 1 << 20;

    private static final int EDITS_MAX = 100;
    private static final long EDIT_BYTES_MAX = 64 * 1024;

    /** The changes of one row. It keeps only as many as can be worded. */
    static final class Changes {
        private final List<ApiTargetChangeDto> kept = new ArrayList<>();
        private final Set<String> others = new LinkedHashSet<>();
        private long bytes;
        private long edits;
        private boolean hasWholeTrees;
        private boolean undoesImport;
        /** The nodes that the undo of an import takes out of the configuration. */
        private long released;

        /** The output of services counts only if the transaction has nothing else. */
        void add(Map<TargetId, TargetChange> changes) {
            boolean hasOwn = changes.values().stream().anyMatch(change -> !change.isOnlyRendered());
            changes.forEach((target, change) -> {
                if ((!hasOwn || !change.isOnlyRendered()) && !comesOrGoes(target, changes.get(TargetId.SYSTEM))) {
                    add(target, change);
                }
            });
        }

        /** A configuration goes with its target, and returns with the undo of that. Its edits say nothing of the device. */
        private static boolean comesOrGoes(TargetId target, @Nullable TargetChange system) {
            return system != null
                    && !target.equals(TargetId.SYSTEM)
                    && system.edits().stream()
                            .filter(edit -> edit instanceof Edit.Delete
                                    || (system.lineage().isUndo() && edit.before() == null))
                            .anyMatch(edit -> Nodes.isWithin(TargetCatalog.entry(target), edit.path()));
        }

        private void add(TargetId target, TargetChange change) {
            if (change.migrated().isPresent() || change.edits().isEmpty()) {
                others.add(
                        change.migrated().isEmpty()
                                ? "Change the owners of values"
                                : "Migrate to " + change.model().name() + " "
                                        + change.model().version());
                return;
            }
            List<Edit> own = change.requestedEdits().isEmpty() ? change.edits() : change.requestedEdits();
            if (change.lineage().isUndo() && change.lineage().importedFrom() != null) {
                undoesImport = true;
                released += own.stream().filter(Edit.Delete.class::isInstance).count();
                own = own.stream().filter(Edit.Put.class::isInstance).toList();
            }
            edits += own.size();
            bytes += ChangeReader.bytes(change);
            hasWholeTrees |= addsWholeTrees(change);
            if (bytes <= WORDED_BYTES_MAX && !own.isEmpty()) {
                kept.add(new ApiTargetChangeDto(target.value()).withEdits(TransactionJson.edits(own)));
            }
        }

        boolean isEmpty() {
            return edits == 0 && others.isEmpty();
        }
    }

    private static boolean addsWholeTrees(TargetChange change) {
        return change.edits().stream()
                .anyMatch(edit -> edit instanceof Edit.Put(Path path, String json, String before)
                        && before == null
                        && path.elements().size() <= 1
                        && path.elements().stream()
                                .allMatch(element -> element.keys().isEmpty())
                        && (json.startsWith("{") || json.startsWith("[{")));
    }

    String of(Changes changes) {
        List<String> parts = new ArrayList<>(changes.others);
        if (changes.bytes > WORDED_BYTES_MAX && changes.edits > 0) {
            parts.add(changes.edits
                    + (changes.edits == 1 ? " large change" : " changes")
                    + (changes.kept.isEmpty() ? "" : ", such as: " + sentences.line(changes.kept.subList(0, 1))));
        } else if (!changes.kept.isEmpty()) {
            parts.add(sentences.line(changes.kept));
        }
        return String.join("; ", parts);
    }

    String ofUndo(Changes changes) {
        if (!changes.undoesImport) {
            return "As an undo: " + of(changes);
        }
        List<String> parts = new ArrayList<>();
        if (changes.released > 0) {
            parts.add(changes.released
                    + (changes.released == 1
                            ? " node is no longer managed, and stays"
                            : " nodes are no longer managed, and stay")
                    + " at the device");
        }
        if (!changes.isEmpty()) {
            parts.add("in Trimtab's configuration: " + of(changes));
        }
        return "Undo of an import: " + String.join("; ", parts);
    }

    String ofImport(Changes changes) {
        return changes.hasWholeTrees ? "Import of the configuration" : "Import: " + of(changes);
    }

    static boolean isImport(Transaction transaction) {
        return transaction.targets().values().stream()
                .map(TargetChange::lineage)
                .allMatch(lineage -> lineage.importedFrom() != null && !lineage.isUndo());
    }

    /** Returns the authors of an edit at an observed device; empty for its first import, and for any other transaction. */
    static Optional<Authors> authorsAtDevice(Transaction transaction) {
        return Optional.of(transaction)
                .filter(one -> one.principal().equals(Authors.OBSERVER) && isImport(one))
                .flatMap(one -> Authors.read(Authors.OBSERVED, one.comment()))
                .filter(authors -> !authors.named().isEmpty()
                        || transaction.targets().values().stream().noneMatch(Wording::isFirstImport));
    }

    private static boolean isFirstImport(TargetChange change) {
        return change.revision().value() == 1
                || (change.edits().size() > 1
                        && addsWholeTrees(change)
                        && change.edits().stream()
                                .allMatch(edit -> edit.path().elements().size() <= 1));
    }

    /** Whether a device has named a person; true if {@code person} is empty. */
    static boolean names(Authors authors, String person) {
        return person.isEmpty()
                || authors.named().stream().anyMatch(author -> author.user().equals(person));
    }

    HistoryRowDto observed(Transaction transaction, Authors authors) {
        var only = transaction.targets().entrySet().iterator().next();
        return edit(transaction.time(), only.getKey(), only.getValue(), authors)
                .withTransactions(List.of(transaction.index()))
                .withRevision(only.getValue().revision().value())
                .withPage("/history/" + transaction.index());
    }

    HistoryRowDto edit(Instant time, TargetId target, TargetChange change, Authors authors) {
        var changes = new Changes();
        changes.add(Map.of(target, change));
        String who =
                authors.named().stream().map(Authors.Author::user).distinct().collect(Collectors.joining(", "));
        return new HistoryRowDto(Timeline.EDIT, time, of(changes), List.of(target.value()), 1)
                .withWho(who.isEmpty() ? null : who + (authors.hasOthers() ? " and maybe others" : ""))
                .withComment(authors.named().isEmpty() ? null : authors.claim())
                .withPage("/targets/" + target + "/device?at=" + time);
    }

    /** Returns the edits of a change, or null if they are too many or too large for a row. */
    static @Nullable List<ApiEditDto> someEdits(TargetChange change) {
        return change.edits().size() <= EDITS_MAX && ChangeReader.bytes(change) <= EDIT_BYTES_MAX
                ? TransactionJson.edits(change.edits())
                : null;
    }

    static HistoryRowDto alarm(PastAlarms.Raised alarm) {
        return new HistoryRowDto(
                        Timeline.ALARM,
                        alarm.time(),
                        alarm.text(),
                        List.of(alarm.id().target().value()),
                        1)
                .withResult(alarm.cleared() == null ? "raised" : "cleared")
                .withCleared(alarm.cleared())
                .withAlarmType(alarm.id().type())
                .withSeverity(alarm.severity().word())
                .withPage(alarm.page());
    }
}
