package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.fake.FakeContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries every sequence of steps up to a length, and has the {@link Judge} look at each. The search is breadth-first and merges equal
 * states, so each breach is shown with its shortest sequence.
 */
@Tag("rare")
class EverySequenceTest {
    /** The steps of the user and the server. The undos are added to them. */
    private static final List<Step> ACTIONS = List.of(
            new Step("set a=2", world -> world.set("a", 2)),
            new Step("set b=2", world -> world.set("b", 2)),
            new Step("delete a", world -> world.set("a", null)),
            new Step("import", World::importAll),
            new Step("adopt", World::adopt),
            new Step("correct", World::correct),
            new Step("time passes", World::passTime),
            new Step("restart", World::restart));

    /** These do not call the kit, so no sequence needs to end with one. */
    private static final List<Step> DISTURBANCES = List.of(
            new Step("colleague sets a=9", world -> world.colleague("a", 9)),
            new Step("colleague deletes a", world -> world.colleague("a", null)),
            new Step("refusals of a begin or end", World::toggleRefusals),
            new Step("failed reads begin or end", World::toggleReads),
            new Step("the next answer is lost", World::loseAnswer));

    /** With these, each record is changed, deleted and edited. */
    private static final List<Step> MORE_ACTIONS = List.of(
            new Step("set a=1", world -> world.set("a", 1)), new Step("delete b", world -> world.set("b", null)));

    private static final List<Step> MORE_DISTURBANCES = List.of(
            new Step("colleague sets b=9", world -> world.colleague("b", 9)),
            new Step("colleague deletes b", world -> world.colleague("b", null)));

    /** The first steps, which do not count. */
    private static final Step IMPORTED = new Step("import a=1", world -> world.colleague("a", 1) && world.importAll());

    private static final Step CREATED = new Step("create a=1 b=1", world -> world.create(Map.of("a", 1, "b", 1)));

    private final Path folder;

    /** The shortest sequence for each breach. */
    private final Map<String, List<Step>> breaches = new LinkedHashMap<>();

    private record Step(String name, Predicate<World> action) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** A state, as the shortest sequence that leads to it. */
    private record Reached(List<Step> steps, List<Object> looks) {}

    EverySequenceTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"correct", "report", "adopt"})
    void noSequenceOfFourStepsBreaksARule(String policy) {
        assertThat(search(policy, IMPORTED, 4, ACTIONS, DISTURBANCES)).isEmpty();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"correct", "report", "adopt"})
    void noSequenceOfFiveStepsBreaksARule(String policy) {
        assertThat(search(policy, IMPORTED, 5, ACTIONS, DISTURBANCES)).isEmpty();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"correct", "report", "adopt"})
    void noSequenceWithTwoCreatedRecordsBreaksARule(String policy) {
        assertThat(search(policy, CREATED, 4, both(ACTIONS, MORE_ACTIONS), both(DISTURBANCES, MORE_DISTURBANCES)))
                .isEmpty();
    }

    private static List<Step> both(List<Step> first, List<Step> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the breaches, one in each line. */
    private String search(String policy, Step start, int length, List<Step> actions, List<Step> disturbances) {
        List<Step> last = both(
                actions,
                IntStream.range(0, length)
                        .mapToObj(number -> new Step("undo #" + number, world -> world.undo(number)))
                        .toList());
        Set<Long> known = new HashSet<>();
        List<Reached> open = List.of(new Reached(List.of(start), List.of()));
        int runs = 0;
        for (int left = length; left > 0; left--) {
            List<Reached> next = new ArrayList<>();
            for (Reached before : open) {
                World world = null;
                for (Step step : left > 1 ? both(last, disturbances) : last) {
                    List<Step> sequence = both(before.steps(), List.of(step));
                    world = world == null ? replay(policy, before) : world;
                    try {
                        if (!step.action().test(world)) {
                            continue;
                        }
                        runs++;
                        if (left > 1 && known.add(StateDigest.of(world))) {
                            next.add(new Reached(sequence, world.looks()));
                            world.finish();
                        }
                    } catch (Judge.Breach breach) {
                        breaches.putIfAbsent(String.valueOf(breach.getMessage()), sequence);
                    }
                    world = null;
                }
            }
            open = next;
        }
        System.out.printf("%s: %,d sequences of up to %d steps from %,d states%n", policy, runs, length, known.size());
        var text = new StringBuilder();
        breaches.forEach((breach, sequence) ->
                text.append('\n').append(breach).append(": ").append(sequence));
        return text.toString();
    }

    private World replay(String policy, Reached state) {
        var world = new World(policy, new FakeContext(ProvenanceTest.MODEL, folder), state.looks());
        state.steps().forEach(step -> {
            var _ = step.action().test(world);
        });
        return world;
    }
}
