package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.TransactionInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Makes the deployers of one target, and keeps what several clusters share: Helm, Fleet managers and Config Repos. Thread-safe. */
final class Deployers {
    private final Shared shared;
    private final Helm helm;
    private final Map<String, FleetManager> managers = new HashMap<>();
    private final Map<String, ConfigRepo> repos = new HashMap<>();

    Deployers(Shared shared) {
        this.shared = shared;
        this.helm = new Helm(shared);
    }

    synchronized Deployer of(String cluster, Destination destination) {
        if (destination.fleet() != null) {
            return new FleetDeployer(cluster, manager(destination), shared);
        }
        return destination.repo() == null
                ? new HelmDeployer(cluster, helm, shared)
                : new FluxDeployer(cluster, repo(destination), shared);
    }

    /**
     * Tells managers and repositories of one change, before the clusters' workers hear of it.
     *
     * @param plans empty for a cluster that was removed
     * @param places of every cluster, former ones included
     */
    synchronized void prepare(
            Map<String, Optional<ClusterPlan>> plans,
            Map<String, List<Destination>> places,
            Optional<TransactionInfo> transaction) {
        Map<ConfigRepo, Map<String, List<ReleaseSpec>>> commits = new HashMap<>();
        plans.forEach((cluster, plan) -> {
            for (Destination place : places.getOrDefault(cluster, List.of())) {
                Optional<ClusterPlan> here =
                        plan.filter(present -> present.destination().equals(place));
                if (place.fleet() != null) {
                    manager(place).join(cluster, place, here.isPresent());
                } else if (place.repo() != null) {
                    ConfigRepo repo = repo(place);
                    here.ifPresent(_ -> repo.moveTo(place));
                    commits.computeIfAbsent(repo, _ -> new TreeMap<>())
                            .put(cluster, here.map(ClusterPlan::releases).orElse(List.of()));
                }
            }
        });
        commits.forEach((repo, clusters) -> repo.submit(clusters, transaction));
    }

    /** @param members for each manager, the names of the groups that have a cluster there */
    synchronized void mirrorGroups(Map<Destination, Set<String>> members, Map<String, JsonNode> groups) {
        Map<String, List<JsonNode>> byPlace = new HashMap<>();
        members.forEach((manager, names) -> byPlace.put(
                manager.place(),
                groups.entrySet().stream()
                        .filter(group -> names.contains(group.getKey()))
                        .map(Map.Entry::getValue)
                        .toList()));
        managers.forEach((place, manager) -> manager.mirror(byPlace.getOrDefault(place, List.of())));
    }

    /** A cluster has nothing at a place any more. A manager or repository stops with its last cluster. */
    synchronized void left(String cluster, Destination place) {
        if (place.fleet() != null && manager(place).leave(cluster)) {
            managers.remove(place.place());
        } else if (place.repo() != null && repo(place).leave(cluster)) {
            repos.remove(place.place());
        }
    }

    private FleetManager manager(Destination destination) {
        return managers.computeIfAbsent(destination.place(), _ -> new FleetManager(destination, shared));
    }

    private ConfigRepo repo(Destination destination) {
        return repos.computeIfAbsent(destination.place(), _ -> new ConfigRepo(destination, shared));
    }

    synchronized void close() {
        managers.values().forEach(FleetManager::close);
        repos.values().forEach(ConfigRepo::close);
    }
}
