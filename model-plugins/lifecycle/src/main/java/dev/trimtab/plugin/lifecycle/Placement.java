package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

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

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return name() + " " + version;
    }
}
