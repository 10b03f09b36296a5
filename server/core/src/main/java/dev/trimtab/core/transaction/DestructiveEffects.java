package dev.trimtab.core.transaction;

import com.google.common.collect.Maps;
import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the destructive effects of commands, and decides who may read them. Thread-safe. Source: ADR 86. */
final class DestructiveEffects {

    private final Targets targets;
    private final Authorizer authorizer;
    private final AdmissionChain admission;
    private final EarlierCopies copies;
    private volatile @Nullable EffectSource source;

    DestructiveEffects(Targets targets, Authorizer authorizer, AdmissionChain admission, EarlierCopies copies) {
        this.admission = admission;
        this.copies = copies;
        this.targets = targets;
        this.authorizer = authorizer;
    }

    void askOf(EffectSource backends) {
        source = backends;
    }

    @Nullable EffectSource source() {
        return source;
    }

    /** Warns of the targets whose backends are held. An import has nothing to send. */
    CommitResult withHolds(Command command, CommitResult result) {
        EffectSource backends = source;
        List<String> held = result.targets().keySet().stream()
                .filter(target -> backends != null
                        && backends.isHeld(target)
                        && command.lineageAt(target).importedFrom() == null)
                .map(TargetId::value)
                .sorted()
                .toList();
        return held.isEmpty()
                ? result
                : result.withNotices(result.notices()
                        .withWarning("the backend of " + held.getFirst()
                                + (held.size() > 1 ? " (and " + (held.size() - 1) + " more)" : "")
                                + " is held, and gets nothing yet. A SIM card or an account that you suspend or remove still works there, unless your change is reported as applied. See 'trimtab targets "
                                + held.getFirst() + "'"));
    }

    boolean arePossible(Map<TargetId, TargetChange> changes) {
        EffectSource backends = source;
        return changes.entrySet().stream()
                .anyMatch(change -> change.getKey().equals(TargetId.SYSTEM)
                        || admission.knowsEffectsIn(change.getValue().model())
                        || (backends != null && backends.mayHaveEffects(change.getKey()))
                        || deletesAtBackend(change.getKey(), change.getValue().edits()));
    }

    private boolean deletesAtBackend(TargetId target, List<Edit> edits) {
        return hasBackends(target) && edits.stream().anyMatch(TargetChange::mayDelete);
    }

    private boolean asksBackends(Command command, Candidate.Part part) {
        EffectSource backends = source;
        TargetId target = part.tree().target();
        return backends != null
                && (backends.mayHaveEffects(target)
                        || (part.migrated().isEmpty()
                                && deletesAtBackend(target, part.edits())
                                && backends.mayHaveEffects(part.before(), part.after(), change(command, part))));
    }

    boolean hasBackends(TargetId target) {
        return !targets.backends(target).isEmpty();
    }

    /** Whether the effects of a part have to be found outside the committer. New entries in {@code system}, such as targets, have none. */
    boolean arePossibleAtBackends(Command command, Candidate.Part part) {
        return part.tree().target().equals(TargetId.SYSTEM)
                ? !part.edits().stream().allMatch(DestructiveEffects::addsEntry)
                : asksBackends(command, part) || (source != null && promisesUndo(command, part));
    }

    private boolean promisesUndo(Command command, Candidate.Part part) {
        TargetId target = part.tree().target();
        Lineage lineage = command.lineageAt(target);
        return (lineage.is(Lineage.Mark.TIMED) || lineage.is(Lineage.Mark.VERIFIED))
                && part.migrated().isEmpty()
                && !target.equals(TargetId.SYSTEM)
                && !targets.backends(target).isEmpty();
    }

    private static boolean addsEntry(Edit edit) {
        return edit.before() == null
                && !edit.path().isRoot()
                && !edit.path().elements().getLast().keys().isEmpty();
    }

    boolean hasUnknownBackend(TargetId target) {
        EffectSource backends = source;
        return backends != null && backends.hasUnknownBackend(target);
    }

    /** The effects that features name in a part. It calls no backend. */
    List<DestructiveEffect> ofFeatures(Command command, Candidate.Part part) {
        return isKnownToFeatures(part) ? admission.effects(trees(part), change(command, part)) : List.of();
    }

    boolean onlySuspends(Command command, Candidate.Part part) {
        return isKnownToFeatures(part) && admission.onlySuspends(change(command, part));
    }

    private boolean isKnownToFeatures(Candidate.Part part) {
        return part.migrated().isEmpty()
                && admission.knowsEffectsIn(part.tree().served().model().id());
    }

    private static SnapshotChange trees(Candidate.Part part) {
        return new SnapshotChange(part.before(), part.after());
    }

    private static TargetChange change(Command command, Candidate.Part part) {
        return part.change().with(command.lineageAt(part.tree().target()));
    }

    /** The operations that make a difference once more. */
    static List<Operation> operations(Map<TargetId, TargetChange> changes) {
        return changes.entrySet().stream()
                .filter(change -> change.getValue().migrated().isEmpty())
                .flatMap(change -> change.getValue().edits().stream().map(edit -> Operation.of(change.getKey(), edit)))
                .toList();
    }

