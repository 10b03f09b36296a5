package dev.trimtab.access.ownership;

import java.util.Locale;

/** The owner of a value. */
public enum Owner {
    TRIMTAB,
    GIT,
    ENVIRONMENT,
    SERVICE,
    LOOP;

    /** Whether it says where people change a value. Each node has exactly one such owner. */
    boolean isAuthority() {
        return this != SERVICE && this != LOOP;
    }

    /** As the system model and the API write it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
