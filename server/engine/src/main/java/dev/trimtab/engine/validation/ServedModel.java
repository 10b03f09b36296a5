package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.model.ModelDescription;
import java.util.List;
import java.util.stream.Stream;

/** A loaded model with its compiled constraints. */
public record ServedModel(LoadedModel model, Validator validator) {
    public static ServedModel of(LoadedModel model) {
        return new ServedModel(model, Validator.compile(model));
    }

    /**
     * Loads a model and compiles its constraints.
     *
     * @throws ModelLoadException with the faults of all steps
     */
    public static ServedModel load(ModelDescription description, LoadChecks checks) {
        var omissions = new Omissions();
        LoadedModel model = LoadedModel.load(description, checks, omissions);
        Validator validator = Validator.compile(model, omissions);
        ModelLoadException.refuseFaults(description, omissions);
        return new ServedModel(model, validator);
    }

    /** What the modules probably do not mean as it is read, and what was left out; one sentence each. */
    public List<String> warnings() {
        return Stream.concat(model.warnings().stream(), validator.warnings().stream())
                .distinct()
                .toList();
    }
}
