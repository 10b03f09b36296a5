package dev.trimtab.feature.services.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What services need to know of an entry of {@code /system/targets/target}. */
public record LabelledTarget(TargetId id, ModelId model, Map<String, String> labels) {

    /** Empty for an entry of a draft that does not name its model yet. */
    static Optional<LabelledTarget> of(JsonNode json) {
        if (!json.has("model") || !json.has("version")) {
            return Optional.empty();
        }
        return Optional.of(new LabelledTarget(
                new TargetId(json.path("name").asText()),
                new ModelId(json.path("model").asText(), json.path("version").asText()),
                json.path("label")
                        .valueStream()
                        .collect(Collectors.toUnmodifiableMap(
                                label -> label.path("name").asText(),
                                label -> label.path("value").asText()))));
    }

    /** A target without the label is an enterprise of its own. */
    public String enterprise() {
        return labels.getOrDefault("enterprise", id.value());
    }
}
