package dev.trimtab.southbound.devicetest;

import java.util.Locale;

/** The checks of a device test, in their order. Each is one row of the result. */
enum Aspect {
    LOGIN,
    CONFIGURATION,
    MODEL,
    OWN_TEXT,
    STATE,
    SUBSCRIPTION,
    VERIFY,
    LLDP,
    SERIAL_NUMBER,
    EVENTS,
    SPEED,
    WRITE,
    DELETE,
    ABSENT_VALUE,
    RESTORE,
    SIDE_EFFECTS,
    ROLLBACK_TIMER;

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
