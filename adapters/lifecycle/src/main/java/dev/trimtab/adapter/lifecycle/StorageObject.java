package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An object in a release's manifest whose deletion destroys data that no undo brings back. Helm deletes what an upgrade no longer renders,
 * unless the object in the cluster has the resource policy {@code keep}. An uninstall goes by the manifest, so that policy does not stop it.
 *
 * @param namespace empty for a kind that has none
 */
record StorageObject(KubeKind kind, String namespace, String name) {
    static final KubeKind CRD =
            new KubeKind("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions", false);

    private static final KubeKind CLAIM = KubeKind.namespaced("v1", "PersistentVolumeClaim");
    private static final List<KubeKind> KINDS =
            List.of(CLAIM, new KubeKind("v1", "PersistentVolume", "persistentvolumes", false), KubeKind.NAMESPACE, CRD);
    private static final String POLICY = "helm.sh/resource-policy";

    /** Returns empty for another kind of object, and for one whose chart sets a resource policy itself. */
    static Optional<StorageObject> of(JsonNode object, String releaseNamespace) {
        return KINDS.stream()
                .filter(kind -> kind.kind().equals(object.path("kind").asText())
                        && kind.apiVersion().equals(object.path("apiVersion").asText())
                        && !object.at("/metadata/annotations").has(POLICY))
                .findFirst()
                .map(kind -> new StorageObject(
                        kind,
                        kind.isNamespaced() ? object.at("/metadata/namespace").asText(releaseNamespace) : "",
                        object.at("/metadata/name").asText()));
    }

    /** Says whether the object stays if the next upgrade drops it. The owner's labels let {@link #leftBehind} find it then. */
    void keep(KubeClient client, Owner owner, boolean stays) throws BackendException {
        if (client.get(kind, namespace, name).isEmpty()) {
            return;
        }
        Map<String, @Nullable String> policy = new HashMap<>();
        policy.put(POLICY, stays ? "keep" : null);
        client.mark(kind, namespace, name, new HashMap<String, @Nullable String>(owner.labels()), policy);
    }

    /** Names the volume claims that have outlasted an upgrade and that their releases do not use. */
    static List<String> leftBehind(KubeClient client, Owner owner) throws BackendException {
        List<String> names = new ArrayList<>();
        for (JsonNode claim : client.list(CLAIM, "", owner.selector())) {
            JsonNode annotations = claim.at("/metadata/annotations");
            String id = annotations.path("meta.helm.sh/release-namespace").asText() + "."
                    + annotations.path("meta.helm.sh/release-name").asText();
            var found = new StorageObject(
                    CLAIM,
                    claim.at("/metadata/namespace").asText(),
                    claim.at("/metadata/name").asText());
            HelmSecrets release = HelmSecrets.read(client, id);
            if (!claim.path("metadata").has("deletionTimestamp")
                    && (release.isEmpty() || !release.inEffect().storage().contains(found))) {
                names.add("volume claim " + found.namespace() + "/" + found.name());
            }
        }
        return names;
    }
}
