package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.tree.Edit;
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
        NormalizedNode before = system.tip().getRootNode().dataBefore();
        NormalizedNode after = system.tip().getRootNode().dataAfter();
        List<TargetId> marked = withMoreMarks(author, system.edits(), before, after);
        return result.withNotices(
                result.notices().withWarnings(marked.isEmpty() ? List.of() : admission.copiesOf(marked)));
    }

    /** The effects of the marks that a change of {@code system} takes back. */
    List<DestructiveEffect> effects(Principal author, Candidate.Part system) {
        var root = system.tip().getRootNode();
        return ofUnmarking(withMoreMarks(author, system.edits(), root.dataAfter(), root.dataBefore()))
                .toList();
    }

    /** The effects of the marks that a change set or a change request takes back. */
    Stream<DestructiveEffect> of(Principal reader, Preview preview) {
        TargetChange change = preview.changes().get(TargetId.SYSTEM);
        return change == null
                ? Stream.empty()
                : preview.targets().getOrDefault(TargetId.SYSTEM, Optional.empty()).stream()
                        .flatMap(after -> ofUnmarking(withMoreMarks(
                                reader,
                                change.edits(),
                                after.root(),
                                targets.require(TargetId.SYSTEM).snapshot().root())));
    }

    private Stream<DestructiveEffect> ofUnmarking(List<TargetId> unmarked) {
        return unmarked.isEmpty()
                ? Stream.empty()
                : admission.effectsOfUnmarking(unmarked).stream()
                        .map(text -> new DestructiveEffect(
                                TargetId.SYSTEM, "", "", DestructiveEffect.Kind.REPLACE, ModelCatalog.MODELS, text));
    }

    /** The targets whose models have marks in one configuration of {@code system} that they lack in another. */
    private List<TargetId> withMoreMarks(
            Principal reader, List<Edit> edits, @Nullable NormalizedNode from, @Nullable NormalizedNode to) {
        var catalog = new ModelCatalog(models.system());
        return catalog.touched(edits, Set.of(), to).stream()
                .filter(id -> marksMore(catalog, id, from, to)
                        && authorizer
                                .decide(reader, Action.READ, TargetId.SYSTEM)
                                .allows(Path.ROOT))
                .flatMap(id ->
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
