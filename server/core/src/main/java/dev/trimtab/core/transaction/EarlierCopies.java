package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Tells whoever marks secrets where their values are already, beyond the server's reach. Tells whoever takes marks back where the values will go. */
record EarlierCopies(Models models, Targets targets, AdmissionChain admission, Authorizer authorizer) {

    /** @param system null if the command does not change it */
    CommitResult addTo(CommitResult result, Principal author, Candidate.@Nullable Part system) {
        if (system == null) {
            return result;
        }
        var catalog = new ModelCatalog(models.system());
        var touched = catalog.touched(
                system.edits(), Set.of(), system.tip().getRootNode().dataAfter());
        if (touched.isEmpty()
                || !authorizer.decide(author, Action.READ, TargetId.SYSTEM).allows(Path.ROOT)) {
            return result;
        }
        NormalizedNode before = system.tip().getRootNode().dataBefore();
        NormalizedNode after = system.tip().getRootNode().dataAfter();
        List<TargetId> marked = users(touched.stream().filter(id -> marksMore(catalog, id, before, after)));
        List<TargetId> unmarked = users(touched.stream().filter(id -> marksMore(catalog, id, after, before)));
        Stream<DestructiveEffect> effects = admission.effectsOfUnmarking(unmarked).stream()
                .map(text -> new DestructiveEffect(
                        TargetId.SYSTEM, "", "", DestructiveEffect.Kind.REPLACE, ModelCatalog.MODELS, text));
        return result.withNotices(result.notices().withWarnings(admission.copiesOf(marked)))
                .withEffects(Stream.concat(result.effects().stream(), effects).toList());
    }

    private List<TargetId> users(Stream<ModelId> ids) {
        return ids.flatMap(id ->
                        targets.all().stream().filter(view -> view.model().id().equals(id)))
                .map(view -> view.snapshot().target())
                .toList();
    }

    private boolean marksMore(
            ModelCatalog catalog, ModelId id, @Nullable NormalizedNode from, @Nullable NormalizedNode to) {
        Optional<SecretPaths> before = catalog.find(id, from).map(ModelSettings::secrets);
        Optional<SecretPaths> after = before.flatMap(_ -> catalog.find(id, to)).map(ModelSettings::secrets);
        return after.isPresent()
                && models.findLoaded(id)
                        .map(ServedModel::model)
                        .filter(model -> !model.secretsOf(after.get())
                                .beyond(model.secretsOf(before.orElseThrow()))
                                .isEmpty())
                        .isPresent();
    }
}
