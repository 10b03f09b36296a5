package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.LoadedModel;
import java.util.List;
import java.util.stream.Stream;

/** A loaded model with its compiled constraints. */
public record ServedModel(LoadedModel model, Validator validator) {
    public static ServedModel of(LoadedModel model) {
        return new ServedModel(model, Validator.compile(model));
    }

    /** What the modules probably do not mean as it is read, one sentence each. */
    public List<String> warnings() {
        return Stream.concat(model.warnings().stream(), validator.warnings().stream())
                .toList();
    }
}
