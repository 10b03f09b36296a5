package dev.trimtab.southbound.backend;

import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who has changed a device's configuration. That is the device's claim, and untrusted text.
 *
 * @param named at most {@value #NAMED_MAX}
 * @param hasOthers whether there may be changes whose authors are not among the named ones
 */
public record Authors(List<Author> named, boolean hasOthers) {
    /** Nothing has changed. */
    public static final Authors NONE = new Authors(List.of(), false);

    public static final Authors UNNAMED = new Authors(List.of(), true);

    private static final int NAMED_MAX = 5;
    private static final int TEXT_MAX = 64;

    /** Control characters and those that turn the direction of a text would let a name pass for another. */
    private static final CharMatcher INVISIBLE = CharMatcher.forPredicate(c -> switch (Character.getType(c)) {
        case Character.CONTROL,
                Character.FORMAT,
                Character.SURROGATE,
                Character.UNASSIGNED,
                Character.LINE_SEPARATOR,
                Character.PARAGRAPH_SEPARATOR -> true;
        default -> false;
    });

    /** A user of the device. The source address is empty if the device names none. */
    public record Author(String user, String source) {
        @Override
        public String toString() {
            return source.isEmpty() ? user : user + " from " + source;
        }
    }

    /** The author of one change. The user is empty if the device names none. */
    public static Authors of(String user, String source) {
        return user.isEmpty() ? UNNAMED : new Authors(List.of(new Author(shown(user), shown(source))), false);
    }

    private static String shown(String text) {
        return INVISIBLE.replaceFrom(text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text, '?');
    }

    public Authors and(Authors more) {
        List<Author> all =
                Stream.concat(named.stream(), more.named.stream()).distinct().toList();
        return new Authors(
                all.stream().limit(NAMED_MAX).toList(), hasOthers || more.hasOthers || all.size() > NAMED_MAX);
    }

    /** Says whom the device names, as a clause; empty for {@link #NONE}. */
    public String claim() {
        if (named.isEmpty()) {
            return hasOthers ? "the device names no author" : "";
        }
        return "the device names " + (named.size() == 1 ? "the author " : "several authors: ")
                + named.stream().map(Author::toString).collect(Collectors.joining(", "))
                + (hasOthers ? ", and there may be others" : "");
    }

    /** Adds the {@link #claim} to a text. */
    public String after(String text) {
        return equals(NONE) ? text : text + "; " + claim();
    }
}
