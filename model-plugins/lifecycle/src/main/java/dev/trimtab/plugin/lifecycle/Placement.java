package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * One deployment on one cluster.
 *
 * @param deployment the entry of {@code /deployment}
 * @param own the cluster's entry for the deployment; a missing node if it has none
 * @param version the version of the bundle that the cluster should run
 * @param releases sorted by name
 */
public record Placement(JsonNode deployment, JsonNode own, String version, List<Release> releases) {
    public Placement {
        releases = List.copyOf(releases);
    }

    /** The deployment's name. */
    public String name() {
        return deployment.path("name").asText();
    }

    public String bundle() {
        return deployment.path("bundle").asText();
    }

    public String namespace() {
        return deployment.path("namespace").asText();
    }

    /** Whether the configuration says that this version may be a step backwards. */
    public boolean allowsDowngrade() {
        return Stream.of(own, deployment)
                .anyMatch(node -> node.path("downgrade-to").asText().equals(version));
    }

    /** Whether the releases of an entry of {@code /deployment} stay on a cluster that it no longer includes. */
    public static boolean keepsReleases(JsonNode deployment) {
        return deployment.path("on-removal").asText().equals("keep");
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return name() + " " + version;
    }
}
