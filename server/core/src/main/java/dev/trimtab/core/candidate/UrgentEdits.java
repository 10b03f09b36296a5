package dev.trimtab.core.candidate;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The edits of {@code system} that may use the disk's reserve: they take roles away, change the retention, turn an archive off, or remove a target. */
final class UrgentEdits {
    private UrgentEdits() {}

    /** @param byTarget the edits of a transaction. Beside {@code system}, it may change only the targets that it removes */
    static boolean areAll(Map<TargetId, List<Edit>> byTarget) {
        List<Edit> edits = byTarget.getOrDefault(TargetId.SYSTEM, List.of());
        return !edits.isEmpty()
                && edits.stream().allMatch(UrgentEdits::isUrgent)
                && byTarget.keySet().stream()
                        .allMatch(target -> target.equals(TargetId.SYSTEM)
                                || edits.stream()
                                        .anyMatch(edit -> edit instanceof Edit.Delete
                                                && edit.path().contains(TargetCatalog.entry(target))));
    }

    private static boolean isUrgent(Edit edit) {
        return switch (edit.path().elements().stream().map(PathElement::name).collect(Collectors.joining("/"))) {
            case "system" -> sections(edit).allMatch(UrgentEdits::isUrgent);
            case "system/retention",
                    "system/retention/days",
                    "system/retention/transactions",
                    "system/retention/archive-size" -> true;
            case "system/targets/target/connection/archive" ->
                edit instanceof Edit.Put put && put.json().equals("false");
            case "system/bindings", "system/bindings/binding", "system/targets", "system/targets/target" ->
                edit instanceof Edit.Delete;
            case "system/bindings/binding/user", "system/bindings/binding/group" -> addsNobody(edit);
            default -> false;
        };
    }

    /** The first setting of a server comes with its container, and the last one goes with it. */
    private static Stream<Edit> sections(Edit whole) {
        return switch (whole) {
            case Edit.Put(Path path, String json, var _) ->
                parse(json)
                        .propertyStream()
                        .map(one -> new Edit.Put(
                                child(path, one.getKey()), one.getValue().toString(), null));
            case Edit.Delete(Path path, String before) ->
                parse(before)
                        .propertyStream()
                        .map(one -> new Edit.Delete(
                                child(path, one.getKey()), one.getValue().toString()));
        };
    }

    private static Path child(Path parent, String member) {
        return parent.child(member.substring(member.indexOf(':') + 1));
    }

    private static boolean addsNobody(Edit edit) {
        String before = edit.before();
        return !(edit instanceof Edit.Put put)
                || (before != null && names(before).containsAll(names(put.json())));
    }

    private static Set<JsonNode> names(String json) {
        return parse(json).valueStream().collect(Collectors.toSet());
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the value of an edit is no JSON", e);
        }
    }
}
