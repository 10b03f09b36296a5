package dev.trimtab.model.secret;

import java.util.Optional;
import java.util.HashMap;
import java.util.Map;
import dev.trimtab.model.secret.SecretNames.Verdict;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises the secret leaves of a YANG model by their names, types and descriptions. It remembers its verdicts, since groupings repeat
 * a leaf in many places. Not thread-safe.
 */
public final class SecretLeafNames {
    private static final Pattern TYPE_SUFFIX = Pattern.compile("(?:[-_]?[Tt]ype|[-_]t|(?<=[a-z])[NT])$");
    private static final Pattern HIDDEN_TYPE = Pattern.compile("(?i)(?:^|[-_])(?:crypt|encrypted|hashed|unreadable)(?:[-_]|$)");

    /** "The shared secret for the server" is about a secret, and "The server for the shared secret" is not. */
    private static final Pattern AFTER_SUBJECT = Pattern.compile(
            "(?is)\\([^)]*\\)|(?:[.,;:<]|\\s-|\\s(?:for|of|to|used?|with|in|on|at|by|as|from|that|which|when|if|is|are|will|must|shared between|entered|before|after|per|and|or)\\b).*");

    private final Map<String, Optional<Verdict>> byName = new HashMap<>();
    private final Map<String, Boolean> byType = new HashMap<>();
    private final Map<String, Boolean> byDescription = new HashMap<>();

    /**
     * Whether a leaf that takes text is taken for a secret. A doubtful leaf is, unless it is a key: its whole entry would be hidden.
     *
     * @param names the name of its module, and those of its path from the top
     * @param types the names of its typedefs
     */
    public boolean isSecret(List<String> names, List<String> types, String description, boolean isKey) {
        Verdict verdict = byName.computeIfAbsent(names.getLast(), SecretNames::alone).orElseGet(() -> SecretNames.of(names));
        return verdict == Verdict.SECRET
                || (verdict == Verdict.DOUBTFUL && !isKey)
                || types.stream().anyMatch(type -> byType.computeIfAbsent(type, SecretLeafNames::isSecretType))
                || (verdict != Verdict.REFERENCE
                        && byDescription.computeIfAbsent(description, SecretLeafNames::describesSecret));
    }

    private static boolean describesSecret(String description) {
        return isSecretName(AFTER_SUBJECT.matcher(description).replaceAll(""));
    }

    private static boolean isSecretType(String type) {
        return HIDDEN_TYPE.matcher(type).find() || isSecretName(TYPE_SUFFIX.matcher(type).replaceFirst(""));
    }

    private static boolean isSecretName(String name) {
        return SecretNames.of(List.of(name)) == Verdict.SECRET;
    }
}
