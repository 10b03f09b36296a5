package dev.trimtab.adapter.lifecycle;

import java.util.Locale;

/** The model's type {@code health}, from the best to the worst. */
enum Health {
    READY,
    PROGRESSING,
    UNKNOWN,
    DRIFTED,
    UNHEALTHY,
    FAILED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
