package dev.trimtab.model.secret;

import dev.trimtab.model.secret.SecretNames.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the secrets in JSON or YAML that has no schema, such as Helm's values. */
public final class SecretDocuments {
    /**
     * A value that may be a secret.
     *
     * @param path its names, with dots between them
     * @param isSure false if only its name is that of some key, and it does not look like one, as with the key of a label
     */
    public record Found(String path, String text, boolean isSure) {}

    /** Charts take the name of a Kubernetes Secret, or of a key in it, at and below these names. */
    private static final Pattern HOLDS_REFERENCES =
            Pattern.compile("\\bexisting\\b|\\bsecret keys$|\\bkey mapping$|\\bref$|\\bvalue from$");

    private static final Pattern REFERS =
            Pattern.compile("\\bsecret key (?!base$)\\w|\\b(?:password|token|user|username) key$"
                    + "|\\b(?:pull|tls|ca|cert|certificate|from|env|vars|config|credentials?) secret$");

    private static final Pattern DOUBTFUL = Pattern.compile("\\b(?:op|auth|licen[cs]e|salt|key base)$");
    private static final Pattern HOLDS_SECRETS = Pattern.compile("\\b(?:secrets?|credentials?|passwords)\\b");

    /** Nothing, a switch, a file, or a variable. */
    private static final Pattern NO_VALUE =
            Pattern.compile("(?s)\\s*|true|false|(?:/[a-z0-9_.-]++){2,20}|.*(?:" + SecretForms.PLACEHOLDER + ").*");

    private static final Pattern RANDOM =
            Pattern.compile("\\p{XDigit}{16,}|(?=.*[0-9])(?=.*[a-z])(?=.*[A-Z])[\\w+/=.-]{16,}");

    /** A line of a file that a chart takes as one text. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?m)^[ \\t]*+(?:export )?\"?([\\w.-]{1,100}+)\"?[ \\t]*+[:=][ \\t]*+[\"']?([^\\s\"']++)[\"']?,?[ \\t]*+$");

    private final List<Found> found = new ArrayList<>();

    private SecretDocuments() {}

    /**
     * @param names the names under which the document stands, from the top; none for a whole file
     * @param document maps, collections and scalars
     */
    public static List<Found> in(List<String> names, @Nullable Object document) {
        var search = new SecretDocuments();
        search.look(names, document);
        return search.found;
    }

    /** Whether one of them {@linkplain Found#isSure is sure}. */
    public static boolean areIn(List<String> names, @Nullable Object document) {
        return in(names, document).stream().anyMatch(Found::isSure);
    }

    /**
     * The name that counts for a member of a map. A variable is written as {@code {name: DB_PASSWORD, value: x}}.
     *
     * @param name the value of the map's member {@code name}
     */
    public static String nameOf(String member, @Nullable Object name) {
        return member.equals("value") && name instanceof String variable ? variable : member;
    }

    private void look(List<String> names, @Nullable Object node) {
        switch (node) {
            case null -> {}
            case Collection<?> list -> list.forEach(one -> look(names, one));
            case Map<?, ?> map ->
                map.forEach((key, value) -> look(below(names, nameOf(key.toString(), map.get("name"))), value));
            default -> judge(names, node.toString());
        }
    }

    private void judge(List<String> names, String text) {
        Verdict verdict = names.isEmpty() || NO_VALUE.matcher(text).matches() ? Verdict.SILENT : verdict(names);
        boolean isSure = verdict == Verdict.SECRET
                || (verdict == Verdict.DOUBTFUL && RANDOM.matcher(text).matches())
                || SecretForms.areIn(text);
        if (isSure || verdict == Verdict.DOUBTFUL) {
            found.add(new Found(String.join(".", names), text, isSure));
        }
        if (!isSure && text.indexOf('\n') >= 0) {
            ASSIGNMENT.matcher(text).results().forEach(line -> judge(below(names, line.group(1)), line.group(2)));
        }
    }

    private static Verdict verdict(List<String> names) {
        List<String> words = names.stream().map(SecretNames::words).toList();
        if (REFERS.matcher(words.getLast()).find() || words.stream().anyMatch(HOLDS_REFERENCES.asPredicate())) {
            return Verdict.REFERENCE;
        }
        Verdict verdict = SecretNames.of(names);
        boolean isDoubtful = DOUBTFUL.matcher(words.getLast()).find()
                || (words.size() > 1
                        && HOLDS_SECRETS.matcher(words.get(words.size() - 2)).find());
        return verdict == Verdict.SILENT && isDoubtful ? Verdict.DOUBTFUL : verdict;
    }

    private static List<String> below(List<String> names, String name) {
        return Stream.concat(names.stream(), Stream.of(name)).toList();
    }
}
