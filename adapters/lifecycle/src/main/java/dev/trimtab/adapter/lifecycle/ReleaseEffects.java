package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.DestructiveEffect.Kind;
import dev.trimtab.plugin.lifecycle.Holds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the releases that a change uninstalls, as {@link LedgerUpdate} will decide it, gives another chart, or may take over. For one change and one thread. */
final class ReleaseEffects {
    static final String IF_RENAMED =
            "If the name in its Chart.yaml changes, Flux first uninstalls the release with the volume claims of its chart";

    private final Shared shared;
    private final Planner before;
    private final Planner after;
    private final Map<String, JsonNode> clustersBefore;
    private final Map<String, JsonNode> clustersAfter;
    private final boolean isUndo;
    private final List<Effect> found = new ArrayList<>();
    private final Set<List<String>> paused = new HashSet<>();

    private record Effect(String cluster, String id, Kind kind, String text) {}

    ReleaseEffects(Shared shared, JsonNode before, JsonNode after, boolean isUndo) {
        this.shared = shared;
        this.before = new Planner(before);
        this.after = new Planner(after);
        this.clustersBefore = this.before.entries("cluster");
        this.clustersAfter = this.after.entries("cluster");
        this.isUndo = isUndo;
        findAll();
    }

    List<DestructiveEffect> all() {
        return found.stream()
                .map(one -> new DestructiveEffect(
                        "cluster:" + one.cluster(),
                        one.kind(),
                        Planner.path("cluster", one.cluster()),
                        one.text(),
                        List.of(one.cluster() + " " + one.id())))
                .toList();
    }

    /** The cluster and the id of each release that is uninstalled. */
    Set<List<String>> uninstalled() {
        return found.stream()
                .filter(one -> one.kind() == Kind.UNINSTALL)
                .map(one -> List.of(one.cluster(), one.id()))
                .collect(Collectors.toSet());
    }

    /** Whether an undo leaves a release to Fleet or Flux, paused. */
    boolean pauses(String cluster, String id) {
        return paused.contains(List.of(cluster, id));
    }

    private void findAll() {
        boolean isSameCatalog = before.fits(after);
        clustersBefore.forEach((name, entry) -> {
            JsonNode next = clustersAfter.get(name);
            if (!isSameCatalog || !entry.equals(next)) {
                compare(name, before.plan(entry), next == null ? null : after.plan(next));
            }
        });
        clustersAfter.forEach((name, entry) -> {
            JsonNode was = clustersBefore.get(name);
            if (!isSameCatalog || !entry.equals(was)) {
                takeOver(name, was, after.plan(entry));
            }
        });
        shared.ledger().removals().forEach(removal -> unblock(removal.getKey(), removal.getValue()));
    }

    private void compare(String cluster, ClusterPlan was, @Nullable ClusterPlan now) {
        boolean stays = now != null && was.destination().isSamePlace(now.destination());
        for (ClusterPlan.Deployment deployment : was.deployments()) {
            RemovalPolicy policy = after.policy(deployment.name()).orElse(deployment.policy());
            Instant heldUntil = Collections.max(List.of(policy.heldUntil(), (now == null ? was : now).heldUntil()));
            for (ReleaseSpec release : deployment.releases()) {
                Optional<ReleaseSpec> next = Optional.ofNullable(now).flatMap(plan -> plan.release(release.id()));
                if (shared.foreign().contains(List.of(cluster, release.id()))
                        || (shared.ledger().awaitsAdoption(cluster) && !(stays && next.isPresent()))) {
                    continue;
                }
                if (stays && next.isPresent()) {
                    replace(cluster, was.destination(), release, next.get());
                } else if (isDelegated(was) && !isDeleted(cluster, was, release)) {
                    paused.add(List.of(cluster, release.id()));
                } else if (!deployment.policy().keeps() && !policy.keeps() && isDeleted(cluster, was, release)) {
                    uninstall(
                            cluster,
                            release.id(),
                            (next.isPresent() ? ", and installs it anew" : "") + hold(heldUntil));
                }
            }
        }
    }

