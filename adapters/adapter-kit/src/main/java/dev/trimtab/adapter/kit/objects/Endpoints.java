package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A system and the endpoints behind it, one after the other. A refusal ends the round; an endpoint out of reach does not stop the
 * others. Not thread-safe; its owner holds a lock.
 */
final class Endpoints {
    private final URI system;
    private final Ledgers ledgers;
    private final Function<TargetId, Driver> newDriver;
    private final Map<TargetId, Driver> drivers = new HashMap<>();
    private final AllowedHosts hosts;

    Endpoints(URI system, Ledgers ledgers, Function<TargetId, Driver> newDriver, AllowedHosts hosts) {
        this.system = system;
        this.ledgers = ledgers;
        this.newDriver = newDriver;
        this.hosts = hosts;
    }

    /** What is done at each endpoint. */
    @FunctionalInterface
    private interface Step {
        void take(URI endpoint) throws BackendException;
    }

    /** Makes them hold exactly these objects of a target; answers whether the system itself had to be told anything. */
    boolean drive(TargetId target, Goal wanted) throws BackendException {
        Set<URI> behind = behind(target, wanted);
        require(target, List.of(system));
        require(target, behind);
        boolean isTold =
                driver(target).drive(target, system, wanted); // without the system what is behind it needs nothing
        atEach(behind, endpoint -> driver(target).drive(target, endpoint, wanted));
        return isTold;
    }

    /** Takes what arrived after its time into the ledger, so that it is deleted with the next {@link #drive}. */
    void findLate(TargetId target) throws BackendException {
        Ledger ledger = ledgers.of(target);
        ledger.tidy(system);
        Set<URI> late = new TreeSet<>();
        ledger.gone(system).forEach(key -> late.add(key.endpoint()));
        require(target, late);
        atEach(late, endpoint -> driver(target).findLate(target, endpoint));
    }

    /**
     * Asks what they hold, and sends what is missing or different.
     *
     * @param wanted what the target wants at the moment of the call
     * @param pause called between requests; a change may come in between
     */
    void repair(TargetId target, Supplier<Goal> wanted, Runnable pause) throws BackendException {
        List<URI> all = new ArrayList<>(List.of(system));
        all.addAll(behind(target, wanted.get()));
        require(target, all);
        atEach(all, endpoint -> {
            boolean keepsDrift = driver(target).compare(target, endpoint, false, pause);
            driver(target).drive(target, endpoint, wanted.get());
            if (endpoint.equals(system) && !keepsDrift) {
                driver(target).compareService(target, wanted.get().all());
                driver(target).drive(target, system, wanted.get());
            }
        });
    }

    /** @throws BackendRefusedException when the target may not use one of them */
    void require(TargetId target, Collection<URI> endpoints) throws BackendException {
        for (URI endpoint : endpoints) {
            hosts.require(target, endpoint);
        }
    }

    /** Asks what they hold, and sends nothing. */
    void compare(TargetId target, boolean isRequested) throws BackendException {
        Set<URI> all = new TreeSet<>();
        ledgers.of(target).present(system).forEach(key -> all.add(key.endpoint()));
        require(target, all);
        atEach(all, endpoint -> driver(target).compare(target, endpoint, isRequested, () -> {}));
    }

    private Driver driver(TargetId target) {
        return drivers.computeIfAbsent(target, newDriver);
    }

    private Set<URI> behind(TargetId target, Goal wanted) {
        Set<URI> endpoints = new TreeSet<>();
        wanted.objects().forEach(object -> endpoints.add(object.key().endpoint()));
        ledgers.of(target).present(system, wanted).forEach(key -> endpoints.add(key.endpoint()));
        endpoints.remove(system);
        return endpoints;
    }

    private static void atEach(Collection<URI> endpoints, Step step) throws BackendException {
        BackendUnavailableException unavailable = null;
        for (URI endpoint : endpoints) {
            try {
                step.take(endpoint);
            } catch (BackendUnavailableException e) {
                unavailable = unavailable == null ? e : unavailable;
            }
        }
        if (unavailable != null) {
            throw unavailable;
        }
    }
}
