package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.Backends;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Transactions, and what became of them, as JSON. */
public final class TransactionJson {
    private final Backends backends;
    private final PastService past;

    public TransactionJson(Backends backends, PastService past) {
        this.past = past;
        this.backends = backends;
    }

    /** One entry of the history; without the edits where many are listed. */
    public ObjectNode entry(History.Entry entry, boolean withEdits) {
        Transaction transaction = entry.transaction();
        ObjectNode json = head(transaction);
        entry.results().stream()
                .filter(result -> result.undoneBy() > 0)
                .findFirst()
                .ifPresent(refusal -> json.put("undone-by", refusal.undoneBy()));
        ArrayNode list = json.putArray("targets");
        transaction.targets().forEach((target, change) -> {
            ObjectNode part = list.addObject().put("target", target.value());
            part.put("model", change.model().name())
                    .put("version", change.model().version());
            revision(target, change.revision(), part);
            status(transaction.index(), target, change.revision(), entry.results(), part);
            if (withEdits) {
                change(change, part);
            }
        });
        return json;
    }

    /** The revision that a change leads to, and the one before it if the numbers jump there. */
    void revision(TargetId target, Revision revision, ObjectNode json) {
        json.put("revision", revision.value());
        long previous = past.revisions(target).previous(revision.value());
        if (previous < revision.value() - 1) {
            json.put("previous-revision", previous);
        }
    }

    /** Which transaction it is, who made it, when and why. */
    static ObjectNode head(Transaction transaction) {
        return Json.object()
                .put("transaction", transaction.index())
                .put("time", transaction.time().toString())
                .put("principal", transaction.principal())
                .put("comment", transaction.comment());
    }

    /** Notes what the target's backends answered; nothing for a target that has none. */
    void status(long index, TargetId target, Revision revision, List<TargetResult> results, ObjectNode json) {
        Optional<TargetResult> result = results.stream()
                .filter(candidate -> candidate.target().equals(target))
                .findFirst();
        if (result.isPresent()) {
            json.put("status", result.get().status().word());
            if (!result.get().message().isEmpty()) {
                json.put("reason", result.get().message());
            }
        } else if (backends.drives(target)) {
            json.put("status", backends.reaches(target) ? "pending" : "unreachable");
            String progress = backends.progress(index, target);
            if (!progress.isEmpty()) {
                json.put("reason", progress);
            }
        }
        for (Backends.Standing standing : backends.standings(index, target, revision)) {
            json.withArrayProperty("backends")
                    .addObject()
                    .put("name", standing.backend())
                    .put(
                            "status",
                            standing.status()
                                    .map(TargetResult.Status::word)
                                    .orElse(standing.isConnected() ? "pending" : "unreachable"));
        }
    }

    /** What a target's change consists of: its edits, or, of one that was migrated, from where and what became of its values. */
    public static void change(TargetChange change, ObjectNode json) {
        change.migrated().ifPresent(migrated -> json.set("migrated", migrated(migrated)));
        if (change.migrated().isEmpty() || !change.ownEdits().isEmpty()) {
            json.set("edits", edits(change));
        }
        if (change.isOnlyOfOwners()) {
            json.put("only-ownership", true);
        }
    }

    private static ObjectNode migrated(Migrated migrated) {
        ObjectNode json = Json.object()
                .put("model", migrated.from().name())
                .put("version", migrated.from().version());
        ArrayNode notes = json.putArray("notes");
        for (MigrationNote note : migrated.notes()) {
            ObjectNode one = notes.addObject().put("kind", note.kind().name().toLowerCase(Locale.ROOT));
            putIfAny("from", note.from(), one);
            putIfAny("to", note.to(), one);
            putIfAny("before", note.before(), one);
            putIfAny("after", note.after(), one);
            one.put("reason", note.reason());
        }
        return json;
    }

    private static void putIfAny(String name, @Nullable Object value, ObjectNode json) {
        if (value != null) {
            json.put(name, value.toString());
        }
    }

    static ArrayNode edits(TargetChange change) {
        return edits(change.ownEdits(), change.serviceOutput());
    }

    public static ArrayNode edits(List<Edit> edits) {
        return edits(edits, _ -> false);
    }

    private static ArrayNode edits(List<Edit> edits, Predicate<Path> isOfService) {
        ArrayNode array = Json.array();
        for (Edit edit : edits) {
            ObjectNode json = array.addObject().put("path", edit.path().toString());
            if (isOfService.test(edit.path())) {
                json.put("service", true);
            }
            switch (edit) {
                case Edit.Put put -> {
                    if (put.before() != null) {
                        json.putRawValue("before", new RawValue(put.before()));
                    }
                    json.putRawValue("after", new RawValue(put.json()));
                }
                case Edit.Delete delete -> json.putRawValue("before", new RawValue(delete.before()));
            }
        }
        return array;
    }
}
