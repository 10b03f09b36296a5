package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.Conflict;
import dev.trimtab.reviews.changeset.Review;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Change sets as JSON. */
public final class ChangeSetJson {
    private ChangeSetJson() {}

    public static ObjectNode summary(ChangeSet set) {
        ObjectNode json = Json.object()
                .put("id", set.id())
                .put("title", set.title())
                .put("operations", set.changes().size());
        ArrayNode targets = json.putArray("targets");
        set.targets().forEach(target -> targets.add(target.value()));
        return json.put("created", set.created().toString())
                .put("edited", set.edited().toString())
                .put("expires", set.expires().toString());
    }

    public static ObjectNode whole(ChangeSet set) {
        ObjectNode json = summary(set);
        ArrayNode changes = json.putArray("changes");
        for (ChangeSet.Change change : set.changes()) {
            Operation operation = change.operation();
            ObjectNode one = changes.addObject()
                    .put("number", change.number())
                    .put("operation", operation.getClass().getSimpleName().toLowerCase(Locale.ROOT))
                    .put("target", operation.target().value())
                    .put("path", operation.path().toString());
            raw("value", value(operation), one);
            raw("before", change.before(), one);
        }
        return json;
    }

    private static @Nullable String value(Operation operation) {
        if (operation instanceof Operation.Allocate allocate) {
            return allocate.wanted().json();
        }
        return operation.value() instanceof Value.Json(byte[] text, var _)
                ? new String(text, StandardCharsets.UTF_8)
                : null;
    }

    private static void raw(String name, @Nullable String text, ObjectNode json) {
        if (text != null) {
            json.putRawValue(name, new RawValue(text));
        }
    }

    /** {@code valid} says whether nothing would refuse it; conflicts are for the owner to decide. */
    static ObjectNode review(Review review, List<Objection> objections) {
        ObjectNode json = Json.object();
        ArrayNode edits = json.putArray("edits");
        ArrayNode migrated = Json.array();
        new TreeMap<>(review.preview().changes()).forEach((target, change) -> {
            if (change.migrated().isPresent()) {
                ObjectNode whole = migrated.addObject().put("target", target.value());
                TransactionJson.change(change, whole);
            }
            for (var edit : TransactionJson.edits(change)) {
                edits.addObject().put("target", target.value()).setAll((ObjectNode) edit);
            }
        });
        if (!migrated.isEmpty()) {
            json.set("migrations", migrated);
        }
        List<Mistake> mistakes = new ArrayList<>(review.mistakes());
        objections.forEach(objection -> mistakes.addAll(mistakes(objection, review.set())));
        json.putArray("violations").addAll(MistakeJson.violations(mistakes, number -> operation(review.set(), number)));
        json.set("conflicts", conflicts(review.conflicts()));
        return json.put("valid", mistakes.isEmpty());
    }

    private static List<Mistake> mistakes(Objection objection, ChangeSet set) {
        if (!(objection instanceof Objection.Denial(var _, FailureException refusal))) {
            return List.of();
        }
        return switch (refusal) {
            case MistakesException all -> all.mistakes();
            case TargetLockedException locked
            when set.targets().contains(locked.target()) -> List.of(new Mistake(0, locked.target(), locked.failure()));
            default -> {
                TargetId target =
                        refusal.failure() instanceof Failure.FailedPrecondition(var _, var places) && !places.isEmpty()
                                ? places.getFirst().target()
                                : set.targets().getFirst();
                yield List.of(new Mistake(0, target, refusal.failure()));
            }
        };
    }

    static @Nullable Operation operation(ChangeSet set, int number) {
        return set.changes().stream()
                .filter(change -> change.number() == number)
                .findFirst()
                .map(ChangeSet.Change::operation)
                .orElse(null);
    }

    static ArrayNode conflicts(List<Conflict> conflicts) {
        ArrayNode array = Json.array();
        for (Conflict conflict : conflicts) {
            ObjectNode json = array.addObject()
                    .put("target", conflict.target().value())
                    .put("path", conflict.path().toString());
            raw("before", conflict.before(), json);
            raw("now", conflict.now(), json);
            raw("mine", conflict.mine(), json);
        }
        return array;
    }
}
