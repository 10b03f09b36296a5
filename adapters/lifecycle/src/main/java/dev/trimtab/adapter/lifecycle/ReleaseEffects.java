package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.DestructiveEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names the releases that a change uninstalls, as {@link LedgerUpdate} will decide it. For one change and one thread. */
final class Uninstalls {
    private final Shared shared;
    private final Planner before;
    private final Planner after;
    private final boolean isUndo;

    Uninstalls(Shared shared, JsonNode before, JsonNode after, boolean isUndo) {
        this.shared = shared;
        this.before = new Planner(before);
        this.after = new Planner(after);
        this.isUndo = isUndo;
    }

    /** One release that goes. */
    private record Uninstall(String cluster, String id, boolean isInstalledAgain, Instant heldUntil) {
        DestructiveEffect effect() {
            String text = "uninstalls the release " + ReleaseSpec.title(id) + " with the volume claims of its chart"
                    + (isInstalledAgain ? ", and installs it anew" : "")
                    + (Instant.now().isBefore(heldUntil) ? ", after a hold that lasts until " + heldUntil : "");
            return new DestructiveEffect(
                    "cluster:" + cluster, DestructiveEffect.Kind.UNINSTALL, Planner.path("cluster", cluster), text);
        }
    }

    List<DestructiveEffect> effects() {
        return all().stream().map(Uninstall::effect).toList();
    }

    /** The cluster and the id of each. */
    Set<List<String>> ids() {
        return all().stream().map(one -> List.of(one.cluster(), one.id())).collect(Collectors.toSet());
    }

    private List<Uninstall> all() {
        boolean isSameCatalog = before.fits(after);
        Map<String, JsonNode> later = after.entries("cluster");
        List<Uninstall> found = new ArrayList<>();
        before.entries("cluster").forEach((name, entry) -> {
            JsonNode next = later.get(name);
            if (!isSameCatalog || !entry.equals(next)) {
                found.addAll(of(name, before.plan(entry), next == null ? null : after.plan(next)));
            }
        });
        return found;
    }

    private List<Uninstall> of(String cluster, ClusterPlan was, @Nullable ClusterPlan now) {
        boolean moves = now != null && !was.destination().isSamePlace(now.destination());
        List<Uninstall> found = new ArrayList<>();
        for (ClusterPlan.Deployment deployment : was.deployments()) {
            RemovalPolicy policy = after.policy(deployment.name()).orElse(deployment.policy());
            if (deployment.policy().keeps() || policy.keeps()) {
                continue;
            }
            Instant heldUntil = Collections.max(List.of(policy.heldUntil(), (now == null ? was : now).heldUntil()));
            for (ReleaseSpec release : deployment.releases()) {
                boolean isWanted = now != null && now.deploymentOf(release.id()).isPresent();
                if ((moves || !isWanted) && isUninstalled(cluster, was.destination(), release)) {
                    found.add(new Uninstall(cluster, release.id(), isWanted, heldUntil));
                }
            }
        }
        return found;
    }

    /** One that is not in the ledger is about to be installed, unless it is known to be somebody else's. */
    private boolean isUninstalled(String cluster, Destination place, ReleaseSpec release) {
        if (shared.foreign().contains(List.of(cluster, release.id()))) {
            return false;
        }
        return shared.ledger()
                .provenance(cluster, place.place(), release.id())
                .map(provenance -> provenance.isDeletedOnRemoval(isUndo))
                .orElse(true);
    }
}
