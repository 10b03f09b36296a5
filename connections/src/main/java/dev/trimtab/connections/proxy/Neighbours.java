package dev.trimtab.connections.proxy;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The backends that can tell whether a proxy leads to the right site. Those that cannot tell, such as user planes, ask them before each
 * write. The name of no proxy is empty. Thread-safe. Source: ADR 148.
 */
public final class Neighbours {
    private final Map<String, Set<Neighbour>> byProxy = new ConcurrentHashMap<>();

    /** A backend that can be read. Both methods may block. */
    public interface Neighbour {
        /** Whether another backend answers in its place. */
        boolean isAnother();

        /** Whether this neighbour has objects of this target and site, and a different proxy would lead to another backend. */
        default boolean isAnotherBehind(String proxy, String target, String site) {
            return false;
        }
    }

    /** Adds a backend behind a proxy, until the result is run. */
    public Runnable add(String proxy, Neighbour neighbour) {
        Set<Neighbour> all = byProxy.computeIfAbsent(proxy, _ -> ConcurrentHashMap.newKeySet());
        all.add(neighbour);
        return () -> all.remove(neighbour);
    }

    public boolean any(String proxy, Predicate<Neighbour> test) {
        return byProxy.getOrDefault(proxy, Set.of()).stream().anyMatch(test);
    }

    /** The reason why a backend that cannot tell gets nothing. */
    public static String reason(String proxy) {
        return "nothing shows that it is the right one, so it waits while the proxy " + proxy
                + " leads to another site's systems";
    }
}
