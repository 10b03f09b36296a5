package dev.trimtab.engine.migration;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Takes the values of secrets out of what is told of a migration.
 *
 * @param from root of the old version
 * @param to root of the new one
 */
public record HiddenSecrets(SchemaNode from, SchemaNode to) {
    private static final String REASON = "the value is secret";

    public MigrationNote in(MigrationNote note) {
        return isSecret(from, note.from(), note.before()) || isSecret(to, note.to(), note.after())
                ? new MigrationNote(
                        note.kind(),
                        masked(from, note.from()),
                        masked(to, note.to()),
                        note.before() == null ? null : Mask.TEXT,
                        note.after() == null ? null : Mask.TEXT,
                        shows(note.reason(), note.before()) || shows(note.reason(), note.after())
                                ? REASON
                                : SecretKeys.masked(from, SecretKeys.masked(to, note.reason())))
                : note;
    }

    Violation in(Violation refusal) {
        return isSecret(from, refusal.path(), refusal.value()) || isSecret(to, refusal.path(), refusal.value())
                ? new Violation(
                        refusal.path(),
                        refusal.rule(),
                        null,
                        shows(refusal.message(), refusal.value()) ? REASON : refusal.message(),
                        refusal.appTag())
                : refusal;
    }

    private static @Nullable Path masked(SchemaNode root, @Nullable Path path) {
        return path == null ? null : SecretKeys.masked(root, path);
    }

    private static boolean shows(String text, @Nullable String value) {
        return value != null && text.contains(value);
    }

    private static boolean isSecret(SchemaNode root, @Nullable Path path, @Nullable String value) {
        if (path == null) {
            return false;
        }
        @Nullable SchemaNode node = root;
        for (PathElement element : path.elements()) {
            node = node == null ? null : node.child(element.name());
        }
        return node != null
                && (node.isSecret()
                        || node.isSecretList()
                        || node.isInSecretList()
                        || HeldSecrets.mayBeIn(node, value));
    }
}