    /** Where the adapter sees the releases, it refuses that of a stranger. The list {@code adopt} is consent enough. */
    private void takeOver(String cluster, @Nullable JsonNode entryBefore, ClusterPlan now) {
        if (now.destination().showsReleases()) {
            return;
        }
        Optional<ClusterPlan> was = Optional.ofNullable(entryBefore)
                .map(before::plan)
                .filter(plan -> plan.destination().isSamePlace(now.destination()));
        for (ClusterPlan.Deployment deployment : now.deployments()) {
            for (ReleaseSpec release : deployment.releases()) {
                if (was.flatMap(plan -> plan.release(release.id())).isEmpty() && !deployment.adopts(release.id())) {
                    String text = "takes over the release " + ReleaseSpec.title(release.id())
                            + " if somebody else has installed one of that name. Trimtab cannot read this cluster";
                    found.add(new Effect(cluster, release.id(), Kind.TAKE_OVER, text));
                }
            }
        }
    }

    /** A release that is not in the ledger is about to be installed. */
    private boolean isDeleted(String cluster, ClusterPlan was, ReleaseSpec release) {
        return shared.ledger()
                .entry(cluster, was.destination().place(), release.id())
                .map(entry -> entry.isDeletedOnRemoval(isUndo))
                .orElse(!isUndo || !isDelegated(was));
    }

    private static boolean isDelegated(ClusterPlan plan) {
        return !plan.destination().place().equals(Destination.HELM);
    }

    private void replace(String cluster, Destination place, ReleaseSpec was, ReleaseSpec now) {
        if (place.reinstalls(was, now)) {
            String text = "uninstalls the release " + ReleaseSpec.title(was.id())
                    + " with the volume claims of its chart, and installs it anew from "
                    + (now.chart().isGit() ? "Git" : "a chart repository");
            found.add(new Effect(cluster, was.id(), Kind.REPLACE, text)); // unlike an uninstall, it cannot be deferred
        } else if (!was.chart().name().equals(now.chart().name())) {
            String text =
                    "replaces the chart %s of the release %s by %s, which deletes its other objects and volume claims"
                            .formatted(
                                    was.chart().name(),
                                    ReleaseSpec.title(was.id()),
                                    now.chart().name());
            found.add(new Effect(cluster, was.id(), Kind.REPLACE, text));
        } else if (place.reinstallsIfRenamed(was, now) && !was.chart().hasSamePlace(now.chart())) {
            String text = "takes the chart of the release " + ReleaseSpec.title(was.id()) + " from another place. "
                    + IF_RENAMED;
            found.add(new Effect(cluster, was.id(), Kind.REPLACE, text));
        }
    }

    /** An uninstall that has waited goes ahead when its last hold or protection is taken away. */
    private void unblock(String cluster, ClusterLedger.Entry removed) {
        JsonNode was = clustersBefore.get(cluster);
        JsonNode now = clustersAfter.get(cluster);
        Optional<RemovalPolicy> earlier = before.policy(removed.deployment());
        Optional<RemovalPolicy> later = after.policy(removed.deployment());
        boolean isSettled = later.filter(RemovalPolicy::keeps).isPresent()
                || (was != null && has(before.plan(was), removed))
                || (now != null && has(after.plan(now), removed));
        // The holds of an entry outlast it.
        boolean isStillHeld = (now == null && was != null && isFuture(Holds.end(was)))
                || (later.isEmpty()
                        && earlier.filter(policy -> isFuture(policy.heldUntil()))
                                .isPresent());
        if (!isSettled && !isStillHeld && blocks(was, earlier) && !blocks(now, later)) {
            uninstall(cluster, removed.id(), ", which has waited until now");
        }
    }

    private static boolean has(ClusterPlan plan, ClusterLedger.Entry entry) {
        return plan.destination().place().equals(entry.place())
                && plan.release(entry.id()).isPresent();
    }

    private static boolean blocks(@Nullable JsonNode cluster, Optional<RemovalPolicy> deployment) {
        return Stream.ofNullable(cluster).anyMatch(one -> one.path("protected").asBoolean() || isFuture(Holds.end(one)))
                || deployment
                        .filter(one -> one.isProtected() || isFuture(one.heldUntil()))
                        .isPresent();
    }

    private void uninstall(String cluster, String id, String more) {
        String text = "uninstalls the release " + ReleaseSpec.title(id) + " with the volume claims of its chart";
        found.add(new Effect(cluster, id, Kind.UNINSTALL, text + more));
    }

    private static String hold(Instant until) {
        return isFuture(until) ? ", after a hold that lasts until " + until : "";
    }

    private static boolean isFuture(Instant time) {
        return Instant.now().isBefore(time);
    }
}
