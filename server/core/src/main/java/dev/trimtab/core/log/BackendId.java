package dev.trimtab.core.log;

import dev.trimtab.model.TargetId;
import java.util.Comparator;

/** One of a target's backends. That of its {@code connection} has the name {@value #DEFAULT}. */
public record BackendId(TargetId target, String name) implements Comparable<BackendId> {
    public static final String DEFAULT = "default";

    private static final Comparator<BackendId> ORDER =
            Comparator.comparing(BackendId::target).thenComparing(BackendId::name);

    /** The target's default backend. */
    public static BackendId of(TargetId target) {
        return new BackendId(target, DEFAULT);
    }

    /** Reads what {@link #toString} gives. */
    public static BackendId parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0
                ? of(new TargetId(text))
                : new BackendId(new TargetId(text.substring(0, slash)), text.substring(slash + 1));
    }

    public boolean isDefault() {
        return name.equals(DEFAULT);
    }

    @Override
    public int compareTo(BackendId other) {
        return ORDER.compare(this, other);
    }

    /** {@code TARGET/NAME}, or the target alone for the default backend. The store writes it so. */
    @Override
    public String toString() {
        return isDefault() ? target.value() : target + "/" + name;
    }
}
