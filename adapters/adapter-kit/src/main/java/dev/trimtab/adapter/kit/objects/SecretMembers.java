package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.engine.json.Jackson;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.secret.SecretDocuments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members of an object's body are named without their values.
 *
 * @param model the root of the adapter's model; null if only the client decides
 */
record SecretMembers(@Nullable SchemaNode model) {
    static final SecretMembers BY_CLIENT = new SecretMembers(null);

    /** A translation may copy a secret anywhere. So in a model with secrets, only a member with the name of a public node is shown. */
    boolean hides(SystemClient client, WantedObject object, String member) {
        if (model == null || decides(client)) {
            return client.hasSecrets(object.key().kind(), member);
        }
        return model.hasSecrets()
                && model.descendant(object.origin())
                        .map(node -> node.child(member))
                        .map(SchemaNode::hasSecrets)
                        .orElse(true);
    }

    /** Whether the names that lead to a part of a body, or what it holds, are those of a secret, whatever the client says. */
    static boolean looksSecret(JsonPointer part, JsonNode body) {
        List<String> names = new ArrayList<>();
        JsonNode node = body;
        for (JsonPointer rest = part; !rest.matches(); rest = rest.tail()) {
            if (!node.isArray()) {
                names.add(SecretDocuments.nameOf(
                        rest.getMatchingProperty(), node.path("name").textValue()));
            }
            node = node.isArray() ? node.path(rest.getMatchingIndex()) : node.path(rest.getMatchingProperty());
        }
        return !node.isMissingNode() && SecretDocuments.areIn(names, Jackson.JSON.convertValue(node, Object.class));
    }

    private static boolean decides(SystemClient client) {
        try {
            return !client.getClass()
                    .getMethod("hasSecrets", ObjectKind.class, String.class)
                    .isDefault();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
