package dev.trimtab.southbound.check;

import dev.trimtab.core.target.ConnectionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A random sequence of the check, with what the check's server and device have made of each step. A test at a real device repeats it.
 * It has no services, timers and faults, and sets no default, which some devices do not store.
 */
public record Sample(Shape shape, Setting setting, List<Outcome> outcomes) {
    private static final Set<Step.Kind> KINDS = Set.of(
            Step.Kind.CHANGE,
            Step.Kind.VALUE,
            Step.Kind.COLLEAGUE,
            Step.Kind.UNDO,
            Step.Kind.IMPORT,
            Step.Kind.ADOPT,
            Step.Kind.CORRECT);

    /** A step and its result. */
    public record Outcome(Step step, Told told, Judge.Scene scene) {}

    public static Sample random(
            Shape shape, ConnectionSettings.Drift.Policy policy, int length, RandomGenerator random) {
        var setting = new Setting(policy, false);
        var explorer = new Explorer(shape, setting);
        List<Step> steps = shape.steps(length).stream()
                .filter(step -> KINDS.contains(step.kind()) && !step.argument().endsWith("mtu=1500"))
                .toList();
        List<Outcome> outcomes = new ArrayList<>();
        Explorer.World world = explorer.start();
        while (outcomes.size() < length) {
            Step step = outcomes.isEmpty() && random.nextBoolean()
                    ? new Step(Step.Kind.IMPORT, "")
                    : steps.get(random.nextInt(steps.size()));
            Explorer.World next = explorer.next(world, step)
                    .filter(one -> !one.told().status().equals(Told.DENIED))
                    .orElse(null);
            // A server imports a leaf-list before it adds the first value.
            boolean needsImport = step.kind() == Step.Kind.VALUE
                    && world.scene().configuration().nodes().stream().noneMatch(node -> node.contains("/search"));
            if (next != null && !needsImport) {
                outcomes.add(new Outcome(step, next.told(), next.scene()));
                world = next;
            }
        }
        return new Sample(shape, setting, outcomes);
    }

    @Override
    public String toString() {
        return shape + " (" + setting + "): "
                + outcomes.stream().map(one -> one.step().toString()).collect(Collectors.joining(", "));
    }
}
