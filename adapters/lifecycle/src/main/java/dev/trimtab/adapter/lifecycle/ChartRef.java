package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * Where a chart comes from.
 *
 * @param repository an OCI or HTTP chart repository; a Git repository if there is a path
 * @param credentials empty for none
 * @param path the chart's folder in the Git repository; empty for a chart repository
 * @param tagPrefix what a Git tag has before the version
 * @param upgradesCrds whether those in its folder {@code crds} are applied before each upgrade
 */
record ChartRef(
        String name,
        String repository,
        boolean isPlainHttp,
        String credentials,
        String path,
        String tagPrefix,
        boolean upgradesCrds) {
    /** @param chart an entry of {@code /chart} */
    static ChartRef of(JsonNode chart) {
        boolean isGit = !chart.has("repository");
        JsonNode origin = isGit ? chart.path("source") : chart;
        return new ChartRef(
                chart.path("name").asText(),
                origin.path("repository").asText().replaceFirst("/+$", ""),
                origin.path("plain-http").asBoolean(),
                origin.path("credentials").asText(),
                origin.path("chart-path").asText(),
                origin.path("tag-prefix").asText(),
                chart.path("crds").asText().equals("upgrade"));
    }

    boolean isGit() {
        return !path.isEmpty();
    }

    boolean hasSamePlace(ChartRef other) {
        return repository.equals(other.repository) && path.equals(other.path) && tagPrefix.equals(other.tagPrefix);
    }

    boolean isOci() {
        return repository.startsWith("oci://");
    }

    /** The chart's own address in an OCI registry. */
    String ociUrl() {
        return repository + "/" + name;
    }

    /** The HTTP address of a chart repository. */
    URI address() throws BackendRefusedException {
        try {
            return new URI(repository.replaceFirst("^oci:", isPlainHttp ? "http:" : "https:")).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new BackendRefusedException("'" + repository + "' is no URL: " + e.getReason());
        }
    }

    /** Checks the chart's source also if Fleet or Flux fetches it: administrators decide where software comes from. */
    void requireAllowed(Access access) throws BackendRefusedException {
        if (isGit()) {
            access.requireRepository(repository);
        } else {
            access.requireHost(address());
        }
    }
}
