package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.DestructiveEffect.Kind;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the destructive effects of a change from its plan. Each deleted object is one, unless an undo brings it back whole, and so is each
 * object of somebody else that is written. The adapter may only word them better, or add to them. Thread-safe. Source: ADR 239.
 *
 * @param words takes the place of the client's effects
 */
record ObjectEffects(ObjectChanges plans, Optional<EffectAnalyzer> words, Lookout lookout) implements EffectAnalyzer {
    private static final Set<Kind> DESTROYING = Set.of(Kind.DELETE, Kind.UNINSTALL, Kind.REPLACE);

    @Override
    public boolean decidesTakeOvers() {
        return plans.client().decidesTakeOvers();
    }

    @Override
    public List<DestructiveEffect> effects(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        return effects(target, before, after, isUndo, Scope.CHANGE);
    }

    @Override
    public List<DestructiveEffect> effects(
            TargetId target, Configuration before, Configuration after, boolean isUndo, Scope scope) {
        boolean destroys = plans.client().hasDestructiveEffects();
        SystemClient client = plans.client().forTarget(target);
        Translator.Transition transition = plans.translators().apply(target).transition(before.json(), after.json());
        List<ObjectChange> changes = plans.of(target, transition, isUndo);
        List<DestructiveEffect> worded = words.map(own -> own.effects(target, before, after, isUndo))
                .orElseGet(() -> changes.isEmpty() || !destroys ? List.of() : client.effects(changes));
        Map<ObjectKey, WantedObject> lost = new LinkedHashMap<>();
        Map<ObjectKey, WantedObject> added = new LinkedHashMap<>();
        for (List<ObjectChange> some : scope == Scope.CHANGE
                ? List.of(changes)
                : List.of(changes, plans.fromLedger(target, transition.after(), isUndo))) {
            client.deletions(some).stream()
                    .filter(one -> destroys && isLoss(client, one))
                    .forEach(one -> lost.putIfAbsent(one.before().key(), one.before()));
            for (ObjectChange change : some) {
                if (change instanceof ObjectChange.Added(WantedObject object) && !decidesTakeOvers()) {
                    added.put(object.key(), object);
                }
            }
        }
        Lookout.Seen seen = lookout.look(target, transition.after(), !lost.isEmpty(), added.values());
        lost.keySet()
                .removeIf(
                        key -> seen.rerouted().contains(key) || plans.ledgers().isForeign(target, key));
        return Stream.concat(losses(worded, lost.values()), seen.takeOvers().stream())
                .toList();
    }

    /** What somebody else has made may have more in it than the adapter knows of. */
    private boolean isLoss(SystemClient client, ObjectChange.Deleted deleted) {
        ObjectKind kind = deleted.before().key().kind();
        return client.canDelete(kind)
                && (!client.isRestorable(kind)
                        || (deleted.ownership().provenance() == Provenance.ADOPTED && !decidesTakeOvers()));
    }

    /** Gives each lost object to the nearest of the adapter's effects at or above its node, or else an effect of its own. */
    private static Stream<DestructiveEffect> losses(List<DestructiveEffect> worded, Iterable<WantedObject> lost) {
        Map<Path, List<String>> objects = new HashMap<>();
        worded.stream()
                .filter(effect -> DESTROYING.contains(effect.kind()))
                .forEach(effect -> objects.put(effect.path(), new ArrayList<>()));
        List<DestructiveEffect> derived = new ArrayList<>();
        for (WantedObject object : lost) {
            Path node = object.origin();
            while (!node.isRoot() && !objects.containsKey(node)) {
                node = node.parent();
            }
            String name = object.key().toString();
            List<String> named = objects.get(node);
            if (named != null) {
                named.add(name);
            } else {
                derived.add(effect(object, Kind.DELETE, "deletes the %s, with all that an undo cannot bring back"));
            }
        }
        return Stream.concat(
                worded.stream()
                        .map(one ->
                                DESTROYING.contains(one.kind()) && one.objects().isEmpty()
                                        ? new DestructiveEffect(
                                                one.system(),
                                                one.kind(),
                                                one.path(),
                                                one.text(),
                                                objects.getOrDefault(one.path(), List.of()))
                                        : one),
                derived.stream());
    }

    /** Returns an effect on one object. Its kind and name stand for {@code %s} in the text. */
    static DestructiveEffect effect(WantedObject object, Kind kind, String text) {
        ObjectKey key = object.key();
        return new DestructiveEffect(
                object.system().toString(),
                kind,
                object.origin(),
                text.formatted(key.kind() + " '" + key.name() + "'"),
                List.of(key.toString()));
    }
}
