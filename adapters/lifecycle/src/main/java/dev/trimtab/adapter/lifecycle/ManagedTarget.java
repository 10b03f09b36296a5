package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.LoopThread;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each cluster of one target its new plan when a change concerns it. Thread-safe. */
final class ManagedTarget implements ClusterWorker.Host {
    private static final Logger log = LoggerFactory.getLogger(ManagedTarget.class);

    private static final Duration DELETION_WAIT = Duration.ofSeconds(5);

    private final Shared shared;
    private final TargetState state;
    private final TargetStorage stored;
    private final Deployers deployers;
    private final Map<String, ClusterWorker> workers = new ConcurrentHashMap<>();
    private final Map<String, Planned> planned = new HashMap<>();
    private final Map<String, List<Destination>> places = new HashMap<>();
    private @Nullable Planner planner;
    private volatile JsonNode accepted = MissingNode.getInstance();
    private List<Remark> groupRemarks = List.of();
    private List<Remark> catalogRemarks = List.of();

    /** A cluster's entry, and the plan that was made from it. */
    private record Planned(JsonNode entry, ClusterPlan plan) {}

    ManagedTarget(TargetId id, AdapterContext context, LifecycleSettings settings, Runnable onStateChange) {
        this.state = new TargetState(id, onStateChange);
        this.stored = new TargetStorage(context.storage(), id);
        var ledger = new ReleaseLedger(stored);
        this.shared = new Shared(
                id,
                context.access(id),
                settings,
                context.cacheFolder(),
                state,
                this::wake,
                stored,
                ledger,
                new ChangeTracker(stored, ledger, settings.forgotten()),
                context.fence(),
                new DriftPolicy(settings),
                ConcurrentHashMap.newKeySet());
        this.deployers = new Deployers(shared);
    }

    TargetState state() {
        return state;
    }

    synchronized void apply(JsonNode configuration, ChangeInfo change) throws BackendException {
        shared.drift().follow(change);
        Map<String, LastSeen> seen = planner == null ? load() : Map.of();
        Planner before = planner;
        Planner now = before != null && before.fits(configuration) ? before : new Planner(configuration);
        Set<String> removed = new HashSet<>(before == null ? places.keySet() : planned.keySet());
        Map<String, Planned> changed = replan(configuration, now, removed);
        Set<String> removing = shared.ledger().update(plans(changed, removed), now, places, change);
        recordPlaces(changed);
        shared.changes()
                .accepted(
                        change.revision(),
                        plans(changed, removed),
                        name -> planned.containsKey(name)
                                ? planned.get(name).plan().fingerprints()
                                : seen.getOrDefault(name, LastSeen.NEVER).wanted());
        catalogRemarks = now.equals(before) ? catalogRemarks : now.remarks();
        planner = now;
        accepted = configuration;
        Map<String, Optional<ClusterPlan>> news = takeOver(changed, removed);
        deployers.prepare(news, places, change.transaction());
        updateGroups(before, now);
        news.forEach((name, plan) ->
                worker(name, seen.getOrDefault(name, LastSeen.NEVER)).assign(plan.orElse(null)));
        Sets.union(news.keySet(), removing).forEach(this::wake);
    }

    /** Reads what the last run has left; answers with what it has seen of each cluster. */
    private Map<String, LastSeen> load() throws BackendUnavailableException {
        places.putAll(stored.places());
        shared.changes().load();
        return stored.lastSeen();
    }

    List<Delivery> deliveries() {
        return shared.changes().deliveries();
    }

    private static Map<String, Optional<ClusterPlan>> plans(Map<String, Planned> changed, Set<String> removed) {
        Map<String, Optional<ClusterPlan>> plans = new HashMap<>();
        changed.forEach((name, cluster) -> plans.put(name, Optional.of(cluster.plan())));
        removed.forEach(name -> plans.put(name, Optional.empty()));
        return plans;
    }

    /** Does not wait for a change. Without its ledger, it names every release that leaves the configuration. */
    List<DestructiveEffect> effects(JsonNode before, JsonNode after, boolean isUndo) {
        try {
            shared.ledger().load();
        } catch (BackendUnavailableException e) {
            log.atWarn().addKeyValue("reason", e.reason()).log("effects are named without the ledger");
        }
        return new ReleaseEffects(shared, before, after, isUndo).all();
    }

    List<Inspector.Difference> drift() {
        return workers.values().stream()
                .flatMap(worker -> worker.drift().stream())
                .toList();
    }

    void correct() {
        workers.keySet().forEach(shared.drift()::request);
        workers.keySet().forEach(this::wake);
    }

