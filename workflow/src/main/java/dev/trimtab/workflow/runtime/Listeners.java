package dev.trimtab.workflow.runtime;

import dev.trimtab.workflow.EventFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The instances that wait for events. Thread-safe. */
final class Listeners {
    private final Map<String, List<EventFilter.Place>> all = new HashMap<>();
    private final Map<String, Long> fresh = new HashMap<>();
    private Runnable wakeUp = () -> {};

    /** @param follower called when an instance has to catch up; quick */
    synchronized void watch(Runnable follower) {
        wakeUp = follower;
    }

    /**
     * Adds an instance that begins to wait.
     *
     * @param heard transaction after which it wants to hear of all, also of those that others were told of already
     */
    synchronized void add(String id, List<EventFilter.Place> places, long heard) {
        if (!places.equals(all.put(id, places))) {
            fresh.put(id, heard);
            wakeUp.run();
        }
    }

    synchronized boolean isEmpty() {
        return all.isEmpty();
    }

    synchronized void remove(String id) {
        all.remove(id);
        fresh.remove(id);
    }

    /** Without those that have yet to catch up: an instance that takes a later event never hears of the earlier ones. */
    synchronized Map<String, List<EventFilter.Place>> ready() {
        Map<String, List<EventFilter.Place>> ready = new HashMap<>(all);
        ready.keySet().removeAll(fresh.keySet());
        return ready;
    }

    /** Those that have to catch up, each with the transaction after which; each is given once. */
    synchronized Map<String, Long> fresh() {
        Map<String, Long> taken = Map.copyOf(fresh);
        fresh.clear();
        return taken;
    }

    /** Takes back those that could not catch up, because the store was away. */
    synchronized void putBack(Map<String, Long> taken) {
        taken.forEach((id, heard) -> {
            if (all.containsKey(id)) {
                fresh.putIfAbsent(id, heard);
            }
        });
    }
}
