package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeSession;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a cluster's releases get there. It is stored as JSON, so that a cluster can be cleared after it has left the configuration.
 *
 * @param method {@code helm}, {@code fleet} or {@code git}
 * @param apiServer of the cluster; with Fleet, of the manager
 * @param credentials for that API server
 * @param proxy that it is behind
 * @param fleet null unless the method is Fleet
 * @param repo null unless the method is Git
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Destination(
        String method,
        @Nullable String apiServer,
        @Nullable String credentials,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String proxy,
        @Nullable Workspace fleet,
        @Nullable Repo repo) {
    /** The {@link #place} of the method {@code helm}. */
    static final String HELM = "Helm";

    /** A namespace of an entry of {@code /fleet-manager}. */
    record Workspace(String manager, String namespace) {}

    /** An entry of {@code /config-repo}. */
    record Repo(
            String name,
            String url,
            String branch,
            String folder,
            @Nullable String credentials) {}

    static Destination of(JsonNode cluster, Map<String, JsonNode> managers, Map<String, JsonNode> repos) {
        String method = cluster.path("method").asText("helm");
        JsonNode manager = managers.get(cluster.path("fleet-manager").asText());
        JsonNode repo = repos.get(cluster.path("config-repo").asText());
        JsonNode server = manager == null ? cluster : manager;
        return new Destination(
                method,
                server.path("api-server").textValue(),
                server.path("credentials").textValue(),
                server.path("proxy").textValue(),
                manager == null
                        ? null
                        : new Workspace(
                                manager.path("name").asText(),
                                manager.path("namespace").asText()),
                repo == null
                        ? null
                        : new Repo(
                                repo.path("name").asText(),
                                repo.path("url").asText(),
                                repo.path("branch").asText(),
                                repo.path("folder").asText(),
                                repo.path("credentials").textValue()));
    }

    /** Whether releases stay where they are. New addresses and credentials lead to the same place, so they remove nothing. */
    boolean isSamePlace(Destination other) {
        return place().equals(other.place());
    }

    String place() {
        if (fleet != null) {
            return "the Fleet manager '" + fleet.manager() + "' (" + fleet.namespace() + ")";
        }
        return repo == null ? HELM : "the Config Repo '" + repo.name() + "' (" + repo.folder() + ")";
    }

    KubeClient client(KubeSession session) throws BackendRefusedException {
        return session.client(apiServer, credentials, proxy);
    }

    boolean hasApiServer() {
        return apiServer != null || credentials != null;
    }

    /** Whether the adapter can see the Helm releases of the cluster. A Fleet manager does not show them. */
    boolean showsReleases() {
        return place().equals(HELM) || (fleet == null && hasApiServer());
    }

    /** Whether a HelmOp takes the place of a GitRepo, or the reverse. Fleet uninstalls the release of the one that goes. */
    boolean reinstalls(ReleaseSpec was, ReleaseSpec now) {
        return fleet != null && was.chart().isGit() != now.chart().isGit();
    }

    /** Flux uninstalls a release first when the name in its {@code Chart.yaml} changes. Trimtab does not know that name of a chart in Git. */
    boolean reinstallsIfRenamed(ReleaseSpec was, ReleaseSpec now) {
        return repo != null && (was.chart().isGit() || now.chart().isGit());
    }
}