    List<Inspector.Difference> takeCorrections() {
        return shared.drift().takeCorrections();
    }

    List<Inspector.Difference> observe(JsonNode configuration) throws BackendException {
        var catalog = new Planner(configuration);
        return Inspector.compareEach(
                catalog.entries("cluster").entrySet(),
                cluster -> new RunningReleases(shared).differences(cluster.getKey(), catalog.plan(cluster.getValue())));
    }

    Inspector.Discovery discover(JsonNode present) throws BackendUnavailableException {
        shared.ledger().load();
        return new ReleaseImport(shared, present).discover();
    }

    /**
     * Plans the clusters that a configuration may concern.
     *
     * @param absent loses the names of the configuration's clusters
     */
    private Map<String, Planned> replan(JsonNode configuration, Planner now, Set<String> absent) {
        Map<String, Planned> changed = new TreeMap<>();
        for (JsonNode entry : configuration.path(Planner.MODULE + "cluster")) {
            String name = entry.path("name").asText();
            Planned old = planned.get(name);
            absent.remove(name);
            if (!now.equals(planner) || old == null || !old.entry().equals(entry)) {
                changed.put(name, new Planned(entry, now.plan(entry)));
            }
        }
        return changed;
    }

    /** What a change would do to one cluster. A plan is null where there is no such cluster. */
    private record Change(
            String cluster,
            @Nullable ClusterPlan before,
            @Nullable ClusterPlan after) {}

    List<Preview> preview(JsonNode configuration, boolean isUndo) {
        List<Change> changes = changes(configuration);
        var effects = new ReleaseEffects(shared, accepted, configuration, isUndo);
        Set<List<String>> uninstalled = effects.uninstalled();
        Map<String, ClusterPlan> plans = new TreeMap<>();
        changes.forEach(change -> plans.compute(change.cluster(), (_, _) -> change.after()));
        Map<List<String>, String> running = new RunningReleases(shared).previews(plans);
        return changes.stream()
                .map(change -> new Preview(
                        "cluster:" + change.cluster(),
                        PlanDifference.of(
                                change.before(),
                                change.after(),
                                id -> uninstalled.contains(List.of(change.cluster(), id)),
                                id -> effects.pauses(change.cluster(), id),
                                id -> Optional.ofNullable(running.get(List.of(change.cluster(), id)))),
                        false))
                .filter(preview -> !preview.text().isEmpty())
                .toList();
    }

    /** As {@link #remarks()}, of a configuration that is not applied. */
    synchronized List<Remark> remarks(JsonNode configuration) {
        Map<String, ClusterPlan> plans = new TreeMap<>();
        planned.forEach((name, cluster) -> plans.put(name, cluster.plan()));
        changes(configuration).forEach(change -> plans.compute(change.cluster(), (_, _) -> change.after()));
        var next = new Planner(configuration);
        List<Remark> remarks = new ArrayList<>(next.remarks());
        remarks.addAll(next.emptyGroups(
                plans.values().stream().flatMap(plan -> plan.groups().stream()).collect(Collectors.toSet())));
        plans.values().forEach(plan -> remarks.addAll(plan.remarks()));
        return remarks;
    }

    private synchronized List<Change> changes(JsonNode configuration) {
        Planner now = planner != null && planner.fits(configuration) ? planner : new Planner(configuration);
        Set<String> removed = new HashSet<>(planned.keySet());
        Map<String, Planned> changed = replan(configuration, now, removed);
        return Stream.concat(changed.keySet().stream(), removed.stream())
                .sorted()
                .map(name -> new Change(name, plan(planned.get(name)), plan(changed.get(name))))
                .toList();
    }

    private static @Nullable ClusterPlan plan(@Nullable Planned cluster) {
        return cluster == null ? null : cluster.plan();
    }

