package dev.trimtab.adapter.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a change would do to one cluster, for a dry run. It shows no values, and does not tell whether a secret is the same. */
final class PlanDifference {
    private PlanDifference() {}

    /** One line for each release that changes; empty if none does. A plan is null where there is no such cluster. */
    static String of(
            @Nullable ClusterPlan before,
            @Nullable ClusterPlan after,
            Predicate<String> isUninstalled,
            Predicate<String> isPaused,
            Function<String, Optional<String>> ofRunning) {
        boolean stays = before != null && after != null && before.destination().isSamePlace(after.destination());
        Map<String, ReleaseSpec> old = byId(before);
        Map<String, ReleaseSpec> now = byId(after);
        List<String> lines = new ArrayList<>();
        old.forEach((id, release) -> {
            if (!stays || !now.containsKey(id)) {
                lines.add(
                        isUninstalled.test(id)
                                ? "uninstall " + name(release)
                                : "leave " + name(release) + " as it is" + (isPaused.test(id) ? pause(before) : ""));
            }
        });
        now.forEach((id, release) -> {
            ReleaseSpec was = stays ? old.get(id) : null;
            Optional<String> running = ofRunning.apply(id);
            if (running.isPresent()) {
                lines.add(running.get());
            } else if (was == null) {
                lines.add("install " + name(release) + ": " + release.chart().name() + " " + release.version()
                        + takeover(after, release));
            } else if (after != null && after.destination().reinstalls(was, release)) {
                lines.add("uninstall " + name(release) + ", and install it anew" + takeover(after, release));
            } else if (!was.chart().name().equals(release.chart().name())) {
                lines.add("replace " + name(release) + " by " + release.chart().name() + " " + release.version());
            } else if (!was.version().equals(release.version())) {
                lines.add("upgrade " + name(release) + " from " + was.version() + " to " + release.version()
                        + ifRenamed(after, was, release));
            } else if (!was.chart().equals(release.chart())
                    || (!was.equals(release)
                            && !was.values().masked().equals(release.values().masked()))) {
                lines.add("upgrade " + name(release) + " with other values or another chart");
            }
        });
        return String.join("\n", lines);
    }

    private static String ifRenamed(@Nullable ClusterPlan plan, ReleaseSpec was, ReleaseSpec now) {
        return plan != null && plan.destination().reinstallsIfRenamed(was, now) ? ". " + ReleaseEffects.IF_RENAMED : "";
    }

    private static String takeover(@Nullable ClusterPlan plan, ReleaseSpec release) {
        if (plan == null || plan.destination().place().equals(Destination.HELM)) {
            return "";
        }
        if (plan.destination().showsReleases()
                && plan.deploymentOf(release.id())
                        .filter(by -> by.adopts(release.id()))
                        .isEmpty()) {
            return ". It is refused if somebody else has installed a release of that name";
        }
        return ". If the cluster has a release of that name, " + (isFleet(plan) ? "Fleet" : "Flux")
                + " takes it over, and an undo does not bring back what runs now"
                + (isFleet(plan) && release.values().all().isEmpty()
                        ? ". As you give no values, that release keeps its own"
                        : "");
    }

    private static String pause(@Nullable ClusterPlan plan) {
        return ": it may be somebody else's. "
                + (isFleet(plan)
                        ? "If Fleet has accepted it, it stays there, paused"
                        : "Its file stays in Git, suspended")
                + ". It may be uninstalled after all if " + (isFleet(plan) ? "Fleet" : "Flux")
                + " reports before the undo that it has installed it as Helm's revision 1"
                + ". To uninstall it, delete it from the configuration instead";
    }

    private static boolean isFleet(@Nullable ClusterPlan plan) {
        return plan != null && plan.destination().fleet() != null;
    }

    private static Map<String, ReleaseSpec> byId(@Nullable ClusterPlan plan) {
        Map<String, ReleaseSpec> releases = new TreeMap<>();
        if (plan != null) {
            plan.releases().forEach(release -> releases.put(release.id(), release));
        }
        return releases;
    }

    private static String name(ReleaseSpec release) {
        return release.namespace() + "/" + release.name();
    }
}
