package dev.trimtab.core.command;

import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of keys in quotes, as XPath has them: {@code [name='eth1']}. In a gNMI path the quotes are part of the key. */
public final class QuotedKeys {
    private static final Logger log = LoggerFactory.getLogger(QuotedKeys.class);

    private QuotedKeys() {}

    /** One line for a command at most. */
    public static void warn(Command command) {
        first(command)
                .ifPresent(operation -> log.atWarn()
                        .addKeyValue("user", command.principal().subject())
                        .addKeyValue("target", operation.target())
                        .addKeyValue("path", operation.path())
                        .log("a key in a path is in quotes, which are part of the key"));
    }

    public static Optional<Operation> first(Command command) {
        for (Operation operation : command.operations()) {
            if (hasQuotedKey(operation.path())) {
                return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    private static boolean hasQuotedKey(Path path) {
        for (PathElement element : path.elements()) {
            for (String key : element.keys().values()) {
                if (isQuoted(key)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isQuoted(String key) {
        return key.length() > 1
                && (key.charAt(0) == '\'' || key.charAt(0) == '"')
                && key.charAt(key.length() - 1) == key.charAt(0);
    }
}
