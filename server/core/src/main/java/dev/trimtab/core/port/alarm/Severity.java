package dev.trimtab.core.port.alarm;

import java.util.Locale;

/** The severity of an alarm, in ascending order. Source: RFC 8632. */
public enum Severity {
    INDETERMINATE,
    WARNING,
    MINOR,
    MAJOR,
    CRITICAL;

    /** From the word of the model. */
    public static Severity of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** As the model writes it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isAbove(Severity other) {
        return compareTo(other) > 0;
    }
}
