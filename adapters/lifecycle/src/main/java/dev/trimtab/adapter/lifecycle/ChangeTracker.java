package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.DeliveryTracker;
import dev.trimtab.adapter.kit.OpenChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells the kit's tracker which releases a change alters, and which of them are deployed. Thread-safe. Source: ADR 98. */
final class ChangeTracker {

    /** Stands in the place of a fingerprint, before the place from which the release is removed. */
    private static final String REMOVAL = "-";

    private final DeliveryTracker tracker;
    private final ReleaseLedger ledger;
    private final Set<String> forgotten;

    /** @param forgotten see {@link LifecycleSettings#forgotten} */
    ChangeTracker(TargetStorage storage, ReleaseLedger ledger, Set<String> forgotten) {
        this.tracker = storage.deliveryTracker();
        this.ledger = ledger;
        this.forgotten = forgotten;
    }

    /** Takes up the changes from before a restart. Those from before a restore are dropped. */
    void load() throws BackendUnavailableException {
        tracker.load();
    }

    /**
     * Takes in a configuration, after the ledger has and before the workers do. One thread at a time.
     *
     * @param revision 0 if the server does not say; nothing is tracked then
     * @param plans of the clusters that may have changed; empty for one that was removed
     * @param before the fingerprints that a cluster had, apart from what is open
     */
    void accepted(long revision, Map<String, Optional<ClusterPlan>> plans, Function<String, Map<String, String>> before)
            throws BackendUnavailableException {
        tracker.accepted(
                revision,
                plans.keySet(),
                cluster -> wanted(cluster, plans.getOrDefault(cluster, Optional.empty())),
                before);
    }

    private Map<String, String> wanted(String cluster, Optional<ClusterPlan> plan) {
        Map<String, String> wanted = new HashMap<>();
        ledger.leaving(cluster).forEach(entry -> wanted.put(entry.id(), REMOVAL + entry.place()));
        plan.map(ClusterPlan::fingerprints).ifPresent(wanted::putAll);
        return wanted;
    }

    /**
     * A pass over a cluster has ended.
     *
     * @param plan that the pass was made for; null for a cluster that has left the configuration
     */
    void observed(String cluster, @Nullable ClusterPlan plan, Observation seen) {
        tracker.observed(cluster, change -> {
            Map<String, String> fingerprints = plan == null ? Map.of() : plan.fingerprints();
            List<BackendException> problems = new ArrayList<>();
            change.at(cluster).forEach((id, fingerprint) -> {
                if (fingerprint.startsWith(REMOVAL)) {
                    judgeRemoval(change, cluster, id, fingerprint.substring(REMOVAL.length()), seen)
                            .ifPresent(problems::add);
                } else if (plan != null && fingerprint.equals(fingerprints.get(id))) {
                    judge(change, cluster, plan.release(id).orElseThrow(), seen).ifPresent(problems::add);
                }
            });
            change.hindered(
                    cluster,
                    problems.stream()
                            .max(Comparator.comparing(BackendRefusedException.class::isInstance))
                            .orElse(null));
        });
    }

    /** Answers what keeps the release from the cluster. */
    private static Optional<BackendException> judge(
            OpenChange change, String cluster, ReleaseSpec release, Observation seen) {
        ReleaseStatus status = seen.releases().get(release);
        if (status != null && status.isInstalled()) {
            change.arrived(cluster, release.id());
            return Optional.empty();
        }
        if (status != null && seen.isHandedOn(status)) {
            change.handedOn(cluster, release.id(), status.message());
            return Optional.empty();
        }
        if (status == null || status.health() == Health.UNKNOWN) {
            return Optional.ofNullable(seen.problem());
        }
        String reason = "the release '" + release.name() + "' is " + status.health() + ": " + status.message();
        return switch (status.health()) {
            case FAILED -> Optional.of(new BackendRefusedException(reason));
            case DRIFTED -> Optional.of(new BackendUnavailableException(reason));
            default -> Optional.empty();
        };
    }

    private Optional<BackendException> judgeRemoval(
            OpenChange change, String cluster, String id, String place, Observation seen) {
        if (ledger.at(cluster, place).ids().contains(id)) {
            return Optional.ofNullable(seen.problem());
        }
        if (place.equals(Destination.HELM) && !forgotten.contains(cluster)) {
            change.arrived(cluster, id);
        } else if (ledger.entry(cluster, place, id)
                .filter(entry -> entry.fate() == ClusterLedger.Fate.RELEASE)
                .isPresent()) {
            change.handedOn(
                    cluster,
                    id,
                    ReleaseSpec.title(id) + " is not uninstalled, as it may be somebody else's; whatever " + place
                            + " has deployed stays");
        } else {
            change.handedOn(
                    cluster,
                    id,
                    "the uninstall of " + ReleaseSpec.title(id) + " is left to " + place + ", and is not observed");
        }
        return Optional.empty();
    }

    List<Delivery> deliveries() {
        return tracker.deliveries();
    }
}
