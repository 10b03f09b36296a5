package dev.trimtab.model.secret;

import dev.trimtab.model.secret.SecretNames.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognises the secret leaves of a YANG model by their names, types and descriptions. It remembers its verdicts, since groupings repeat
 * a leaf in many places. Not thread-safe.
 */
public final class SecretLeafNames {
    private static final Pattern TYPE_SUFFIX = Pattern.compile("(?:[-_]?[Tt]ype|[-_]t|(?<=[a-z])[NT])$");
    private static final Pattern HIDDEN_TYPE =
            Pattern.compile("(?i)(?:^|[-_])(?:crypt|encrypted|hashed|unreadable)(?:[-_]|$)");

    /** "The shared secret for the server" is about a secret, and "The server for the shared secret" is not. */
    private static final Pattern AFTER_SUBJECT = Pattern.compile(
            "(?is)\\([^)]*\\)|(?:[.,;:<]|\\s-|\\s(?:for|of|to|used?|with|in|on|at|by|as|from|that|which|when|if|is|are|will|must|shared between|entered|before|after|per|and|or)\\b).*");

    private final Map<String, Optional<Verdict>> byName = new HashMap<>();
    private final Map<String, Boolean> byType = new HashMap<>();
    private final Map<String, Verdict> byDescription = new HashMap<>();

    /**
     * Whether a leaf that takes text is taken for a secret. A doubtful leaf is, unless its description calls it a name or the like.
     * A doubtful key is not, since its whole entry would be hidden.
     *
     * @param names the name of its module, and those of its path from the top
     * @param types the names of its typedefs
     */
    public boolean isSecret(List<String> names, List<String> types, String description, boolean isKey) {
        Verdict verdict =
                byName.computeIfAbsent(names.getLast(), SecretNames::alone).orElseGet(() -> SecretNames.of(names));
        if (verdict == Verdict.SECRET
                || types.stream().anyMatch(type -> byType.computeIfAbsent(type, SecretLeafNames::isSecretType))) {
            return true;
        }
        Verdict described = verdict == Verdict.REFERENCE
                ? verdict
                : byDescription.computeIfAbsent(description, SecretLeafNames::ofSubject);
        return described == Verdict.SECRET || (verdict == Verdict.DOUBTFUL && described != Verdict.REFERENCE && !isKey);
    }

    private static Verdict ofSubject(String description) {
        return SecretNames.of(List.of(AFTER_SUBJECT.matcher(description).replaceAll("")));
    }

    private static boolean isSecretType(String type) {
        return HIDDEN_TYPE.matcher(type).find()
                || SecretNames.of(List.of(TYPE_SUFFIX.matcher(type).replaceFirst(""))) == Verdict.SECRET;
    }
}
