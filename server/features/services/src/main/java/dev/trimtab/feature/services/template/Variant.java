package dev.trimtab.feature.services.template;

import dev.trimtab.model.ModelId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a rule or a pool is compiled for. A template has each of them once for every combination that its targets may have.
 *
 * @param models by the name of the target; only of those that it uses and that may have several
 * @param misfit why it cannot be compiled for them; null if it can. It is then a fault only where an instance needs it
 */
public record Variant(Map<String, ModelId> models, @Nullable Misfit misfit) {
    /** Of a template whose targets all have one version. */
    public static final Variant ONLY = new Variant(Map.of(), null);

    /** A line of a template that does not fit a version. */
    public record Misfit(int line, String reason) {}

    /** Whether it is the one for a target with this model. */
    public boolean isFor(String alias, ModelId model) {
        return models.getOrDefault(alias, model).equals(model);
    }
}
