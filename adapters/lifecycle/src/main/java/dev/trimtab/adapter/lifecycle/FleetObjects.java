package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Fleet's objects for releases and groups. Each HelmOp and GitRepo has one cluster as its target: Trimtab runs the waves itself. */
final class FleetObjects {
    private static final String API = "fleet.cattle.io/v1alpha1";
    static final KubeKind HELM_OP = KubeKind.namespaced(API, "HelmOp");
    static final KubeKind GIT_REPO = KubeKind.namespaced(API, "GitRepo");
    static final KubeKind CLUSTER = KubeKind.namespaced(API, "Cluster");
    static final KubeKind CLUSTER_GROUP = KubeKind.namespaced(API, "ClusterGroup");
    static final KubeKind BUNDLE_DEPLOYMENT = KubeKind.namespaced(API, "BundleDeployment");

    /** The key of a HelmOp's Secret that lets Fleet use a registry without TLS. */
    static final String PLAIN_HTTP_KEY = "basicHTTP";

    /** A digest of the spec. Fleet copies this label to the BundleDeployments that it makes of that spec. */
    static final String SPEC = "trimtab.dev/spec";

    private static final String TARGET_VALUES = "/targets/0/helm/values";

    private final Owner owner;
    private final String workspace;
    private final boolean correctsDrift;

    FleetObjects(Owner owner, String workspace, boolean correctsDrift) {
        this.owner = owner;
        this.workspace = workspace;
        this.correctsDrift = correctsDrift;
    }

    /**
     * Without any values, Fleet's upgrade keeps the previous ones. So a HelmOp that has had values gets an empty {@code global}. If the
     * chart's schema refuses that and nothing else, it has passed the defaults, and is skipped for this spec.
     *
     * @param secretVersion changes with its Secret; empty without one
     * @param present the manager's HelmOp, or an empty object
     */
    ObjectNode helmOp(
            ReleaseSpec release,
            String valuesKey,
            String secretVersion,
            JsonNode present,
            List<ObjectNode> deployments) {
        ObjectNode object = helmOp(release, release.values(), valuesKey);
        ObjectNode spec = object.withObjectProperty("spec");
        Predicate<JsonNode> isPresent =
                one -> present.at("/spec/labels").path(SPEC).asText().equals(Owner.digest(one + secretVersion));
        if (hasValues(present) && !hasValues(object) && !isPresent.test(spec)) {
            spec.withObject(TARGET_VALUES).putObject("global");
            ObjectNode unchecked = spec.deepCopy();
            unchecked.withObjectProperty("helm").put("skipSchemaValidation", true);
            if (isPresent.test(unchecked)
                    || (isPresent.test(spec) && FleetStatus.refusesOnlyGlobal(present, deployments))) {
                spec.setAll(unchecked);
            }
        }
        String digest = Owner.digest(spec + secretVersion);
        spec.putObject("labels").put(SPEC, digest);
        return object;
    }

    private static boolean hasEmptyMap(JsonNode values) {
        return values.isObject() && (values.isEmpty() || values.valueStream().anyMatch(FleetObjects::hasEmptyMap));
    }

    private static boolean hasValues(JsonNode helmOp) {
        return helmOp.at("/spec/helm").has("values")
                || helmOp.at("/spec/helm").has("valuesFrom")
                || helmOp.path("spec").at(TARGET_VALUES).isObject();
    }

    /** Not the HelmOp's name: Fleet copies the Secret to where it keeps the plain values under that name. */
    String secretName(String id) {
        return owner.name(id) + "-values";
    }

    private ObjectNode helmOp(ReleaseSpec release, Values values, String valuesKey) {
        ObjectNode object = targeted(HELM_OP, release);
        ObjectNode spec = object.withObjectProperty("spec").put("defaultNamespace", release.namespace());
        ChartRef chart = release.chart();
        // Without disablePreProcess, Fleet would take ${ } in a user's value for a template.
        ObjectNode helm = spec.putObject("helm")
                .put("releaseName", release.name())
                .put("version", release.version())
                .put("disablePreProcess", true);
        if (chart.isOci()) {
            helm.put("repo", chart.ociUrl());
        } else {
            helm.put("repo", chart.repository()).put("chart", chart.name());
        }
        if (!chart.credentials().isEmpty()) {
            spec.put("helmSecretName", chart.credentials());
        } else if (chart.isPlainHttp()) {
            spec.put("helmSecretName", secretName(release.id()));
        }
        ObjectNode plain = values.withoutSecrets();
        if (!plain.isEmpty()) {
            // Kubernetes replaces a list whole. Elsewhere it turns an emptied map into null, which removes defaults.
            spec.withObject(hasEmptyMap(plain) ? TARGET_VALUES : "/helm/values").setAll(plain);
        }
        if (!values.secrets().isEmpty()) {
            String secret = secretName(release.id());
            spec.putArray("downstreamResources")
                    .addObject()
                    .put("kind", "Secret")
                    .put("name", secret);
            helm.putArray("valuesFrom")
                    .addObject()
                    .putObject("secretKeyRef")
                    .put("name", secret)
                    .put("namespace", release.namespace())
                    .put("key", valuesKey);
        }
        return object;
    }

    /** Has the secret values, which Fleet copies to the cluster, and the choice of plain HTTP. Empty if the release needs neither. */
    Optional<ObjectNode> secret(ReleaseSpec release, Values values, String valuesKey) {
        ObjectNode secret = KubeKind.SECRET.object(workspace, secretName(release.id()), owner.labels());
        ObjectNode data = secret.putObject("data");
        if (!values.secrets().isEmpty()) {
            data.put(valuesKey, Values.base64(values.secrets().toString()));
        }
        if (release.chart().isPlainHttp() && release.chart().credentials().isEmpty()) {
            data.put(PLAIN_HTTP_KEY, Values.base64("true"));
        }
        return data.isEmpty() ? Optional.empty() : Optional.of(secret);
    }

    ObjectNode gitRepo(ReleaseSpec release) {
        ObjectNode object = targeted(GIT_REPO, release);
        ChartRef chart = release.chart();
        ObjectNode spec = object.withObjectProperty("spec")
                .put("repo", chart.repository())
                .put("revision", chart.tagPrefix() + release.version())
                .put("targetNamespace", release.namespace());
        spec.putArray("paths").add(chart.path());
        if (!chart.credentials().isEmpty()) {
            spec.put("clientSecretName", chart.credentials());
        }
        object.withObject("/metadata/labels").put(SPEC, Owner.digest(spec.toString()));
        return object;
    }

    private ObjectNode targeted(KubeKind kind, ReleaseSpec release) {
        ObjectNode object = kind.object(workspace, owner.name(release.id()), owner.labels());
        ObjectNode spec = object.putObject("spec");
        spec.putArray("targets").addObject().put("clusterName", owner.cluster());
        if (correctsDrift) {
            spec.putObject("correctDrift").put("enabled", true);
        }
        return object;
    }

    /** @param group an entry of {@code /cluster-group} */
    ObjectNode clusterGroup(JsonNode group) {
        ObjectNode object =
                CLUSTER_GROUP.object(workspace, owner.name(group.path("name").asText()), owner.labels());
        ObjectNode selector = object.putObject("spec").putObject("selector");
        for (JsonNode term : group.path("selector")) {
            ObjectNode expression = selector.withArrayProperty("matchExpressions")
                    .addObject()
                    .put("key", term.path("label").asText());
            expression.put("operator", term.has("value") ? "In" : "Exists");
            if (term.has("value")) {
                expression.set("values", term.path("value"));
            }
        }
        return object;
    }
}
