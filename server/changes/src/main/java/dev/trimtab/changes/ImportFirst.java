package dev.trimtab.changes;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.WaiverHint;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.DryRunChanges;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.ResolvedEdit;
import dev.trimtab.southbound.service.PriorImports;
import dev.trimtab.southbound.service.PriorImports.Import;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports what a change refers to and only a device has, in a transaction before that change, or offers to. An undo of the change then gives
 * back what the device had. Source: ADR 153.
 */
public record ImportFirst(PriorImports imports, TransactionService transactions, ReadService reads) {
    public static final String COMMENT = "imported from the backend, for the next change";

    private static final int NAMED_MAX = 3;
    private static final String OFFER =
            " You can import that in the same step: use --import on the command line, or \"import\": true in the operation";

    /**
     * The dry run of a change on top of its imports.
     *
     * @param imported the edits of the imports, which the result's difference does not have
     */
    record Tried(CommitResult result, Map<TargetId, List<Edit>> imported) {}

    /**
     * Makes a dry run of both, and refuses what either would refuse.
     *
     * @param namesManaged whether its warning says that the imported places become managed. A way back has a list of its own for that
     */
    Tried tryOut(Command request, List<Import> all, boolean namesManaged) {
        if (request.is(Source.Trait.PROPOSES)) {
            throw needsSecondPerson(all);
        }
        CommitResult first =
                transactions.commit(command(request.principal(), all).asDryRun());
        if (first.objections().stream().anyMatch(Objection.Diverted.class::isInstance)) {
            throw needsSecondPerson(all);
        }
        List<Operation> both = new ArrayList<>(command(request.principal(), all).operations());
        int count = both.size();
        both.addAll(respelled(request, first.targets()));
        // Only an import may bring the violations that a device has.
        Map<TargetId, Lineage> lineages = all.stream()
                .filter(one -> !first.notices().brokenAt(one.target()).listed().isEmpty())
                .collect(Collectors.toMap(Import::target, Import::lineage));
        CommitResult whole;
        try {
            whole = transactions.commit(
                    new Command(request.principal(), both, request.comment(), "", request.expected(), true)
                            .withLineages(lineages));
        } catch (MistakesException e) {
            throw new MistakesException(
                    e.failure(),
                    Lists.transform(e.mistakes(), one -> one.numbered(number -> Math.max(0, number - count))));
        }
        lineages.keySet()
                .forEach(target -> requireNoMore(
                        target,
                        requireNonNull(first.targets().get(target)).model(),
                        first.notices().brokenAt(target),
                        whole.notices().brokenAt(target)));
        String consequence = namesManaged
                ? "is imported first, and managed from then on"
                : "is imported first, so that an undo can give it back";
        Map<TargetId, TargetChange> changes = new HashMap<>(whole.targets());
        first.targets()
                .forEach((target, imported) -> changes.put(
                        target, after(request, target, imported, whole.targets().get(target))));
        // The difference of both together lacks what the change deletes of the import.
        List<DestructiveEffect> effects = new ArrayList<>(whole.effects());
        effects.removeIf(one -> one.isReversible() && first.targets().containsKey(one.target()));
        first.targets().forEach((target, imported) -> {
            TargetSnapshot before = Nodes.written(present(request, target), imported.edits());
            TargetChange net = whole.targets().get(target);
            TargetSnapshot after = Nodes.written(present(request, target), net == null ? List.of() : net.edits());
            transactions.previews().between(request.principal(), before, after).stream()
                    .filter(DestructiveEffect::isReversible)
                    .forEach(effects::add);
        });
        return new Tried(
                whole.withTargets(changes)
                        .withEffects(effects)
                        .withNotices(whole.notices()
                                .withBroken(Map.of())
                                .withWarning(sentence(all, consequence) + enforcement(all))),
                Maps.transformValues(first.targets(), TargetChange::edits));
    }

    private static FailureException needsSecondPerson(List<Import> all) {
        return new Failure.FailedPrecondition(sentence(all, "has to be imported first, and that needs a second person")
                        + ": trimtab import " + all.getFirst().target() + " --path '"
                        + all.getFirst().places().getFirst() + "' --request-approval")
                .asException();
    }

    /** One command does not give its keys the spelling of the entries that it creates itself, as two do. */
    private List<Operation> respelled(Command request, Map<TargetId, TargetChange> imports) {
        Map<TargetId, TargetSnapshot> imported = new HashMap<>();
        imports.forEach((target, change) -> Optional.of(present(request, target))
                .filter(present -> present.model().root().hasSpellings())
                .ifPresent(present -> imported.put(target, Nodes.written(present, change.edits()))));
        return request.operations().stream()
                .map(one -> imported.containsKey(one.target())
                        ? ResolvedEdit.respelled(one, requireNonNull(imported.get(one.target())))
                        : one)
                .toList();
    }

    private TargetSnapshot present(Command request, TargetId target) {
        return reads.read(request.principal(), Action.READ, target).view().snapshot();
    }

