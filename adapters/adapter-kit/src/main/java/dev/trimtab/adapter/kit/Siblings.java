package dev.trimtab.adapter.kit;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The running instances of one adapter. Each has ledgers of its own, and they may reach the same system. Thread-safe. */
public final class Siblings {
    private final Set<Predicate<Object>> instances = ConcurrentHashMap.newKeySet();

    /**
     * Adds an instance, until the result is run.
     *
     * @param has says whether the object with a given key is in its ledgers
     */
    public Runnable add(Predicate<Object> has) {
        instances.add(has);
        return () -> instances.remove(has);
    }

    /** Whether an instance other than the given one has an object. */
    public boolean anotherHas(Object key, Predicate<Object> own) {
        return instances.stream().anyMatch(other -> !other.equals(own) && other.test(key));
    }
}
