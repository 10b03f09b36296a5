package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one cluster should run.
 *
 * @param groups the cluster groups of which it is a member
 * @param remarks what is configured for it and has no effect
 * @param heldUntil the end of its holds; the epoch if it has none
 */
record ClusterPlan(
        Destination destination,
        List<Deployment> deployments,
        List<String> groups,
        List<Remark> remarks,
        Instant heldUntil) {
    /** @param version the bundle's */
    record Deployment(
            String name, String version, List<ReleaseSpec> releases, RemovalPolicy policy, boolean allowsDowngrade) {}

    /** The deployment that has the release with this id. */
    Optional<Deployment> deploymentOf(String id) {
        return deployments.stream()
                .filter(deployment -> deployment.releases().stream().anyMatch(release -> release.is(id)))
                .findAny();
    }

    /** Those that provide an API come before those that need it. */
    List<ReleaseSpec> releases() {
        return deployments.stream()
                .flatMap(deployment -> deployment.releases().stream())
                .toList();
    }
}
