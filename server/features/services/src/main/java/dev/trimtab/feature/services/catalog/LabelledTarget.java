package dev.trimtab.feature.services.catalog;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What services need to know of an entry of {@code /system/targets/target}. */
public record LabelledTarget(TargetId id, ModelId model, Map<String, String> labels) {

    record Label(String name, String value) {}

    /** As it is configured. An entry of a draft may not name its model yet. */
    record Entry(TargetId name, String model, String version, List<Label> labels) {
        Stream<LabelledTarget> ifComplete() {
            return model.isEmpty() || version.isEmpty()
                    ? Stream.empty()
                    : Stream.of(new LabelledTarget(
                            name,
                            new ModelId(model, version),
                            labels.stream().collect(Collectors.toUnmodifiableMap(Label::name, Label::value))));
        }
    }

    /** A target without the label is an enterprise of its own. */
    public String enterprise() {
        return labels.getOrDefault("enterprise", id.value());
    }
}
