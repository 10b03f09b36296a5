package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.DeliveryTracker;
import dev.trimtab.adapter.kit.OpenChange;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says how far the changes of one target have come at systems that converge in the background. Thread-safe. Source: ADR 98. */
final class ObjectDeliveries {
    /** Stands in the place of the fingerprint of an object that is deleted or released. */
    private static final String REMOVAL = "-";

    private final DeliveryTracker tracker;
    private final Ledger ledger;
    private final Function<URI, Optional<Assignment>> assignments;
    private final Set<URI> forgotten;
    private final Optional<String> unverifiable;

    /** What the systems were assigned last; null before the first assignment since the start. */
    private @Nullable Map<String, Fingerprints> assigned;

    /** Whether that was the first assignment since the start, so that no earlier one can be under way. */
    private boolean isFirst;

    /** @param assignments what a system has yet to get of the target */
    ObjectDeliveries(
            TargetId target,
            Storage storage,
            Ledger ledger,
            Function<URI, Optional<Assignment>> assignments,
            Set<URI> forgotten,
            Optional<String> unverifiable)
            throws BackendUnavailableException {
        this.tracker = new DeliveryTracker(storage, "deliveries/" + target + "/", "system");
        this.ledger = ledger;
        this.assignments = assignments;
        this.forgotten = forgotten;
        this.unverifiable = unverifiable;
        tracker.load();
    }

    /**
     * Stores what a change waits for.
     *
     * @param assign gives the systems their parts. It runs after the change is stored, and before anybody can ask how far that has come
     */
    synchronized void accept(long revision, Map<URI, SystemContent> wanted, Runnable assign)
            throws BackendUnavailableException {
        observe();
        Map<String, Fingerprints> before = assigned == null ? Map.of() : assigned;
        Map<String, Fingerprints> now = new HashMap<>();
        wanted.forEach((system, part) -> now.put(
                system.toString(),
                at(before, system.toString()).next(Change.objects(wanted, ledger, system), part.refusal())));
        Map<String, Set<String>> awaited = tracker.awaited();
        Set<String> concerned = new HashSet<>(now.keySet());
        concerned.addAll(before.keySet());
        concerned.removeIf(system -> at(before, system).equals(at(now, system)));
        concerned.addAll(awaited.keySet());
        tracker.accepted(
                revision,
                concerned,
                system -> withRemovals(at(now, system), at(before, system), awaited.getOrDefault(system, Set.of())),
                system -> at(before, system).byId());
        assign.run();
        isFirst = assigned == null;
        assigned = now;
    }

    private static Fingerprints at(Map<String, Fingerprints> systems, String system) {
        return systems.getOrDefault(system, Fingerprints.NOTHING);
    }

    private static Map<String, String> withRemovals(Fingerprints now, Fingerprints before, Set<String> awaited) {
        Map<String, String> parts = new HashMap<>(now.byId());
        before.byId().keySet().forEach(id -> parts.putIfAbsent(id, REMOVAL));
        awaited.forEach(id -> parts.putIfAbsent(id, REMOVAL));
        return parts;
    }

    synchronized List<Delivery> deliveries() {
        observe();
        return tracker.deliveries();
    }

    synchronized void clear() throws BackendUnavailableException {
        tracker.clear();
    }

    private void observe() {
        Map<String, Fingerprints> systems = assigned;
        if (systems != null) {
            tracker.awaited().keySet().forEach(system -> observe(system, at(systems, system)));
        }
    }

    /** Until the newest assignment has been tried, the ledger is no evidence: an earlier one may still be written. */
    private void observe(String system, Fingerprints wanted) {
        URI address = URI.create(system);
        Optional<Assignment> assignment = assignments.apply(address);
        BackendException failure = assignment.map(Assignment::failure).orElse(null);
        if (assignment.isPresent() && failure == null && !isFirst) {
            return;
        }
        Predicate<String> isDone = assignment.isEmpty() ? _ -> true : done(address, wanted);
        tracker.observed(system, change -> {
            change.at(system).forEach((id, fingerprint) -> {
                if (fingerprint.equals(wanted.byId().getOrDefault(id, REMOVAL)) && isDone.test(id)) {
                    arrived(change, address, id, wanted);
                }
            });
            change.hindered(system, failure);
        });
    }

    /** Says which objects are as wanted at a system that may not have all of them. */
    private Predicate<String> done(URI system, Fingerprints wanted) {
        Set<String> present =
                ledger.present(system).stream().map(Fingerprints::id).collect(Collectors.toSet());
        Set<String> accepted = wanted.objects().stream()
                .filter(ledger::isAccepted)
                .map(object -> Fingerprints.id(object.key()))
                .collect(Collectors.toSet());
        return id -> wanted.byId().containsKey(id) ? accepted.contains(id) : !present.contains(id);
    }

    private void arrived(OpenChange change, URI system, String id, Fingerprints wanted) {
        Optional<String> doubt = wanted.objects().isEmpty() && forgotten.contains(system)
                ? Optional.of("the setting 'forget' names it, so it may still have its objects")
                : unverifiable;
        doubt.ifPresentOrElse(
                reason -> change.handedOn(system.toString(), id, reason), () -> change.arrived(system.toString(), id));
    }
}
