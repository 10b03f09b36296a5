package dev.trimtab.adapter.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A kind of Kubernetes objects.
 *
 * @param apiVersion such as {@code v1} or {@code apps/v1}
 * @param plural its name in URLs
 */
public record KubeKind(String apiVersion, String kind, String plural, boolean isNamespaced) {
    public static final KubeKind NAMESPACE = new KubeKind("v1", "Namespace", "namespaces", false);
    public static final KubeKind SECRET = namespaced("v1", "Secret");

    /** A namespaced kind whose plural ends in a plain s. */
    public static KubeKind namespaced(String apiVersion, String kind) {
        return new KubeKind(apiVersion, kind, kind.toLowerCase(Locale.ROOT) + "s", true);
    }

    /**
     * An object of this kind with nothing but its metadata.
     *
     * @param namespace ignored for a kind that has none
     */
    public ObjectNode object(String namespace, String name, Map<String, String> labels) {
        ObjectNode object = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", apiVersion)
                .put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (isNamespaced) {
            metadata.put("namespace", namespace);
        }
        new TreeMap<>(labels)
                .forEach((key, value) -> metadata.withObjectProperty("labels").put(key, value));
        return object;
    }
}
