package dev.trimtab.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A habit of some vendors' modules that departs from RFC 7950. None is on by itself. */
public enum Quirk {
    /** In patterns, {@code ^} and {@code $} are anchors, as in POSIX. In YANG they are ordinary characters. */
    ANCHORED_PATTERNS,

    /** A boolean leaf is compared with {@code true()} or {@code false()} by its value. XPath only asks whether it exists. */
    TYPED_COMPARISONS,

    /** A node that does not exist is unequal to every value, also to {@code false()}. In XPath, {@code !=} is false then. */
    ABSENT_UNEQUAL,

    /** A name without a prefix in an expression also means a node of another module, if its own module has none there. */
    ANY_MODULE_NAMES,

    /** An extension named {@code if-feature} in a {@code must} makes that rule depend on features. */
    CONDITIONAL_MUSTS,

    /** A faulty statement or module is left out with a warning. Otherwise it refuses the model. */
    LENIENT;

    /** The name as files and messages write it: {@code anchored-patterns}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The quirk of that {@link #text}.
     *
     * @throws IllegalArgumentException for an unknown name, with the known ones
     */
    public static Quirk parse(String text) {
        return Arrays.stream(values())
                .filter(quirk -> quirk.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is no quirk; there are "
                        + Arrays.stream(values()).map(Quirk::text).collect(Collectors.joining(", "))));
    }
}
