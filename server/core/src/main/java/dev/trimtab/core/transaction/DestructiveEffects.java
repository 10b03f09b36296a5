package dev.trimtab.core.transaction;

import com.google.common.collect.Maps;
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
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the destructive effects of commands, and decides who may read them. Thread-safe. Source: ADR 86. */
final class DestructiveEffects {
    private static final String HIDDEN = "has an effect that an undo cannot repair, at a place that you may not read";

    private final Targets targets;
    private final Authorizer authorizer;
    private volatile @Nullable EffectSource source;

    DestructiveEffects(Targets targets, Authorizer authorizer) {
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
                                + " is held, and gets nothing yet. A SIM card or an account that you suspend or remove still works there. See 'trimtab targets "
                                + held.getFirst() + "'"));
    }

    boolean arePossible(Set<TargetId> changed) {
        EffectSource backends = source;
        return backends != null && changed.stream().anyMatch(backends::mayHaveEffects);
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
        if (backends == null || (removals.isEmpty() && !arePossible(parts.keySet()))) {
            return List.of();
        }
        Candidate.Part system = parts.get(TargetId.SYSTEM);
        List<DestructiveEffect> effects = new ArrayList<>();
        new TreeMap<>(parts).forEach((target, part) -> {
            if (system != null && !target.equals(TargetId.SYSTEM) && !isConfigured(target, system)) {
                effects.addAll(removals.getOrDefault(target, List.of()));
            } else if (backends.mayHaveEffects(target) && part.migrated().isEmpty()) {
                effects.addAll(backends.ofChange(part.before(), part.after(), command.lineageAt(target)));
            }
        });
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
            if (backends == null || before == null || !backends.mayHaveEffects(target)) {
                return;
            }
            if (after.isEmpty()) {
                effects.addAll(backends.ofRemoval(before, false, false));
            } else if (after.get().model().equals(before.model())) {
                effects.addAll(backends.ofChange(before, after.get(), Lineage.NONE));
            }
        });
        return effects;
    }

    /**
     * The effects as a principal may know them. Those at places that are hidden become one line for each target.
     *
     * @param changed by the same command; one of its own targets stands in for a target that the principal does not know
     */
    List<DestructiveEffect> seenBy(
            Principal principal, List<DestructiveEffect> effects, Map<TargetId, TargetChange> changed) {
        return effects.stream()
                .map(effect -> readable(principal, effect.target()).test(effect.path())
                        ? effect
                        : new DestructiveEffect(
                                known(principal, effect.target(), changed),
                                "",
                                "",
                                DestructiveEffect.Kind.UNKNOWN,
                                Path.ROOT,
                                HIDDEN))
                .distinct()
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
