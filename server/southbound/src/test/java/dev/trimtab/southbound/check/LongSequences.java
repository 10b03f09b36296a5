package dev.trimtab.southbound.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random sequences of six to eight steps, with all shapes, settings and faults. Each number always gives the same sequence. */
final class LongSequences {
    private static final int STEPS_MIN = 6;
    private static final int STEPS_MAX = 8;
    /** So many steps in a row may be impossible before a sequence begins anew. */
    private static final int TRIES_MAX = 200;

    private final Shape shape;
    private final Setting setting;
    private final Explorer explorer;
    private final Random random;

    private LongSequences(long number) {
        random = new Random(new Random(number * 0x9E3779B97F4A7C15L).nextLong());
        shape = pick(List.of(Shape.values()));
        Setting netconf = pick(Setting.ALL);
        setting = random.nextBoolean() ? netconf : netconf.overGnmi();
        explorer = new Explorer(shape, setting);
    }

    /** Tries the sequences with some numbers. Returns the stories of those that break a rule, without the steps that do not matter. */
    static List<String> findings(long first, int count) {
        Map<String, String> stories = new TreeMap<>();
        for (long number = first; number < first + count; number++) {
            var sequence = new LongSequences(number);
            sequence.broken().map(sequence::shortened).ifPresent(steps -> {
                String text = steps.stream().map(Step::toString).collect(Collectors.joining(", "));
                stories.computeIfAbsent(sequence.shape + text, _ -> sequence.explorer.story(text));
            });
        }
        return List.copyOf(stories.values());
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** The steps up to the one that breaks a rule; empty if none does. */
    private Optional<List<Step>> broken() {
        int length = random.nextInt(STEPS_MIN, STEPS_MAX + 1);
        Explorer.World start = explorer.start();
        Explorer.World world = start;
        for (int tries = 0; world.steps().size() < start.steps().size() + length; tries++) {
            if (tries == TRIES_MAX) {
                world = start; // nothing may follow an ignored Set but its undo
                tries = 0;
            }
            Step step = pick(shape.steps(world.scene().transactions()));
            try {
                Optional<Explorer.World> next = next(world, step);
                world = next.orElse(world);
                tries = next.isPresent() ? 0 : tries;
            } catch (RuntimeException _) {
                List<Step> steps = new ArrayList<>(world.steps());
                steps.add(step);
                return Optional.of(steps);
            }
        }
        return Optional.empty();
    }

    private Optional<Explorer.World> next(Explorer.World world, Step step) {
        return Explorer.mayFollow(world, step) ? explorer.next(world, step) : Optional.empty();
    }

    private List<Step> shortened(List<Step> steps) {
        return IntStream.range(explorer.start().steps().size(), steps.size() - 1)
                .boxed()
                .flatMap(index -> IntStream.rangeClosed(0, 1).mapToObj(shift -> without(steps, index, shift)))
                .filter(this::breaksAtItsEnd)
                .findFirst()
                .map(this::shortened)
                .orElse(steps);
    }

    /** Later undos name an earlier number if the step that is left out has made a transaction. */
    private static List<Step> without(List<Step> steps, int index, int shift) {
        List<Step> rest = new ArrayList<>(steps.subList(0, index));
        for (Step step : steps.subList(index + 1, steps.size())) {
            rest.add(
                    step.kind() == Step.Kind.UNDO
                            ? new Step(
                                    step.kind(),
                                    Integer.toString(Math.max(1, Integer.parseInt(step.argument()) - shift)))
                            : step);
        }
        return rest;
    }

    private boolean breaksAtItsEnd(List<Step> steps) {
        Optional<Explorer.World> world = Optional.of(explorer.start());
        for (int i = world.orElseThrow().steps().size(); i < steps.size() && world.isPresent(); i++) {
            try {
                world = next(world.get(), steps.get(i));
            } catch (RuntimeException _) {
                return i == steps.size() - 1;
            }
        }
        return false;
    }
}
