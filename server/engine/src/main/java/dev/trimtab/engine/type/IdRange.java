package dev.trimtab.engine.type;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The IDs of VLANs from the first to the last. Models write {@code 20..29} or {@code 20-29}. */
public record IdRange(int first, int last) {
    private static final Pattern TEXT = Pattern.compile("(0|[1-9]\\d{0,3})(?:(?:\\.\\.|-)([1-9]\\d{0,3}))?");

    /** Parses a range or a single ID; null for any other text. */
    public static @Nullable IdRange parse(String text) {
        Matcher bounds = TEXT.matcher(text);
        if (!bounds.matches()) {
            return null;
        }
        int first = Integer.parseInt(bounds.group(1));
        int last = bounds.group(2) == null ? first : Integer.parseInt(bounds.group(2));
        return first <= last ? new IdRange(first, last) : null;
    }

    /** Whether a text has the form of a range, and ends before it begins. The models' patterns allow that. */
    public static boolean isReversed(String text) {
        return TEXT.matcher(text).matches() && parse(text) == null;
    }

    public boolean contains(IdRange other) {
        return first <= other.first && other.last <= last;
    }

    /** This range as a value of a type that {@link LeafType#hasRanges has ranges}. */
    public Object in(LeafType type) {
        return type.parse(Stream.of(text(".."), text("-"), first + ".." + last)
                .filter(type::takes)
                .findFirst()
                .orElse(first + "-" + last));
    }

    String text(String separator) {
        return first == last ? Integer.toString(first) : first + separator + last;
    }
}