    /** The effects of each removal of a target that a command may lead to. Once it is committed, the adapters are gone. */
    Map<TargetId, List<DestructiveEffect>> ofPossibleRemovals(Command command) {
        EffectSource backends = source;
        List<Path> dropped = command.operations().stream()
                .filter(operation -> operation.target().equals(TargetId.SYSTEM))
                .filter(operation -> operation instanceof Operation.Delete || operation instanceof Operation.Replace)
                .map(Operation::path)
                .toList();
        if (backends == null || dropped.isEmpty()) {
            return Map.of();
        }
        Map<TargetId, List<DestructiveEffect>> effects = new HashMap<>();
        for (TargetView view : targets.all()) {
            TargetId target = view.snapshot().target();
            if (backends.mayHaveEffects(target) && dropped.stream().anyMatch(path -> mayCover(path, target))) {
                effects.put(
                        target,
                        backends.ofRemoval(
                                view.snapshot(), command.isUndoAtBackends(), command.confirmation() != null));
            }
        }
        return effects;
    }

    /** Whether a path is at or above a target's entry in {@code system}, as far as its depth and keys tell. */
    private static boolean mayCover(Path path, TargetId target) {
        List<PathElement> elements = path.elements();
        return elements.size() < 3
                || (elements.size() == 3
                        && elements.getLast().keys().values().stream()
                                .allMatch(key -> key.equals(target.value()) || key.equals(PathElement.ANY)));
    }

    /** @param removals what {@link #ofPossibleRemovals} has said */
    List<DestructiveEffect> of(
            Command command, Map<TargetId, Candidate.Part> parts, Map<TargetId, List<DestructiveEffect>> removals) {
        EffectSource backends = source;
        Candidate.Part system = parts.get(TargetId.SYSTEM);
        List<DestructiveEffect> effects = new ArrayList<>();
        (parts.size() > 1 ? new TreeMap<>(parts) : parts).forEach((target, part) -> {
            if (system != null && !target.equals(TargetId.SYSTEM) && !isConfigured(target, system)) {
                effects.addAll(removals.getOrDefault(target, List.of()));
                return;
            }
            effects.addAll(ofFeatures(command, part));
            if (backends != null && promisesUndo(command, part)) {
                effects.addAll(backends.ofPromisedUndo(part.before(), change(command, part)));
            }
            if (backends != null && asksBackends(command, part)) {
                Lineage lineage = change(command, part).lineage();
                effects.addAll(part.migrated()
                        .map(migration -> backends.ofMigration(target, migration, lineage))
                        .orElseGet(() -> backends.ofChange(part.before(), part.after(), lineage)));
            }
        });
        if (system != null) {
            effects.addAll(copies.effects(command.principal(), system));
        }
        return effects;
    }

    private static boolean isConfigured(TargetId target, Candidate.Part system) {
        return new TargetCatalog(system.tree().served())
                .find(target, system.tip().getRootNode().dataAfter())
                .isPresent();
    }

    List<DestructiveEffect> of(Preview preview) {
        EffectSource backends = source;
        List<DestructiveEffect> effects = new ArrayList<>();
        new TreeMap<>(preview.targets()).forEach((target, after) -> {
            TargetSnapshot before =
                    targets.findLoaded(target).map(TargetView::snapshot).orElse(null);
            if (before == null) {
                return;
            }
            boolean asksBackends = backends != null && backends.mayHaveEffects(target);
            TargetChange change = preview.changes().get(target);
            if (after.isEmpty()) {
                effects.addAll(backends != null && asksBackends ? backends.ofRemoval(before, false, false) : List.of());
            } else if (after.get().model().equals(before.model())) {
                if (change != null) {
                    effects.addAll(admission.effects(new SnapshotChange(before, after.get()), change));
                }
                if (backends != null
                        && (asksBackends || (change != null && deletesAtBackend(target, change.edits())))) {
                    effects.addAll(
                            backends.ofChange(before, after.get(), change == null ? Lineage.NONE : change.lineage()));
                }
            } else if (backends != null && change != null) {
                change.migrated().ifPresent(one -> effects.addAll(backends.ofMigration(target, one, change.lineage())));
            }
        });
        return effects;
    }

    /** The places of some changes that the undo which a lineage promises could not give back. */
    List<DestructiveEffect> ofPromisedUndo(Map<TargetId, TargetChange> changes, UnaryOperator<Lineage> promise) {
        EffectSource backends = source;
        return backends == null
                ? List.of()
                : new TreeMap<>(changes)
                        .entrySet().stream()
                                .flatMap(one -> targets.findLoaded(one.getKey()).stream()
                                        .flatMap(view -> backends
                                                .ofPromisedUndo(
                                                        view.snapshot(),
                                                        one.getValue()
                                                                .with(promise.apply(one.getValue()
                                                                        .lineage())))
                                                .stream()))
                                .toList();
    }

    /** The target, or one that stands in for it if the principal does not know it. */
    TargetId known(Principal principal, TargetId target, Map<TargetId, TargetChange> changed) {
        return Stream.concat(
                        Stream.of(target),
                        Maps.filterValues(changed, change -> !change.isOnlyRendered()).keySet().stream()
                                .filter(other -> !other.equals(TargetId.SYSTEM))
                                .sorted())
                .filter(one -> Stream.of(Action.READ, Action.WRITE)
                        .anyMatch(action ->
                                authorizer.decide(principal, action, one).allowsAnything()))
                .findFirst()
                .orElse(target);
    }

    /** Selects the nodes of a target of which a principal may read all. */
    Predicate<Path> readable(Principal principal, TargetId target) {
        var decision = authorizer.decide(principal, Action.READ, target);
        if (decision.allows(Path.ROOT)) {
            return _ -> true;
        }
        var visibility = targets.findLoaded(target)
                .map(view -> authorizer.visibility(
                        decision, principal, target, view.model().root()));
        return path -> visibility.filter(seen -> seen.seesAllOf(path)).isPresent();
    }
}
