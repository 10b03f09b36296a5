package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Delivery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says how far each change of one target has come. A change waits only for the releases that it alters, and each release on each cluster
 * belongs to the last change that altered it. Thread-safe. Source: ADR 98.
 */
final class ChangeTracker {
    private static final int CHANGES_MAX = 2000;
    private static final Duration ENDED_KEPT = Duration.ofMinutes(1);

    /** Stands in the place of a fingerprint, before the place from which the release is removed. */
    private static final String REMOVAL = "-";

    private final TargetStorage storage;
    private final ReleaseLedger ledger;
    private final Set<String> forgotten;
    private final NavigableMap<Long, OpenChange> changes = new TreeMap<>();
    private final Map<Long, Instant> ended = new HashMap<>();

    /** The revisions whose stored form is out of date. Progress is stored only with the next change: a restart observes it again. */
    private final Set<Long> unstored = new HashSet<>();

    /** @param forgotten see {@link LifecycleSettings#forgotten} */
    ChangeTracker(TargetStorage storage, ReleaseLedger ledger, Set<String> forgotten) {
        this.storage = storage;
        this.ledger = ledger;
        this.forgotten = forgotten;
    }

    /** Takes up the changes from before a restart. Those from before a restore are dropped. */
    synchronized void load() throws BackendUnavailableException {
        for (OpenChange.Stored stored : storage.changes()) {
            if (stored.generation() == storage.generation()) {
                changes.put(stored.revision(), new OpenChange(stored));
            } else {
                unstored.add(stored.revision());
            }
        }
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
        if (revision > 0) {
            Map<Long, OpenChange.@Nullable Stored> news = add(revision, plans, before);
            try {
                storage.writeChanges(news);
            } catch (BackendUnavailableException e) {
                synchronized (this) {
                    unstored.addAll(news.keySet());
                }
                throw e;
            }
        }
    }

    private synchronized Map<Long, OpenChange.@Nullable Stored> add(
            long revision, Map<String, Optional<ClusterPlan>> plans, Function<String, Map<String, String>> before) {
        if (changes.isEmpty() || changes.lastKey() < revision) {
            Map<String, Map<String, String>> parts = new HashMap<>();
            List<OpenChange> open =
                    changes.values().stream().filter(change -> !change.isOver()).toList();
            plans.forEach((cluster, plan) -> {
                Map<String, String> altered = altered(cluster, plan, before.apply(cluster), open);
                if (!altered.isEmpty()) {
                    parts.put(cluster, altered);
                }
            });
            changes.put(revision, new OpenChange(changes.isEmpty() ? 0 : changes.lastKey(), revision, parts));
            unstored.add(revision);
        }
        prune();
        Map<Long, OpenChange.@Nullable Stored> news = new HashMap<>();
        unstored.forEach(
                key -> news.put(key, changes.containsKey(key) ? changes.get(key).stored(storage.generation()) : null));
        unstored.clear();
        return news;
    }

    /** The releases of a cluster that the new change alters. It takes them away from earlier changes. */
    private Map<String, String> altered(
            String cluster, Optional<ClusterPlan> plan, Map<String, String> before, List<OpenChange> open) {
        Map<String, String> wanted = new HashMap<>();
        ledger.uninstalls(cluster).forEach(entry -> wanted.put(entry.id(), REMOVAL + entry.place()));
        plan.map(ClusterPlan::fingerprints).ifPresent(wanted::putAll);
        Map<String, String> known = new HashMap<>(before);
        for (OpenChange change : open) {
            change.at(cluster).forEach((id, fingerprint) -> {
                known.put(id, fingerprint);
                if (!fingerprint.equals(wanted.get(id))) {
                    change.overtaken(cluster, id);
                    unstored.add(change.revision());
                }
            });
        }
        wanted.entrySet().removeIf(release -> release.getValue().equals(known.get(release.getKey())));
        return wanted;
    }

    /**
     * A pass over a cluster has ended.
     *
     * @param plan that the pass was made for; null for a cluster that has left the configuration
     */
    synchronized void observed(String cluster, @Nullable ClusterPlan plan, Observation seen) {
        for (OpenChange change : changes.values()) {
            Map<String, String> open = change.at(cluster);
            if (!open.isEmpty()) {
                Map<String, String> fingerprints = plan == null ? Map.of() : plan.fingerprints();
                List<BackendException> problems = new ArrayList<>();
                open.forEach((id, fingerprint) -> {
                    if (fingerprint.startsWith(REMOVAL)) {
                        judgeRemoval(change, cluster, id, fingerprint.substring(REMOVAL.length()), seen)
                                .ifPresent(problems::add);
                    } else if (plan != null && fingerprint.equals(fingerprints.get(id))) {
                        judge(change, cluster, plan.release(id).orElseThrow(), seen)
                                .ifPresent(problems::add);
                    }
                });
                change.hindered(
                        cluster,
                        problems.stream()
                                .max(Comparator.comparing(BackendRefusedException.class::isInstance))
                                .orElse(null));
                if (!open.equals(change.at(cluster))) {
                    unstored.add(change.revision());
                }
            }
        }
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
        String reason = "the release '" + release.name() + "' is " + status.health() + ": "
                + Values.redact(status.message(), release.layers());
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
        } else {
            change.handedOn(
                    cluster,
                    id,
                    "the uninstall of " + ReleaseSpec.title(id) + " is left to " + place + ", and is not observed");
        }
        return Optional.empty();
    }

    synchronized List<Delivery> deliveries() {
        prune();
        return changes.values().stream().map(OpenChange::delivery).toList();
    }

    /** The newest change stays: it says which revision the adapter has. */
    private void prune() {
        Instant now = Instant.now();
        Set<Long> old = new HashSet<>();
        changes.forEach((revision, change) -> {
            if (change.isOver()
                    && revision < changes.lastKey()
                    && ended.computeIfAbsent(revision, _ -> now)
                            .plus(ENDED_KEPT)
                            .isBefore(now)) {
                old.add(revision);
            }
        });
        changes.keySet().removeAll(old);
        while (changes.size() > CHANGES_MAX) {
            long revision = ended.keySet().stream()
                    .filter(changes::containsKey)
                    .min(Long::compare)
                    .orElse(changes.firstKey());
            changes.remove(revision);
            old.add(revision);
        }
        ended.keySet().removeAll(old);
        unstored.addAll(old);
    }
}
