package dev.trimtab.cli.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects lines for people. Templates are those of {@link Plain#line}, which escapes control characters. */
public final class Lines {
    private final List<String> lines = new ArrayList<>();

    /** A list of one line. */
    public static List<String> of(String template, @Nullable Object... values) {
        return List.of(Plain.line(template, values));
    }

    public Lines add(String template, @Nullable Object... values) {
        lines.add(Plain.line(template, values));
        return this;
    }

    public Lines addIf(boolean condition, String template, @Nullable Object... values) {
        return condition ? add(template, values) : this;
    }

    /** Adds no line for a value that is null or empty. */
    public Lines addPresent(String template, @Nullable Object value) {
        return addIf(!Plain.of(value).isEmpty(), template, value);
    }

    /** Adds a line for each value. */
    public Lines addEach(String template, Iterable<?> values) {
        values.forEach(value -> add(template, value));
        return this;
    }

    /** Adds lines that are escaped already, and may have colours. */
    public Lines addAll(List<String> finished) {
        lines.addAll(finished);
        return this;
    }

    /** The same, two blanks further right. */
    public Lines addIndented(List<String> finished) {
        finished.forEach(line -> lines.add("  " + line));
        return this;
    }

    public List<String> toList() {
        return List.copyOf(lines);
    }
}
