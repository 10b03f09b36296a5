package dev.trimtab.engine.validation;

import java.util.HashMap;
import java.util.Map;

/** The violations that a configuration had. Not thread-safe. */
final class Breaches {
    private final Map<Breach.Identity, Integer> excesses = new HashMap<>();

    void add(Breach breach) {
        excesses.merge(breach.identity(), breach.excess(), Math::max);
    }

    /** Whether it is one of them, and no worse. */
    boolean cover(Breach breach) {
        return excesses.getOrDefault(breach.identity(), -1) >= breach.excess();
    }
}
