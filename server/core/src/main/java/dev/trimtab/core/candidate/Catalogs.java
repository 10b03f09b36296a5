package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Violation;
import java.util.List;

/** The catalogs of models and targets in {@code system}, with the plugins and the policy. Thread-safe. */
public record Catalogs(
        Models models,
        Plugins plugins,
        ModelCatalog added,
        TargetCatalog targets,
        ModelBounds bounds,
        Authorizer authorizer) {
    public static Catalogs of(Models models, Plugins plugins, ModelBounds bounds, Authorizer authorizer) {
        var system = models.system();
        return new Catalogs(models, plugins, new ModelCatalog(system), new TargetCatalog(system), bounds, authorizer);
    }

    /** For one candidate. */
    ModelChanges changes(Answers answers, List<Violation> violations) {
        return new ModelChanges(models, added, bounds, answers, violations);
    }
}
