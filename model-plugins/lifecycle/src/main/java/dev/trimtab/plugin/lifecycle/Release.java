package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.semver4j.Semver;

/**
 * One Helm release that a cluster should run.
 *
 * @param chart the entry of {@code /chart}
 * @param layers the texts {@code values-yaml} and the lists {@code value} that apply; later ones replace earlier ones
 */
public record Release(String name, JsonNode chart, String chartVersion, List<JsonNode> layers) {
    public Release {
        layers = List.copyOf(layers);
    }

    public String chartName() {
        return chart.path("name").asText();
    }

    /** Whether the chart is a folder of its source repository, and is in no chart repository. */
    public boolean isFromSource() {
        return !chart.has("repository");
    }

    /** The same chart from another place counts as another one if the release may then be installed anew. */
    String chartOn(JsonNode cluster) {
        JsonNode source = chart.path("source");
        return switch (isFromSource() ? cluster.path("method").asText() : "") {
            case "fleet" -> chartName() + " from Git";
            case "git" -> // at another place its Chart.yaml may have another name, and then Flux uninstalls first
                "%s from %s (folder %s, tags %s*)"
                        .formatted(
                                chartName(),
                                source.path("repository").asText(),
                                source.path("chart-path").asText(),
                                source.path("tag-prefix").asText());
            default -> chartName();
        };
    }

    public boolean upgradesCrds() {
        return chart.path("crds").asText().equals("upgrade");
    }

    /** The APIs that the chart's version serves. */
    public List<String> provides() {
        return apis("provides");
    }

    /** Whether an upgrade to this version may leave an API out: an earlier version lacks it, and Helm does not upgrade the chart's CRDs. */
    boolean mayLackAfterUpgrade(String api) {
        return chart.path("crds").asText("install").equals("install")
                && chart.path("version")
                        .valueStream()
                        .filter(other -> isLower(other.path("version").asText(), chartVersion))
                        .anyMatch(other -> other.path("provides")
                                .valueStream()
                                .map(JsonNode::asText)
                                .noneMatch(api::equals));
    }

    static boolean isLower(String version, String other) {
        return new Semver(version.replaceFirst("^v", "")).isLowerThan(new Semver(other.replaceFirst("^v", "")));
    }

    /** The APIs without which the chart's version does not work. */
    public List<String> needs() {
        return apis("needs");
    }

    private List<String> apis(String leafList) {
        return Catalog.entry(chart.path("version"), "version", chartVersion)
                .path(leafList)
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return name + " (" + chartName() + " " + chartVersion + ")";
    }
}
