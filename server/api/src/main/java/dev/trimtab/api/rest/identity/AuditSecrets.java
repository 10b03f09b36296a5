package dev.trimtab.api.rest.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.secret.SecretForms;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Masks in audit events what was marked as secret after they were written. The hash of such an event is that of the stored one. */
record AuditSecrets(List<SchemaNode> roots) {

    private static final Pattern CORRECTION =
            Pattern.compile("(?s)(correct \\S+ (/.*?)(?: at \\S+)?, which was )(?!missing$).*");

    static AuditSecrets of(Models models) {
        return new AuditSecrets(models.all().stream()
                .filter(ServedModel::isLoaded) // settings mark no other
                .map(served -> served.model().root())
                .filter(SchemaNode::hasMarks)
                .toList());
    }

    /** Returns the event with its secrets masked, or nothing if a search has found it only by a secret. */
    Stream<JsonNode> masked(JsonNode event, String searched) {
        ArrayNode what = JsonNodeFactory.instance.arrayNode();
        event.path("what").forEach(text -> what.add(masked(text.asText())));
        if (what.isEmpty() || what.equals(event.path("what"))) {
            return Stream.of(event);
        }
        JsonNode masked = ((ObjectNode) event).deepCopy().set("what", what);
        return Stream.of(masked).filter(_ -> (what.toString() + event.path("targets")).contains(searched));
    }

    private String masked(String text) {
        Matcher correction = CORRECTION.matcher(text);
        String masked =
                correction.matches() && hasSecret(correction.group(2)) ? correction.group(1) + "different" : text;
        masked = SecretForms.masked(masked);
        for (SchemaNode root : roots) {
            masked = SecretKeys.masked(root, masked);
        }
        return masked;
    }

    private boolean hasSecret(String path) {
        try {
            return roots.stream()
                    .flatMap(root -> root.descendant(Path.parse(path)).stream())
                    .anyMatch(SchemaNode::hasMarks);
        } catch (IllegalArgumentException _) {
            return true;
        }
    }
}
