package dev.trimtab.adapter.kit.contract;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Fills an adapter's systems with objects of others, and then makes random changes, undos, imports, restores and removals of the target.
 * Source: ADR 86. After each step:
 *
 * <ul>
 *   <li>no foreign object is changed or deleted, and no object has lost what the model does not describe;
 *   <li>only what the step removed is deleted, and an undo has deleted nothing that was adopted;
 *   <li>if the adapter has an analyzer, each deletion was named before it, and the answer is the same afterwards;
 *   <li>the systems hold the configuration, and what the adapter made for a removed entry is gone.
 * </ul>
 */
public final class OwnershipContract {
    /** The target of the test, for an adapter whose marks name it. */
    public static final TargetId TARGET = new TargetId("contract");

    /** The entries below this one are never configured. */
    private static final int FIRST_CONFIGURED = 2;
    /** From this one on, the systems have nothing at first. */
    private static final int FIRST_NEW = 5;

    private enum Action {
        ADD,
        IMPORT,
        UNDONE_IMPORT,
        CHANGE,
        DELETE,
        UNDO,
        BACK_UP,
        RESTORE,
        RESTART,
        LOSE_LEDGER,
        DEPOSE,
        REMOVE_TARGET,
        REMOVE_TARGET_WITH_DELETION
    }

    private final Subject subject;
    private final Harness harness;
    private final Witness witness;
    private final Random random;
    private final List<String> log = new ArrayList<>();
    private final Deque<SortedMap<Integer, Integer>> history = new ArrayDeque<>();
    /** The configured entries of which the ledger is sure to know that the adapter made them. */
    private final Set<Integer> created = new HashSet<>();

    private SortedMap<Integer, Integer> configured = new TreeMap<>();
    private Backup backup = new Backup(Map.of(), new TreeMap<>(), new HashSet<>());

    /** @param interrupted the entries that have been out of the configuration since */
    private record Backup(
            Map<String, String> storage, SortedMap<Integer, Integer> configured, Set<Integer> interrupted) {}

    private OwnershipContract(Subject subject, Harness harness, long seed) {
        this.subject = subject;
        this.harness = harness;
        this.witness = new Witness(subject);
        this.random = new Random(seed);
    }

    /**
     * Runs the test on systems that have nothing of the subject's entries yet.
     *
     * @param context has the adapter's options and an empty storage
     * @param rounds how often each of the 13 kinds of step is taken, in an order that the seed decides
     * @throws AssertionError with the steps that led to it
     */
    public static void check(Subject subject, FakeContext context, long seed, int rounds) throws IOException {
        for (int entry = 0; entry < (subject.canAdopt() ? FIRST_NEW : FIRST_CONFIGURED); entry++) {
            subject.plant(entry, entry % 2 == 1);
            if (subject.objects(entry).isEmpty()) {
                throw new AssertionError("nothing was planted for entry " + entry);
            }
        }
        try (var harness = new Harness(subject, context)) {
            var contract = new OwnershipContract(subject, harness, seed);
            try {
                contract.run(rounds);
            } catch (AssertionError | BackendException e) {
                throw new AssertionError(e.getMessage() + "\nseed " + seed + ", after " + contract.log, e);
            }
        }
    }

    private void run(int rounds) throws BackendException, IOException {
        for (Action action : List.of(Action.ADD, Action.UNDONE_IMPORT, Action.IMPORT, Action.BACK_UP)) {
            take(action);
        }
        for (int round = 0; round < rounds; round++) {
            List<Action> actions = new ArrayList<>(List.of(Action.values()));
            Collections.shuffle(actions, random);
            for (Action action : actions) {
                if (configured.isEmpty()) {
                    take(Action.IMPORT);
                    take(Action.ADD);
                }
                take(action);
            }
        }
        take(Action.REMOVE_TARGET_WITH_DELETION);
    }

    private void take(Action action) throws BackendException, IOException {
        log.add(action.toString());
        switch (action) {
            case ADD -> add(entry -> !witness.exists(entry));
            case IMPORT -> add(witness::exists);
            case UNDONE_IMPORT -> {
                add(witness::exists);
                undo();
            }
            case CHANGE -> commit(varied());
            case DELETE -> commit(withoutOne());
            case UNDO -> undo();
            case BACK_UP -> backup = new Backup(harness.backup(), configured, new HashSet<>());
            case RESTORE -> restore();
            case RESTART -> {
                harness.restart();
                change(configured, false);
            }
            case LOSE_LEDGER -> {
                harness.loseLedger(harness.configuration(configured));
                forgetOwnership();
                change(configured, false);
            }
            case DEPOSE -> depose();
            case REMOVE_TARGET -> {
                SortedMap<Integer, Integer> rest = withoutOne();
                removeTarget();
                commit(rest);
            }
            case REMOVE_TARGET_WITH_DELETION -> {
                change(new TreeMap<>(), false);
                removeTarget();
            }
        }
    }

