package dev.trimtab.adapter.provisioning;

import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads an adapter's options and settings. Throws {@link IllegalArgumentException} for a wrong one. */
public final class Options {
    public static final String POLL = "poll-seconds";
    private static final int POLL_MAX = 86_400;

    private Options() {}

    /** Refuses an unknown name, with a message that begins with {@code what}. */
    public static void requireKnown(String what, Map<String, String> given, Set<String> known) {
        for (String name : given.keySet()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(what + " '" + name + "'; it has "
                        + (known.isEmpty() ? "none" : String.join(", ", new TreeSet<>(known))));
            }
        }
    }

    /** The kit's settings, with the interval of {@link #POLL}. */
    public static ObjectsSettings polling(Map<String, String> options) {
        String seconds = options.getOrDefault(POLL, "30");
        if (!seconds.matches("[1-9]\\d{0,4}") || Integer.parseInt(seconds) > POLL_MAX) {
            throw new IllegalArgumentException(POLL + ": expected a number from 1 to " + POLL_MAX);
        }
        ObjectsSettings defaults = ObjectsSettings.defaults();
        return new ObjectsSettings(
                Duration.ofSeconds(Integer.parseInt(seconds)), defaults.repeatAfter(), defaults.settleTime());
    }
}
