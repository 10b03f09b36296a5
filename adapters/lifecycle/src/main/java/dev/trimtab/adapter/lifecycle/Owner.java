package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The labels by which the adapter finds its own objects and releases. It never changes one without them. */
record Owner(TargetId target, String cluster) {
    static final String TARGET = "trimtab.dev/target";
    static final String CLUSTER = "trimtab.dev/cluster";
    /** A digest of what Trimtab wrote last. An object that differs although its digest is the wanted one has drifted. */
    static final String DIGEST = "trimtab.dev/digest";

    private static final int NAME_MAX = 40;

    Map<String, String> labels() {
        return cluster.isEmpty() ? Map.of(TARGET, label(target)) : Map.of(TARGET, label(target), CLUSTER, cluster);
    }

    String selector() {
        return new TreeMap<>(labels())
                .entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(","));
    }

    boolean owns(JsonNode object) {
        JsonNode labels = object.at("/metadata/labels");
        return labels().entrySet().stream()
                .allMatch(label -> labels.path(label.getKey()).asText().equals(label.getValue()));
    }

    /** Whether an object has the labels of another target. This target's users may not learn its name. */
    boolean isOfOtherTarget(JsonNode object) {
        return Optional.ofNullable(object.at("/metadata/labels").path(TARGET).textValue())
                .filter(other -> !other.equals(label(target)))
                .isPresent();
    }

    /** A target's name may end with a dot or a dash; the value of a label may not. */
    private static String label(TargetId target) {
        return target.value().matches("[a-z0-9](.*[a-z0-9])?") ? target.value() : digest(target.value());
    }

    /** A name for an object that is unique for target, cluster and id, and short enough for the names that Fleet derives from it. */
    String name(String id) {
        String readable = (cluster.isEmpty() ? id : cluster + "-" + id).replace('.', '-');
        return readable.substring(0, Math.min(readable.length(), NAME_MAX)) + "-"
                + digest(target + "/" + cluster + "/" + id).substring(0, 10);
    }

    static String digest(String text) {
        return Hashing.sha256()
                .hashString(text, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 32);
    }
}