    private Optional<Integer> pick(IntPredicate which) {
        int[] entries =
                IntStream.range(FIRST_CONFIGURED, Subject.ENTRIES).filter(which).toArray();
        return entries.length == 0 ? Optional.empty() : Optional.of(entries[random.nextInt(entries.length)]);
    }

    private void add(IntPredicate which) throws BackendException {
        SortedMap<Integer, Integer> next = new TreeMap<>(configured);
        pick(which.and(entry -> !configured.containsKey(entry)))
                .ifPresent(entry -> next.put(entry, witness.variant(entry).orElse(random.nextInt(Subject.VARIANTS))));
        commit(next);
    }

    /** Every entry in another variant. */
    private SortedMap<Integer, Integer> varied() {
        SortedMap<Integer, Integer> next = new TreeMap<>(configured);
        next.replaceAll((_, variant) -> (variant + 1 + random.nextInt(Subject.VARIANTS - 1)) % Subject.VARIANTS);
        return next;
    }

    private SortedMap<Integer, Integer> withoutOne() {
        SortedMap<Integer, Integer> next = new TreeMap<>(configured);
        pick(entry -> configured.containsKey(entry)).ifPresent(entry -> next.remove(entry));
        return next;
    }

    private void commit(SortedMap<Integer, Integer> next) throws BackendException {
        history.push(configured);
        change(next, false);
    }

    private void undo() throws BackendException {
        if (!history.isEmpty()) {
            change(history.pop(), true);
        }
    }

    private void depose() throws BackendException {
        SortedMap<Integer, Integer> next = varied();
        harness.applyDeposed(
                harness.configuration(next),
                () -> configured.forEach((entry, variant) -> {
                    if (!subject.holds(entry, variant)) {
                        throw new AssertionError("a deposed leader has changed entry " + entry);
                    }
                }));
        commit(next);
    }

    /** An adapter that imports takes over nothing by itself, so a backup must not name what has been made or released since. */
    private void restore() throws BackendException, IOException {
        if (harness.imports()
                && backup.configured.keySet().stream()
                        .anyMatch(entry -> backup.interrupted.contains(entry) && witness.exists(entry))) {
            backup = new Backup(harness.backup(), configured, new HashSet<>());
            add(entry -> !witness.exists(entry));
            commit(varied());
        }
        harness.restore(backup.storage);
        forgetOwnership();
        history.clear();
        configured = backup.configured;
        change(configured, false);
    }

    private void removeTarget() throws IOException {
        harness.removeTarget();
        forgetOwnership();
        history.clear();
        backup.interrupted.addAll(configured.keySet());
        configured = new TreeMap<>();
        witness.check(new Witness.Step(Set.of(), Set.of(), false, Optional.empty()));
    }

    private void forgetOwnership() {
        created.clear();
        witness.forgetAdoptions();
    }

    private void change(SortedMap<Integer, Integer> next, boolean isUndo) throws BackendException {
        log.add((isUndo ? "undo to " : "") + next);
        Configuration before = harness.configuration(configured);
        Configuration after = harness.configuration(next);
        Set<Integer> removed = new TreeSet<>(configured.keySet());
        removed.removeAll(next.keySet());
        noteAdded(next, after);
        Optional<List<DestructiveEffect>> effects = harness.effects(before, after, isUndo);
        harness.apply(after, isUndo);
        next.forEach((entry, variant) ->
                harness.await("entry " + entry + " is not as configured", () -> subject.holds(entry, variant)));
        for (int entry : removed) {
            if (created.remove(entry) && subject.canDelete()) {
                harness.await(
                        "entry " + entry + " is not deleted",
                        () -> subject.objects(entry).isEmpty());
            }
        }
        witness.check(new Witness.Step(next.keySet(), removed, isUndo, effects));
        Optional<List<DestructiveEffect>> later = harness.effects(before, after, isUndo);
        if (!later.equals(effects)) {
            throw new AssertionError("the effects were " + effects + " before the change, and " + later + " after it");
        }
        backup.interrupted.addAll(removed);
        configured = next;
    }

    private void noteAdded(SortedMap<Integer, Integer> next, Configuration after) throws BackendException {
        boolean isImport = false;
        for (int entry : next.keySet()) {
            if (!configured.containsKey(entry)) {
                witness.noteAdded(entry);
                isImport |= witness.exists(entry);
                if (!witness.exists(entry)) {
                    created.add(entry);
                }
            }
        }
        if (isImport) {
            harness.prepareImport(after);
        }
    }
}
