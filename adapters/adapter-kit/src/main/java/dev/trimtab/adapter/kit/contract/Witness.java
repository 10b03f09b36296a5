package dev.trimtab.adapter.kit.contract;

import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.contract.Subject.Held;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Remembers what the systems have and whose it is, and fails when a step has destroyed what it must not. */
final class Witness {
    private final Subject subject;
    private final Map<Integer, Map<String, Held>> objects = new HashMap<>();
    /** The variant of each entry that is not configured, and that the systems hold. */
    private final Map<Integer, Integer> foreign = new HashMap<>();

    private final Map<Integer, Set<String>> planted = new HashMap<>();
    private final Map<Integer, Set<String>> adopted = new HashMap<>();

    /**
     * What a step was about.
     *
     * @param configured the entries of the configuration after it
     * @param removed the entries that somebody took out of the configuration with it
     * @param effects empty if the adapter names none
     */
    record Step(
            Set<Integer> configured, Set<Integer> removed, boolean isUndo, Optional<List<DestructiveEffect>> effects) {}

    /** All that the systems have now is other people's. */
    Witness(Subject subject) {
        this.subject = subject;
        for (int entry = 0; entry < Subject.ENTRIES; entry++) {
            objects.put(entry, subject.objects(entry));
            planted.put(entry, new HashSet<>(objects(entry).keySet()));
            noteForeign(entry);
        }
    }

    private Map<String, Held> objects(int entry) {
        return objects.getOrDefault(entry, Map.of());
    }

    private void noteForeign(int entry) {
        IntStream.range(0, Subject.VARIANTS)
                .filter(variant -> exists(entry) && subject.holds(entry, variant))
                .findFirst()
                .ifPresent(variant -> foreign.put(entry, variant));
    }

    boolean exists(int entry) {
        return !objects(entry).isEmpty();
    }

    /** The variant in which the systems hold an entry that is not configured. */
    Optional<Integer> variant(int entry) {
        return Optional.ofNullable(foreign.get(entry));
    }

    /** An entry comes into the configuration. What the systems have of it is adopted. */
    void noteAdded(int entry) {
        adopted.put(entry, subject.canAdopt() ? Set.copyOf(objects(entry).keySet()) : Set.of());
    }

    /** The ledger is another one now. It may know better of what the adapter once made. */
    void forgetAdoptions() {
        adopted.clear();
    }

    void check(Step step) {
        for (int entry = 0; entry < Subject.ENTRIES; entry++) {
            Map<String, Held> now = subject.objects(entry);
            for (Map.Entry<String, Held> object : objects(entry).entrySet()) {
                Held after = now.get(object.getKey());
                if (after == null) {
                    checkDeletion(step, entry, object.getKey(), object.getValue());
                } else if (!after.undescribed().equals(object.getValue().undescribed())) {
                    throw new AssertionError(object.getKey() + " had "
                            + object.getValue().undescribed() + ", and has " + after.undescribed());
                }
            }
            objects.put(entry, now);
            planted.getOrDefault(entry, new HashSet<>()).retainAll(now.keySet());
            checkForeign(step, entry);
        }
    }

    private void checkForeign(Step step, int entry) {
        Integer variant = foreign.get(entry);
        if (step.configured.contains(entry)) {
            foreign.remove(entry);
        } else if (variant == null) {
            noteForeign(entry);
        } else if (!subject.holds(entry, variant)) {
            throw new AssertionError("entry " + entry + " is foreign, and was changed");
        }
    }

    private void checkDeletion(Step step, int entry, String name, Held object) {
        if (!step.removed.contains(entry)) {
            throw new AssertionError(name + " was deleted, and nobody has removed it");
        }
        if (step.isUndo
                && (planted.getOrDefault(entry, Set.of()).contains(name)
                        || adopted.getOrDefault(entry, Set.of()).contains(name))) {
            throw new AssertionError(name + " was adopted, and an undo has deleted it");
        }
        boolean isNamed = step.effects
                .map(effects -> effects.stream()
                        .anyMatch(effect -> effect.kind() != DestructiveEffect.Kind.INTERRUPT
                                && effect.path().equals(object.node())))
                .orElse(true);
        if (!isNamed && !object.node().isRoot()) {
            throw new AssertionError(name + " was deleted, and no effect named " + object.node() + ": " + step.effects);
        }
    }
}