    /** Waits until no cluster has releases of this target. */
    synchronized void awaitDeletion() throws BackendUnavailableException {
        long deadline = System.nanoTime() + DELETION_WAIT.toNanos();
        try {
            while (!places.isEmpty() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (!places.isEmpty()) {
            throw new BackendUnavailableException(
                    places.size() + " clusters still have releases, such as " + Collections.min(places.keySet()));
        }
    }

    /** A place is stored before anything is put there. */
    private void recordPlaces(Map<String, Planned> changed) throws BackendException {
        Map<String, List<Destination>> news = new HashMap<>();
        changed.forEach((name, cluster) -> {
            Destination present = cluster.plan().destination();
            List<Destination> known = places.getOrDefault(name, List.of());
            List<Destination> all = Stream.concat(
                            known.stream().filter(place -> !place.isSamePlace(present)), Stream.of(present))
                    .toList();
            if (!all.equals(known)) {
                news.put(name, all);
            }
        });
        stored.writePlaces(news);
        places.putAll(news);
    }

    /** The clusters whose plans are new; empty for those that were removed. */
    private Map<String, Optional<ClusterPlan>> takeOver(Map<String, Planned> changed, Set<String> removed) {
        Map<String, Optional<ClusterPlan>> news = new TreeMap<>();
        changed.forEach((name, cluster) -> {
            Planned old = planned.put(name, cluster);
            if (old == null || !old.plan().equals(cluster.plan())) {
                news.put(name, Optional.of(cluster.plan()));
            }
        });
        planned.keySet().removeAll(removed);
        removed.forEach(name -> news.put(name, Optional.empty()));
        return news;
    }

    private void updateGroups(@Nullable Planner before, Planner now) {
        Map<String, JsonNode> groups = now.entries("cluster-group");
        Map<String, Integer> members = new HashMap<>();
        Map<Destination, Set<String>> atManagers = new HashMap<>();
        for (Planned cluster : planned.values()) {
            ClusterPlan plan = cluster.plan();
            plan.groups().forEach(group -> members.merge(group, 1, Integer::sum));
            if (plan.destination().fleet() != null) {
                atManagers
                        .computeIfAbsent(plan.destination(), _ -> new TreeSet<>())
                        .addAll(plan.groups());
            }
        }
        if (before != null) {
            before.entries("cluster-group").keySet().stream()
                    .filter(group -> !groups.containsKey(group))
                    .forEach(state::removeGroup);
        }
        groups.keySet().forEach(group -> state.group(group, members.getOrDefault(group, 0)));
        groupRemarks = now.emptyGroups(members.keySet());
        deployers.mirrorGroups(atManagers, groups);
    }

    synchronized List<Remark> remarks() {
        List<Remark> remarks = new ArrayList<>(groupRemarks);
        remarks.addAll(catalogRemarks);
        planned.values().forEach(cluster -> remarks.addAll(cluster.plan().remarks()));
        if (planner != null && !planner.entries("rollout-policy").isEmpty()) {
            remarks.add(new Remark(Path.ROOT.child("rollout-policy"), Remark.Status.NOT_NEEDED, "Rollouts read it."));
        }
        return remarks;
    }

    private ClusterWorker worker(String name, LastSeen last) {
        return workers.computeIfAbsent(name, _ -> new ClusterWorker(name, this, shared, last));
    }

    private void wake(String cluster) {
        ClusterWorker worker = workers.get(cluster);
        if (worker != null) {
            worker.loop().wake();
        }
    }

    @Override
    public Deployer deployer(String cluster, Destination destination) {
        return deployers.of(cluster, destination);
    }

    @Override
    public synchronized List<Destination> formerPlaces(String cluster) {
        List<Destination> known = places.getOrDefault(cluster, List.of());
        return planned.containsKey(cluster) ? known.subList(0, known.size() - 1) : known;
    }

    @Override
    public synchronized void cleared(String cluster, Destination place) throws BackendException {
        if (!formerPlaces(cluster).contains(place)) {
            return; // the cluster has come back meanwhile
        }
        List<Destination> rest = places.getOrDefault(cluster, List.of()).stream()
                .filter(other -> !other.equals(place))
                .toList();
        if (rest.isEmpty()) {
            stored.writeLastSeen(cluster, null);
        }
        stored.writePlaces(Map.of(cluster, rest));
        shared.ledger().leave(cluster, place.place(), rest.isEmpty());
        places.compute(cluster, (_, _) -> rest.isEmpty() ? null : rest);
        deployers.left(cluster, place);
        if (rest.isEmpty()) {
            shared.changes().observed(cluster, null, Observation.NONE);
            Objects.requireNonNull(workers.remove(cluster)).loop().stop();
            state.removeSystem("cluster", cluster);
            notifyAll();
        }
    }

    @Override
    public void report(String cluster, @Nullable String json, @Nullable BackendException failure) {
        state.cluster(cluster, json);
        state.system("cluster", cluster, failure);
    }

    /** Leaves what runs as it is, and forgets where that is. */
    void release() {
        close();
        try {
            stored.clear();
        } catch (BackendException e) {
            log.atWarn().addKeyValue("reason", e.reason()).log("clusters of a removed target are still stored");
        }
    }

    void close() {
        List<LoopThread> loops =
                workers.values().stream().map(ClusterWorker::loop).toList();
        loops.forEach(LoopThread::stop);
        loops.forEach(LoopThread::join);
        deployers.close();
    }
}
