package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One change of one target on its way to all the systems that it concerns, at once. */
final class Change {
    private final TargetId target;
    private final Map<URI, SystemPart> wanted;
    private final Ledger ledger;
    private final SystemsHealth health;
    private final Function<URI, ManagedSystem> systems;
    private final Map<URI, BackendException> failures = new ConcurrentSkipListMap<>();

    /** @param wanted what each system is to hold; nothing at the others */
    Change(
            TargetId target,
            Map<URI, SystemPart> wanted,
            Ledger ledger,
            SystemsHealth health,
            Function<URI, ManagedSystem> systems) {
        this.target = target;
        this.wanted = wanted;
        this.ledger = ledger;
        this.health = health;
        this.systems = systems;
    }

    /**
     * Tells every system its part; what moves from one to another is deleted at the old one only after the new one has it.
     *
     * @param recoveries what has to be looked for first at each system; those that are done are removed
     * @throws BackendException with what each system said that did not accept its part; the others keep theirs
     */
    void apply(Map<URI, Recovery> recoveries) throws BackendException {
        recoveries.entrySet().removeIf(at -> isRecovered(at.getKey(), at.getValue()));
        refuseUntranslated();
        Map<URI, List<WantedObject>> first = parts(wanted.keySet(), _ -> true);
        tell(first);
        Set<URI> concerned = new TreeSet<>(wanted.keySet());
        concerned.addAll(ledger.presentSystems());
        Map<URI, List<WantedObject>> then = parts(concerned, failures::containsKey);
        then.entrySet().removeAll(first.entrySet());
        tell(then);
        Set<URI> present = new TreeSet<>(wanted.keySet());
        present.addAll(ledger.presentSystems());
        present.addAll(recoveries.keySet());
        health.retain(target, present);
        if (!failures.isEmpty()) {
            throw failure();
        }
    }

    /** The systems that did not accept their part. */
    Set<URI> failed() {
        return failures.keySet();
    }

    private boolean isRecovered(URI system, Recovery recovery) {
        try {
            systems.apply(system).recover(target, recovery, wanted.containsKey(system));
            return true;
        } catch (BackendException e) {
            failures.put(system, e);
            return false;
        }
    }

    private void refuseUntranslated() {
        wanted.forEach((system, part) -> {
            if (!part.violations().isEmpty()) {
                String reason = String.valueOf(new UntranslatableException(part.violations()).getMessage());
                var refusal = new BackendRefusedException(reason);
                failures.put(system, refusal);
                health.changed(target, system, refusal);
            }
        });
    }

    /**
     * What to tell those of the systems that have not failed.
     *
     * @param stays whether an object that moves to this system stays at the old one for now
     */
    private Map<URI, List<WantedObject>> parts(Set<URI> concerned, Predicate<URI> stays) {
        Map<URI, List<WantedObject>> parts = new TreeMap<>();
        for (URI system : concerned) {
            if (!failures.containsKey(system)) {
                parts.put(system, part(system, stays));
            }
        }
        return parts;
    }

    private List<WantedObject> part(URI system, Predicate<URI> stays) {
        var own = wanted.getOrDefault(system, new SystemPart()).objects();
        if (wanted.keySet().stream().noneMatch(other -> !other.equals(system) && stays.test(other))) {
            return List.copyOf(own.values());
        }
        var objects = new TreeMap<>(own);
        for (WantedObject object : ledger.settled(system)) {
            if (!objects.containsKey(object.key()) && isMoving(object, system, stays)) {
                objects.put(object.key(), object);
            }
        }
        return List.copyOf(objects.values());
    }

    private boolean isMoving(WantedObject object, URI from, Predicate<URI> stays) {
        return wanted.entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(from)
                        && stays.test(other.getKey())
                        && other.getValue().serves(object.origin())
                        && !other.getValue().objects().containsKey(object.key()));
    }

    private void tell(Map<URI, List<WantedObject>> parts) {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture.allOf(parts.entrySet().stream()
                            .map(part ->
                                    CompletableFuture.runAsync(() -> tell(part.getKey(), part.getValue()), executor))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
    }

    private void tell(URI system, List<WantedObject> part) {
        try {
            systems.apply(system).apply(target, part);
        } catch (BackendException e) {
            failures.put(system, e);
        }
    }

    /** A refusal counts more than silence: it needs somebody to change something. */
    private BackendException failure() {
        String reasons =
                failures.values().stream().map(BackendException::reason).collect(Collectors.joining("; "));
        return failures.values().stream().anyMatch(BackendRefusedException.class::isInstance)
                ? new BackendRefusedException(reasons)
                : new BackendUnavailableException(reasons);
    }
}
