package dev.trimtab.core.candidate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.PathElement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The edits of {@code system} that may use the disk's reserve: they take roles away, or change the retention. */
final class UrgentEdits {
    private static final ObjectMapper JSON = new ObjectMapper();

    private UrgentEdits() {}

    static boolean areAll(List<Edit> edits) {
        return !edits.isEmpty() && edits.stream().allMatch(UrgentEdits::isUrgent);
    }

    private static boolean isUrgent(Edit edit) {
        return switch (edit.path().elements().stream().map(PathElement::name).collect(Collectors.joining("/"))) {
            case "system/retention", "system/retention/days", "system/retention/transactions" -> true;
            case "system/bindings", "system/bindings/binding" -> edit instanceof Edit.Delete;
            case "system/bindings/binding/user", "system/bindings/binding/group" -> addsNobody(edit);
            default -> false;
        };
    }

    private static boolean addsNobody(Edit edit) {
        String before = edit.before();
        return !(edit instanceof Edit.Put put)
                || (before != null && names(before).containsAll(names(put.json())));
    }

    private static Set<JsonNode> names(String json) {
        try {
            return JSON.readTree(json).valueStream().collect(Collectors.toSet());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the value of an edit is no JSON", e);
        }
    }
}
