package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells whoever marks secrets where their values are already, beyond the server's reach. */
record EarlierCopies(Models models, Targets targets, AdmissionChain admission, Authorizer authorizer) {

    /** @param system null if the command does not change it */
    CommitResult addTo(CommitResult result, Principal author, Candidate.@Nullable Part system) {
        if (system == null) {
            return result;
        }
        var catalog = new ModelCatalog(models.system());
        Set<ModelId> marked = catalog
                .touched(system.edits(), Set.of(), system.tip().getRootNode().dataAfter())
                .stream()
                .filter(id -> marksMore(catalog, id, system))
                .collect(Collectors.toSet());
        if (marked.isEmpty()
                || !authorizer.decide(author, Action.READ, TargetId.SYSTEM).allows(Path.ROOT)) {
            return result;
        }
        List<TargetId> users = targets.all().stream()
                .filter(view -> marked.contains(view.model().id()))
                .map(view -> view.snapshot().target())
                .toList();
        return result.withNotices(result.notices().withWarnings(admission.copiesOf(users)));
    }

    private boolean marksMore(ModelCatalog catalog, ModelId id, Candidate.Part system) {
        Optional<SecretPaths> before =
                catalog.find(id, system.tip().getRootNode().dataBefore()).map(ModelSettings::secrets);
        Optional<SecretPaths> after = before.flatMap(
                        _ -> catalog.find(id, system.tip().getRootNode().dataAfter()))
                .map(ModelSettings::secrets);
        return after.isPresent()
                && models.findLoaded(id)
                        .map(ServedModel::model)
                        .filter(model -> !model.secretsOf(after.get())
                                .beyond(model.secretsOf(before.orElseThrow()))
                                .isEmpty())
                        .isPresent();
    }
}
