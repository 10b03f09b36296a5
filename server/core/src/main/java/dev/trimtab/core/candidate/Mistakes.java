package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gathers what is wrong with a command, so that all of it is told at once, or in the end. Not thread-safe. */
public final class Mistakes {
    private static final int NO_OPERATION = 0;
    private static final Comparator<Mistake> BY_OPERATION = Comparator.comparingInt(
            mistake -> mistake.operation() == NO_OPERATION ? Integer.MAX_VALUE : mistake.operation());

    private final Command command;
    private final boolean tolerant;
    /** Filled when the first mistake is found: most commands have none. */
    private final IdentityHashMap<Operation, Integer> numbers = new IdentityHashMap<>(0);

    private final List<Mistake> refused = new ArrayList<>();
    private final List<Mistake> broken = new ArrayList<>();

    private final Map<TargetId, List<Mistake>> byTarget = new HashMap<>();

    public Mistakes(Command command) {
        this(command, false);
    }

    private Mistakes(Command command, boolean tolerant) {
        this.command = command;
        this.tolerant = tolerant;
    }

    /** Gathers them and never fails: what can be done of the command is done. */
    public static Mistakes tolerated(Command command) {
        return new Mistakes(command, true);
    }

    public void add(Operation operation, Failure failure) {
        note(refused, new Mistake(number(operation), operation.target(), failure));
    }

    private void note(List<Mistake> kind, Mistake mistake) {
        kind.add(mistake);
        byTarget.computeIfAbsent(mistake.target(), _ -> new ArrayList<>()).add(mistake);
    }

    /** Adds what goes wrong when something is done for an operation. */
    void attempt(Operation operation, Runnable work) {
        try {
            work.run();
        } catch (FailureException e) {
            add(operation, e.failure());
        }
    }

    private int number(Operation operation) {
        if (numbers.isEmpty()) {
            command.operations().forEach(one -> numbers.put(one, numbers.size() + 1));
        }
        return numbers.getOrDefault(operation, NO_OPERATION);
    }

    /** Adds what became of a target when all its operations were carried out. */
    public void add(TargetId target, List<Step> steps, Failure failure) {
        if (!(failure instanceof Failure.Invalid(TargetId _, List<Violation> violations))) {
            note(broken, new Mistake(NO_OPERATION, target, failure));
            return;
        }
        var blame = new Blame();
        steps.forEach(step -> blame.add(step.path(), number(step.operation())));
        Map<Integer, List<Violation>> byOperation = new TreeMap<>();
        for (Violation violation : violations) {
            byOperation
                    .computeIfAbsent(blame.operation(violation.path()), _ -> new ArrayList<>())
                    .add(violation);
        }
        byOperation.forEach(
                (operation, its) -> note(broken, new Mistake(operation, target, new Failure.Invalid(target, its))));
    }

    /** Operations that cannot be made, each by itself. */
    List<Mistake> refused() {
        return sorted(refused.stream());
    }

    /** The violations in the result of the operations. */
    public List<Mistake> broken() {
        return sorted(broken.stream());
    }

    private static List<Mistake> sorted(Stream<Mistake> mistakes) {
        return mistakes.distinct().sorted(BY_OPERATION).toList();
    }

    boolean has(TargetId target) {
        return byTarget.containsKey(target);
    }

    /**
     * Refuses a target that has mistakes.
     *
     * @throws MistakesException with those of this target alone, since thousands of others may be refused after it
     */
    public void failIfAny(TargetId target) {
        failIfAny(byTarget.getOrDefault(target, List.of()));
    }

    /**
     * Refuses a command that has mistakes.
     *
     * @throws MistakesException if there are any
     */
    public void failIfAny() {
        failIfAny(Stream.concat(refused.stream(), broken.stream()).toList());
    }

    private void failIfAny(List<Mistake> found) {
        if (!tolerant && !found.isEmpty()) {
            throw new MistakesException(first(found), sorted(found.stream()));
        }
    }

    /** Of the first target that has any: what is more than a broken rule, or else all violations. */
    private static Failure first(List<Mistake> found) {
        TargetId target = found.getFirst().target();
        List<Violation> violations = new ArrayList<>();
        for (Mistake mistake : found) {
            if (!mistake.target().equals(target)) {
                continue;
            }
            if (!(mistake.failure() instanceof Failure.Invalid invalid)) {
                return mistake.failure();
            }
            violations.addAll(invalid.violations());
        }
        return new Failure.Invalid(target, violations);
    }
}
