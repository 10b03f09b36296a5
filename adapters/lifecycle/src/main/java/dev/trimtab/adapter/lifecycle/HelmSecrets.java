package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The Secrets in which Helm keeps the revisions of one release that still count.
 *
 * @param all the oldest first
 */
record HelmSecrets(List<ObjectNode> all) {
    private static final String REVISIONS = "owner=helm,status!=superseded,";

    /** @param id see {@link ReleaseSpec#id} */
    static HelmSecrets read(KubeClient client, String id) throws BackendException {
        String selector = REVISIONS + "status!=uninstalled,name=" + ReleaseSpec.name(id);
        return new HelmSecrets(client.list(KubeKind.SECRET, ReleaseSpec.namespace(id), selector).stream()
                .sorted(Comparator.comparingInt(
                        secret -> secret.at("/metadata/labels/version").asInt()))
                .toList());
    }

    /** The ids of all releases of a cluster that have the owner's labels. */
    static Set<String> labelled(KubeClient client, Owner owner) throws BackendException {
        return client.list(KubeKind.SECRET, "", REVISIONS + owner.selector()).stream()
                .map(secret -> secret.at("/metadata/namespace").asText() + "." + label(secret, "name"))
                .collect(Collectors.toCollection(HashSet::new));
    }

    static String label(JsonNode secret, String name) {
        return secret.at("/metadata/labels").path(name).asText();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** The number of the newest revision; 0 if there is none. */
    int lastNumber() {
        return isEmpty() ? 0 : all.getLast().at("/metadata/labels/version").asInt();
    }

    /** The revision that runs, or the last one if none does. */
    HelmRevision inEffect() throws BackendRefusedException {
        return HelmRevision.read(deployed().orElseGet(all::getLast));
    }

    /** Of the chart; empty if no revision is deployed. */
    String runningVersion() throws BackendRefusedException {
        return deployed().isPresent() ? inEffect().version() : "";
    }

    private Optional<ObjectNode> deployed() {
        return all.reversed().stream()
                .filter(secret -> label(secret, "status").equals("deployed"))
                .findFirst();
    }
}
