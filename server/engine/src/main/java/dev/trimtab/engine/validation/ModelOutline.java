package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModuleInfo;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts about a model that a server needs even if no target has it. The build records them for the included models.
 *
 * @param modules the implemented ones, by name
 * @param warnings what the modules probably do not mean as it is read, and what was left out; one sentence each
 * @param referredModels the names of the models whose targets its leaves can refer to, sorted
 */
public record ModelOutline(List<ModuleInfo> modules, List<String> warnings, List<String> referredModels) {
    public ModelOutline {
        modules = List.copyOf(modules);
        warnings = List.copyOf(warnings);
        referredModels = List.copyOf(referredModels);
    }

    static ModelOutline of(LoadedModel model, Validator validator) {
        return new ModelOutline(
                model.modules(),
                Stream.concat(model.warnings().stream(), validator.warnings().stream())
                        .distinct()
                        .toList(),
                validator.links().referredModels());
    }
}