    /** Refuses the violations that the change adds to those of its import. */
    private static void requireNoMore(TargetId target, ModelId model, BrokenRules imported, BrokenRules both) {
        List<Violation> added = both.listed().stream()
                .filter(one -> both.counts().getOrDefault(one.rule(), 0)
                        > imported.counts().getOrDefault(one.rule(), 0))
                .filter(one -> !imported.listed().contains(one))
                .map(one -> one.rule().contains(":")
                        ? WaiverHint.addTo(one.violation(), model, one.rule())
                        : one.violation())
                .toList();
        if (!added.isEmpty()) {
            throw new Failure.Invalid(target, added).asException();
        }
    }

    /** The difference between the configuration after an import and that after both. */
    private TargetChange after(Command request, TargetId target, TargetChange imported, @Nullable TargetChange both) {
        TargetSnapshot present = present(request, target);
        TargetSnapshot before = Nodes.written(present, imported.edits());
        TargetSnapshot after = Nodes.written(present, both == null ? List.of() : both.edits());
        List<Edit> edits = DryRunChanges.withSecrets(
                TreeEdits.edits(present.model(), before.root(), after.root()),
                before,
                request.operations().stream()
                        .filter(one -> !(one instanceof Operation.Require)
                                && one.target().equals(target))
                        .toList(),
                reads.read(request.principal(), Action.READ, target).visibility());
        Set<Path> merged = request.operations().stream()
                .filter(one -> one instanceof Operation.Values && one.target().equals(target))
                .map(one -> PathResolver.resolve(present.model(), before.canonical(one.path())))
                .filter(list -> Meanings.keepsOrder(
                        list.schema(),
                        LeafLists.values(list.schema(), before.read(list.id()).orElse(null)),
                        LeafLists.values(list.schema(), after.read(list.id()).orElse(null))))
                .map(Instance::path)
                .collect(Collectors.toSet());
        return new TargetChange(imported.model(), imported.revision(), edits).with(Lineage.NONE.merging(merged));
    }

    /**
     * The transaction of some imports.
     *
     * @param request the change that is to follow, with the revisions that the imports have led to
     */
    record Committed(Command request, List<String> notices) {}

    /** Commits the imports with some records, unless the change would be refused after them. */
    Committed commit(Command request, List<Import> all, List<RecordChange> records, BooleanSupplier abandoned) {
        transactions.requireConsent(
                request.principal(),
                request.terms().consent(),
                tryOut(request, all, false).result().effects());
        CommitResult result = imports.commit(
                all, () -> transactions.commit(command(request.principal(), all).with(records), abandoned));
        Map<TargetId, Revision> expected = new HashMap<>(request.expected());
        result.revisions().forEach(expected::replace);
        return new Committed(
                request.expecting(expected),
                List.of(sentence(all, "was imported first, as transaction " + result.index()) + enforcement(all)));
    }

    /** Names the harm of an import at a device that others configure too. */
    private static String enforcement(List<Import> all) {
        return all.stream()
                .filter(Import::isEnforced)
                .findFirst()
                .map(one ->
                        ". With the drift policy correct, Trimtab reverts what others change in what is imported. To prevent that: trimtab set -t system '/system/targets/target[name="
                                + one.target() + "]/connection/drift' report")
                .orElse("");
    }

    private static Command command(Principal principal, List<Import> all) {
        return new Command(
                        principal,
                        all.stream().flatMap(one -> one.operations().stream()).toList(),
                        COMMENT,
                        "",
                        all.stream().collect(Collectors.toMap(Import::target, Import::revision)),
                        false)
                .withLineages(all.stream().collect(Collectors.toMap(Import::target, Import::lineage)));
    }

    /** Offers an import if the devices have what some operations refer to. */
    Optional<ImportOffer> offer(Principal principal, List<Operation> operations) {
        return Optional.of(imports.offers(principal, operations))
                .filter(all -> !all.isEmpty())
                .map(all -> new ImportOffer(
                        sentence(all, "is on the device, and not in the configuration") + "." + OFFER,
                        all.stream()
                                .flatMap(one -> one.places().stream()
                                        .map(place -> new Failure.FailedPrecondition.Place(one.target(), place)))
                                .toList()));
    }

    /** Refuses the deletes of what only a device has, since the device would keep that. Source: ADR 240. */
    void requireNoIdleDelete(Principal principal, List<Operation> all, Predicate<Operation> imported) {
        offer(principal, imports.idleDeletes(principal, all, imported.negate())).ifPresent(offer -> {
            throw new RefusedEditsException(new Failure.FailedPrecondition(offer.sentence()), List.of(), offer);
        });
    }

    /** Such as {@code /a[b=c] of leaf-1 (and 11 more) is imported}. */
    private static String sentence(List<Import> all, String predicate) {
        List<String> places = all.stream()
                .flatMap(one -> one.places().stream().map(place -> place + " of " + one.target()))
                .toList();
        return places.getFirst() + " " + predicate
                + (places.size() == 1
                        ? ""
                        : "; the same holds for "
                                + (places.size() <= NAMED_MAX
                                        ? String.join(" and ", places.subList(1, places.size()))
                                        : places.size() - 1 + " more"));
    }
}
