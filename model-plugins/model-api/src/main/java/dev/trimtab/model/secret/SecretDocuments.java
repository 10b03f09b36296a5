package dev.trimtab.model.secret;

import static java.util.Objects.requireNonNullElse;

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
                    + "|^checksum |\\bproxy pass$|\\b(?:num|max|min) tokens$");

    /** Most charts take the name of a Secret here, and some take the secret. */
    private static final Pattern MAY_REFER = Pattern.compile(
            "\\b(?:pull|tls|ca|certs?|certificates?|jks|keystore|truststore|params?|from|env|vars|configs?|credentials?|auth) secret$");

    private static final Pattern DOUBTFUL = Pattern.compile("\\b(?:op|auth|licen[cs]e|salt|key base|routing key)$");
    private static final Pattern HOLDS_SECRETS = Pattern.compile("\\b(?:secrets?|credentials?|passwords)\\b");
    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(?:bearer|basic|token) \\S+");

    /** Nothing, a switch, a file, a variable, or a place in a vault. */
    private static final Pattern NO_VALUE =
            Pattern.compile("(?s)\\s*|true|false|(?:/[a-z0-9_.-]++){2,20}|(?:/[\\w-]++){0,20}/[\\w-]++\\.\\w++"
                    + "|\\$[A-Z_][A-Z0-9_]*|(?:vault:|ref\\+\\w+://).*|.*(?:" + SecretForms.PLACEHOLDER + ").*");

    private static final Pattern RANDOM =
            Pattern.compile("\\p{XDigit}{16,}|(?=.*[0-9])(?=.*[a-z])(?=.*[A-Z])[\\w+/=.-]{16,}");

    /** A setting within a text: a line of a file, or {@code name=value} among arguments. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?m)(?:^[ \\t]*+\"?([\\w.-]{1,100}+)\"?(?:[ \\t]*+=[ \\t]*+|:[ \\t]++|(?<=requirepass|masterauth) )(?=\\S++[ \\t]*+$)"
                    + "|(?<!\\S)([\\w.-]{1,100}+)=)[\"']?([^\\s\"']++)");

    private final List<Found> found = new ArrayList<>();

    private SecretDocuments() {}

    /**
     * Returns the values that are secrets, or may be.
     *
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
                map.forEach((key, value) -> {
                    List<String> below = below(names, nameOf(key.toString(), map.get("name")));
                    if (key.equals("key") && map.containsKey("name") && value instanceof String text) {
                        judge(below, text, Verdict.DOUBTFUL); // {name: db, key: password} selects a key of a Secret
                    } else {
                        look(below, value);
                    }
                });
            default -> {
                String text = node.toString();
                if (!judge(names, text, verdict(names, text))) {
                    ASSIGNMENT.matcher(text).results().forEach(setting -> {
                        List<String> below = below(names, requireNonNullElse(setting.group(1), setting.group(2)));
                        judge(below, setting.group(3), verdict(below, setting.group(3)));
                    });
                }
            }
        }
    }

    /** Notes a value that is a secret or may be one, and returns whether that is sure. */
    private boolean judge(List<String> names, String text, Verdict verdict) {
        boolean isSure = verdict == Verdict.SECRET
                || (verdict == Verdict.DOUBTFUL && RANDOM.matcher(text).matches())
                || SecretForms.areIn(text);
        if (isSure || verdict == Verdict.DOUBTFUL) {
            found.add(new Found(String.join(".", names), text, isSure));
        }
        return isSure;
    }

    private static Verdict verdict(List<String> names, String text) {
        if (names.isEmpty() || NO_VALUE.matcher(text).matches()) {
            return Verdict.SILENT;
        }
        List<String> words = names.stream().map(SecretNames::words).toList();
        String last = words.getLast();
        String parent = words.size() > 1 ? words.get(words.size() - 2) : "";
        if (REFERS.matcher(last).find() || words.stream().anyMatch(HOLDS_REFERENCES.asPredicate())) {
            return Verdict.REFERENCE;
        }
        if (parent.equals("string data")
                || (last.endsWith("authorization")
                        && AUTHORIZATION.matcher(text).matches())) {
            return Verdict.SECRET;
        }
        if (DOUBTFUL.matcher(last).find()
                || MAY_REFER
                        .matcher(last.equals("secret") && parent.equals("tls") ? "tls secret" : last)
                        .find()) {
            return Verdict.DOUBTFUL;
        }
        Verdict verdict = SecretNames.of(names);
        return verdict == Verdict.SILENT && HOLDS_SECRETS.matcher(parent).find() ? Verdict.DOUBTFUL : verdict;
    }

    private static List<String> below(List<String> names, String name) {
        return Stream.concat(names.stream(), Stream.of(name)).toList();
    }
}
