package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
        Instant heldUntil,
        boolean isProtected) {
    /**
     * One deployment on the cluster.
     *
     * @param version the bundle's
     * @param adopted the names of the releases that may be taken over from others
     */
    record Deployment(
            String name,
            String version,
            List<ReleaseSpec> releases,
            RemovalPolicy policy,
            boolean allowsDowngrade,
            Set<String> adopted) {
        boolean adopts(String id) {
            return adopted.contains(ReleaseSpec.name(id));
        }
    }

    Optional<ReleaseSpec> release(String id) {
        return deployments.stream()
                .flatMap(deployment -> deployment.releases().stream())
                .filter(release -> release.is(id))
                .findAny();
    }

    /** The deployment that has the release with this id. */
    Optional<Deployment> deploymentOf(String id) {
        return deployments.stream()
                .filter(deployment -> deployment.releases().stream().anyMatch(release -> release.is(id)))
                .findAny();
    }

    /** By the ids of the releases. One changes with the release, and with the way to the cluster. */
    Map<String, String> fingerprints() {
        String way = Owner.digest(destination.toString()).substring(0, 8);
        return releases().stream()
                .collect(Collectors.toMap(
                        ReleaseSpec::id, release -> way + release.fingerprint().substring(0, 16)));
    }

    /** Those that provide an API come before those that need it. */
    List<ReleaseSpec> releases() {
        return deployments.stream()
                .flatMap(deployment -> deployment.releases().stream())
                .toList();
    }
}
