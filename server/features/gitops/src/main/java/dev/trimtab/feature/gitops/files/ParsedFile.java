package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A file, read.
 *
 * @param top the entry that it has, or the root
 * @param content in normal form, with the secrets opened
 * @param sealed the ciphertext of each secret
 * @param references for each leaf whose value is a file of its own, the name of that file below the target's folder
 */
public record ParsedFile(
        Path top, ObjectNode content, Map<Path, Secret> sealed, Map<Path, String> references, String text) {
    /** A secret in both forms; {@code sealed} is null if the file has it as plain text. */
    record Secret(JsonNode value, @Nullable String sealed) {}

    public boolean hasPlainSecrets() {
        return sealed.values().stream().anyMatch(secret -> secret.sealed() == null);
    }
}
