package dev.trimtab.queries.list;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words that a row must all have, in its target's name, its keys or its values. Case does not count. */
public record RowSearch(List<String> words) {
    static final RowSearch NONE = new RowSearch(List.of());

    private static final int LENGTH_MAX = 200;
    /** Longer rows of digits, such as a part of an IMSI, are searched as text. */
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,3}");

    private static final Pattern RANGE = Pattern.compile("(?<!\\d)(\\d{1,18})(?:\\.\\.(\\d{1,18}))?(?!\\d)");

    /**
     * Splits a text into its words.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} if it is too long
     */
    public static RowSearch of(String text) {
        if (text.length() > LENGTH_MAX) {
            throw RowQuestion.malformed("the search has more than " + LENGTH_MAX + " characters");
        }
        return new RowSearch(
                Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(text.toLowerCase(Locale.ROOT)));
    }

    List<RowQuestion.Row> among(TargetId target, List<RowQuestion.Row> rows) {
        return words.isEmpty()
                ? rows
                : rows.stream().filter(row -> hasAll(text(target, row))).toList();
    }

    private boolean hasAll(String text) {
        return words.stream()
                .allMatch(word ->
                        NUMBER.matcher(word).matches() ? hasNumber(text, Long.parseLong(word)) : text.contains(word));
    }

    /** A number is not found inside another one, but inside a range, such as that of VLANs. */
    private static boolean hasNumber(String text, long number) {
        return RANGE.matcher(text)
                .results()
                .anyMatch(range -> Long.parseLong(range.group(1)) <= number
                        && number <= Long.parseLong(Objects.requireNonNullElse(range.group(2), range.group(1))));
    }

    private static String text(TargetId target, RowQuestion.Row row) {
        Stream<String> keys =
                Path.parse(row.path()).elements().stream().flatMap(element -> element.keys().values().stream());
        return Stream.concat(keys, row.values().values().stream())
                .collect(Collectors.joining(" ", target.value() + " ", ""))
                .toLowerCase(Locale.ROOT);
    }
}
