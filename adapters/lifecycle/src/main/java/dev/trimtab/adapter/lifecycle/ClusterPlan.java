package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Remark;
import java.util.List;

/**
 * What one cluster should run.
 *
 * @param groups the cluster groups of which it is a member
 * @param remarks what is configured for it and has no effect
 */
record ClusterPlan(Destination destination, List<Deployment> deployments, List<String> groups, List<Remark> remarks) {
    /** @param version the bundle's */
    record Deployment(String name, String version, List<ReleaseSpec> releases) {}

    /** Those that provide an API come before those that need it. */
    List<ReleaseSpec> releases() {
        return deployments.stream()
                .flatMap(deployment -> deployment.releases().stream())
                .toList();
    }
}
