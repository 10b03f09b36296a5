package dev.trimtab.feature.gitops.settings;

import java.util.Locale;

/** Who decides a value. */
public enum Owner {
    TRIMTAB,
    GIT,
    ENVIRONMENT;

    /** As the system model and the API write it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
