package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Forecast;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.internal.Splice;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds what a change does to each object. Thread-safe. */
record ObjectChanges(SharedClient client, Ledgers ledgers, Function<TargetId, Translator> translators) {
    /** The changes between two configurations, whatever the systems have got of them. */
    List<ObjectChange> of(TargetId target, Translator.Transition transition, boolean isUndo) {
        return changes(target, transition.before(), transition.after(), isUndo);
    }

    /** The changes from what the ledger has. */
    List<ObjectChange> fromLedger(TargetId target, Map<URI, SystemContent> wanted, boolean isUndo) {
        return changes(target, Map.of(Wanted.UNKNOWN, SystemContent.NOTHING), wanted, isUndo);
    }

    Forecast forecast(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        Translator translator = translators.apply(target);
        List<Remark> old = new ArrayList<>();
        List<Remark> now = new ArrayList<>();
        List<ObjectChange> changes =
                changes(target, translator.preview(before.json(), old), translator.preview(after.json(), now), isUndo);
        return new Forecast(old, now, client.forTarget(target).warnings(changes));
    }

    private List<ObjectChange> changes(
            TargetId target, Map<URI, SystemContent> old, Map<URI, SystemContent> now, boolean isUndo) {
        Ledger ledger = ledgers.of(target);
        Set<URI> systems = new TreeSet<>(old.keySet());
        systems.addAll(now.keySet());
        if (old.containsKey(Wanted.UNKNOWN)) {
            systems.addAll(ledger.presentSystems());
        }
        List<ObjectChange> changes = new ArrayList<>();
        for (URI system : systems) {
            SystemContent content = now.getOrDefault(system, SystemContent.NOTHING);
            if (content.violations().isEmpty()) { // otherwise it gets nothing of the change
                var difference = new Difference(held(old, system, ledger), content.objects());
                difference.keep(now.getOrDefault(Wanted.UNKNOWN, SystemContent.NOTHING));
                changes.addAll(difference.changes(
                        ledger, isUndo || !client.forTarget(target).deletesAdopted()));
            }
        }
        return client.usesProxies() ? Reroute.merge(changes) : changes;
    }

    /** A system that got nothing of a configuration, or not all, still has what it accepted before. */
    private static List<WantedObject> held(Map<URI, SystemContent> translated, URI system, Ledger ledger) {
        SystemContent content = translated.getOrDefault(system, SystemContent.NOTHING);
        return content.violations().isEmpty() && !translated.containsKey(Wanted.UNKNOWN)
                ? content.objects()
                : ledger.settled(system);
    }

    /** The objects of one system that are not the same before and after. */
    private final class Difference {
        private final Map<ObjectKey, WantedObject> before = new TreeMap<>();
        private final List<WantedObject> after;

        Difference(List<WantedObject> allBefore, List<WantedObject> allAfter) {
            Splice splice = Splice.between(allBefore, allAfter);
            List<WantedObject> old = splice.middle(allBefore);
            List<WantedObject> now = splice.middle(allAfter);
            after = Goal.since(old, now, Set.of(), Optional.empty()).objects();
            Goal.since(now, old, Set.of(), Optional.empty())
                    .objects()
                    .forEach(object -> before.put(object.key(), object));
        }

        /** What is made of nodes that cannot be translated stays. */
        void keep(SystemContent untranslated) {
            before.values().removeIf(object -> untranslated.serves(object.origin()));
        }

        List<ObjectChange> changes(Ledger ledger, boolean releasesAdopted) {
            Map<ObjectKey, Path> movable = new HashMap<>();
            before.values().stream()
                    .filter(object -> client.movesInPlace(object.key().kind()))
                    .forEach(object -> movable.put(object.key(), object.origin()));
            Map<ObjectKey, WantedObject> moved = new HashMap<>();
            Moves.of(movable, after).to().forEach((from, to) -> moved.put(to, before.remove(from)));
            List<ObjectChange> changes = new ArrayList<>();
            for (WantedObject object : after) {
                WantedObject old =
                        moved.containsKey(object.key()) ? moved.get(object.key()) : before.remove(object.key());
                if (old == null) {
                    changes.add(new ObjectChange.Added(object));
                } else if (!old.body().equals(object.body())) {
                    changes.add(new ObjectChange.Updated(old, object));
                }
            }
            for (WantedObject object : before.values()) {
                Ownership ownership = ledger.ownershipBefore(object, movable.containsKey(object.key()));
                changes.add(
                        ownership.provenance().isDeletedOnRemoval(releasesAdopted)
                                ? new ObjectChange.Deleted(object, ownership)
                                : new ObjectChange.Released(object));
            }
            return changes;
        }
    }
}
