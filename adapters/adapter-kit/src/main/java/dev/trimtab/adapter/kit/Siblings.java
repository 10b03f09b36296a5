package dev.trimtab.adapter.kit;

import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The running instances of one adapter. Each has ledgers of its own, and they may reach the same system. Thread-safe. */
public final class Siblings {
    private final Set<Predicate<ObjectKey>> instances = ConcurrentHashMap.newKeySet();

    /**
     * Adds an instance, until the result is run.
     *
     * @param has says whether an object is in its ledgers
     */
    public Runnable add(Predicate<ObjectKey> has) {
        instances.add(has);
        return () -> instances.remove(has);
    }

    /** Whether an instance other than the given one has an object. */
    public boolean anotherHas(ObjectKey key, Predicate<ObjectKey> own) {
        return instances.stream().anyMatch(other -> !other.equals(own) && other.test(key));
    }
}
