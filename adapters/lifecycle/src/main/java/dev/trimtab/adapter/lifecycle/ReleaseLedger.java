package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.lifecycle.ClusterLedger.Entry;
import dev.trimtab.adapter.lifecycle.ClusterLedger.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which releases of one target are the adapter's, and which of them somebody has removed. Only those are ever uninstalled: labels alone
 * prove nothing. An entry is durable before its release is written. Thread-safe. Source: ADR 50.
 */
final class ReleaseLedger {
    /** Longer than the answer to a commit can take. */
    private static final Duration REMEMBERED = Duration.ofMinutes(10);

    private final TargetStorage storage;
    private final Map<String, ClusterLedger> clusters = new ConcurrentHashMap<>();
    private final Map<String, ClusterPlan> plans = new ConcurrentHashMap<>();

    /** The clusters whose ledgers a restore has voided, until the first configuration comes. */
    private final Set<String> restored = ConcurrentHashMap.newKeySet();

    /** Entries that have left, so that the effects of a change are the same after it as before. */
    private final Cache<List<String>, Entry> left =
            CacheBuilder.newBuilder().expireAfterWrite(REMEMBERED).build();

    private volatile Planner catalog = new Planner(MissingNode.getInstance());
    private volatile boolean isLoaded;
    private volatile boolean awaitsConfirmation;

    ReleaseLedger(TargetStorage storage) {
        this.storage = storage;
    }

    /** After a restore nothing is believed: what the configuration names is adopted anew, and the rest is left behind. */
    void load() throws BackendUnavailableException {
        if (!isLoaded) {
            read();
        }
    }

    private synchronized void read() throws BackendUnavailableException {
        if (!isLoaded) {
            long generation = storage.generation();
            storage.ledgers().forEach((cluster, stored) -> {
                boolean isBelieved = stored.generation() == generation;
                clusters.put(cluster, isBelieved ? stored : ClusterLedger.empty(generation));
                if (!isBelieved) {
                    restored.add(cluster);
                }
            });
            isLoaded = true;
        }
    }

    /**
     * Takes in a new configuration.
     *
     * @param news the clusters whose plans may have changed; empty for one that was removed
     * @param places where each cluster was served before
     * @return the clusters that have releases to remove
     */
    synchronized Set<String> update(
            Map<String, Optional<ClusterPlan>> news,
            Planner planner,
            Map<String, List<Destination>> places,
            ChangeInfo change)
            throws BackendUnavailableException {
        load();
        Set<String> concerned = new HashSet<>(news.keySet());
        concerned.addAll(withRemovals());
        Map<String, @Nullable ClusterLedger> next = new HashMap<>();
        for (String cluster : concerned) {
            ClusterPlan plan = news.getOrDefault(cluster, Optional.ofNullable(plans.get(cluster)))
                    .orElse(null);
            var update = new LedgerUpdate(plan, planner, change);
            ClusterLedger known = clusters.get(cluster);
            next.put(
                    cluster,
                    update.of(
                            known != null
                                    ? known
                                    : update.assumed(storage.generation(), places.getOrDefault(cluster, List.of()))));
        }
        awaitsConfirmation = true; // nothing is due while ledger and plans are of different configurations
        write(next);
        catalog = planner;
        restored.clear();
        news.forEach((cluster, plan) -> plans.compute(cluster, (_, _) -> plan.orElse(null)));
        awaitsConfirmation = change.isUnconfirmed();
        return withRemovals();
    }

    private Set<String> withRemovals() {
        return clusters.entrySet().stream()
                .filter(cluster -> cluster.getValue().hasRemovals())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Whether nothing at a cluster has been adopted since a restore, so that nothing there can be uninstalled. */
    boolean awaitsAdoption(String cluster) {
        return restored.contains(cluster);
    }

    /** A release's entry, also if it has just left the ledger. */
    Optional<Entry> entry(String cluster, String place, String id) {
        return of(cluster)
                .find(place, id)
                .or(() -> Optional.ofNullable(left.getIfPresent(List.of(cluster, place, id))));
    }

    /** The releases that wait for their uninstall or have just had it, each with its cluster. */
    List<Map.Entry<String, Entry>> removals() {
        Map<List<String>, Entry> all = new HashMap<>(left.asMap());
        all.values().removeIf(entry -> entry.fate() != Fate.UNINSTALL);
        for (String cluster : withRemovals()) {
            of(cluster).releases().stream()
                    .filter(entry -> entry.fate() == Fate.UNINSTALL)
                    .forEach(entry -> all.put(List.of(cluster, entry.place(), entry.id()), entry));
        }
        return all.entrySet().stream()
                .sorted(Comparator.comparing(removal -> removal.getKey().toString()))
                .map(removal -> Map.entry(removal.getKey().getFirst(), removal.getValue()))
                .toList();
    }

    /** The releases of a cluster that have yet to be uninstalled or paused. */
    List<Entry> leaving(String cluster) {
        return of(cluster).releases().stream()
                .filter(entry ->
                        entry.fate() == Fate.UNINSTALL || (entry.fate() == Fate.RELEASE && entry.isDelegated()))
                .toList();
    }

    /** A place has been cleared or given up. A cluster that has no place left is forgotten. */
    synchronized void leave(String cluster, String place, boolean isLast) throws BackendUnavailableException {
        List<Entry> rest = of(cluster).releases().stream()
                .filter(entry -> !entry.place().equals(place))
                .toList();
        write(Collections.singletonMap(cluster, isLast ? null : of(cluster).with(rest)));
    }

    At at(String cluster, Destination place) {
        return at(cluster, place.place());
    }

    At at(String cluster, String place) {
        return new At(cluster, place);
    }

    private ClusterLedger of(String cluster) {
        ClusterLedger known = clusters.get(cluster);
        return known != null ? known : ClusterLedger.empty(storage.generation());
    }

    private void write(Map<String, @Nullable ClusterLedger> next) throws BackendUnavailableException {
        Map<String, @Nullable ClusterLedger> changed = new HashMap<>(next);
        changed.entrySet().removeIf(one -> Objects.equals(one.getValue(), clusters.get(one.getKey())));
        storage.writeLedgers(changed);
        changed.forEach((cluster, ledger) -> {
            of(cluster).releases().stream()
                    .filter(entry -> ledger == null
                            || ledger.find(entry.place(), entry.id()).isEmpty())
                    .forEach(entry -> left.put(List.of(cluster, entry.place(), entry.id()), entry));
            clusters.compute(cluster, (_, _) -> ledger);
        });
    }

    /** The ledger as one deployer needs it: one cluster's releases at one place. */
    final class At {
        private final String cluster;
        private final String place;

        private At(String cluster, String place) {
            this.cluster = cluster;
            this.place = place;
        }

        /** Whether the adapter may change a release. */
        boolean owns(String id) {
            return of(cluster)
                    .find(place, id)
                    .filter(entry -> entry.fate() != Fate.RELEASE)
                    .isPresent();
        }

        List<String> ids() {
            return of(cluster).releases().stream()
                    .filter(entry -> entry.place().equals(place))
                    .map(Entry::id)
                    .toList();
        }

        /** How the newest configuration reaches the cluster; empty if that is not through this place. */
        Optional<Destination> destination() {
            return Optional.ofNullable(plans.get(cluster))
                    .map(ClusterPlan::destination)
                    .filter(destination -> destination.place().equals(place));
        }

        /** The deployment that has a release here in the newest configuration. */
        Optional<ClusterPlan.Deployment> wanted(String id) {
            return Optional.ofNullable(plans.get(cluster))
                    .filter(plan -> plan.destination().place().equals(place))
                    .flatMap(plan -> plan.deploymentOf(id));
        }

        /**
         * Enters the releases that are not in the ledger yet. One that may exist and has left the configuration meanwhile is not adopted.
         *
         * @param exists tells by its id whether a release is at the cluster already
         */
        void claim(Collection<String> ids, Predicate<String> exists) throws BackendUnavailableException {
            if (ids.stream().allMatch(id -> of(cluster).find(place, id).isPresent())) {
                return;
            }
            synchronized (ReleaseLedger.this) {
                ClusterLedger ledger = of(cluster);
                List<Entry> releases = new ArrayList<>(ledger.releases());
                for (String id : ids) {
                    boolean isAdopted = exists.test(id);
                    Optional<ClusterPlan.Deployment> wanted = wanted(id);
                    boolean isImported =
                            isAdopted && wanted.filter(by -> by.adopts(id)).isPresent();
                    var entry = new Entry(
                            place,
                            id,
                            "",
                            isAdopted ? Provenance.ADOPTED : Provenance.CREATED,
                            Fate.UNINSTALL,
                            false,
                            0,
                            isImported,
                            false);
                    if (ledger.find(place, id).isEmpty()
                            && (wanted.isPresent() || !(isAdopted || entry.isDelegated()))) {
                        releases.add(wanted.map(by -> entry.under(by.policy()).with(Fate.WANTED))
                                .orElse(entry));
                    }
                }
                write(Map.of(cluster, ledger.with(releases)));
            }
        }

        /** Fleet or Flux has installed these releases where there were none, so an undo may uninstall them. */
        void sawFirstRevision(Set<String> ids) throws BackendUnavailableException {
            Predicate<Entry> isNews = entry -> !entry.hadFirstRevision()
                    && entry.fate() == Fate.WANTED
                    && entry.place().equals(place)
                    && ids.contains(entry.id());
            if (of(cluster).releases().stream().noneMatch(isNews)) {
                return;
            }
            synchronized (ReleaseLedger.this) {
                List<Entry> releases = of(cluster).releases().stream()
                        .map(entry -> isNews.test(entry) ? entry.withFirstRevision() : entry)
                        .toList();
                write(Map.of(cluster, of(cluster).with(releases)));
            }
        }

        /** The releases to uninstall now. */
        Set<String> due() {
            ClusterLedger ledger = of(cluster);
            return ledger.at(place, Fate.UNINSTALL)
                    .filter(entry -> delay(ledger, entry).isEmpty())
                    .map(Entry::id)
                    .collect(Collectors.toSet());
        }

        /** The releases that are to lose their labels, or to be paused. */
        Set<String> toRelease() {
            return of(cluster).at(place, Fate.RELEASE).map(Entry::id).collect(Collectors.toSet());
        }

        /** Why a release that was removed is not uninstalled yet; empty if none waits. */
        Optional<String> waiting() {
            ClusterLedger ledger = of(cluster);
            return ledger.at(place, Fate.UNINSTALL)
                    .flatMap(entry -> delay(ledger, entry)
                            .map(why -> "the uninstall of " + ReleaseSpec.title(entry.id()) + " waits for " + why)
                            .stream())
                    .findFirst();
        }

        private Optional<String> delay(ClusterLedger ledger, Entry entry) {
            Instant heldUntil = Instant.ofEpochSecond(Math.max(ledger.heldUntil(), entry.heldUntil()));
            if (Instant.now().isBefore(heldUntil)) {
                return Optional.of("a hold that lasts until " + heldUntil);
            }
            boolean isProtected = Optional.ofNullable(plans.get(cluster))
                            .filter(ClusterPlan::isProtected)
                            .isPresent()
                    || catalog.policy(entry.deployment())
                            .filter(RemovalPolicy::isProtected)
                            .isPresent();
            if (isProtected) {
                return Optional.of("the end of its protection");
            }
            return awaitsConfirmation ? Optional.of("the confirmation of a commit") : Optional.empty();
        }

        /** These releases are gone, or have lost their labels. One that has come back into the configuration meanwhile keeps its entry. */
        void removed(Set<String> ids) throws BackendUnavailableException {
            if (ids.isEmpty()) {
                return;
            }
            synchronized (ReleaseLedger.this) {
                List<Entry> rest = of(cluster).releases().stream()
                        .filter(entry -> entry.fate() == Fate.WANTED
                                || !entry.place().equals(place)
                                || !ids.contains(entry.id()))
                        .toList();
                write(Map.of(cluster, of(cluster).with(rest)));
            }
        }

        /** What runs under this id lacks the labels: somebody has taken the release away, or put their own in its place. */
        void disown(String id) throws BackendUnavailableException {
            synchronized (ReleaseLedger.this) {
                List<Entry> rest = of(cluster).releases().stream()
                        .filter(entry -> !entry.is(place, id))
                        .toList();
                if (rest.size() < of(cluster).releases().size()) {
                    write(Map.of(cluster, of(cluster).with(rest)));
                }
            }
        }

        /** Those of these releases with the adapter's labels that neither the ledger nor the configuration has. */
        Set<String> leftBehind(Collection<String> labelled) {
            return labelled.stream()
                    .filter(id ->
                            of(cluster).find(place, id).isEmpty() && wanted(id).isEmpty())
                    .collect(Collectors.toSet());
        }
    }
}
