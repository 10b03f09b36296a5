package dev.trimtab.api.sequence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** Draws and runs the sequences of a scenario. A failing one is shrunk, and thrown as a script. */
public record Sequences(Scenario scenario, Leader.FeatureMakers features, java.nio.file.Path folder) {
    /** The share of the patterns that one sequence uses. Steps that must meet are then near each other. */
    private static final double SHARE = 0.4;

    /** Runs the steps that a seed gives. */
    public void draw(long seed, int length) {
        var random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<String> script = new ArrayList<>();
        try (World world = newWorld()) {
            world.setUp();
            List<Verbs.Pattern> patterns = world.verbs().patterns().stream()
                    .filter(pattern -> scenario.hasVariablesOf(pattern.text()))
                    .filter(pattern ->
                            random.nextDouble() < SHARE || !pattern.isUseful().getAsBoolean())
                    .toList();
            while (script.size() < length) {
                List<Verbs.Pattern> useful = patterns.stream()
                        .filter(pattern -> pattern.isUseful().getAsBoolean())
                        .toList();
                for (String line : scenario.expand(
                                useful.get(random.nextInt(useful.size())).text(), random)
                        .split(" ; ", -1)) {
                    script.add(line);
                    world.run(new Step(line));
                }
            }
        } catch (BrokenInvariant broken) {
            throw new AssertionError(
                    "seed " + seed + "; to run it again, save this as a script:\n"
                            + print(shrink(script, broken.invariant()), broken),
                    broken);
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed + ":\n" + String.join("\n", script), e);
        }
    }

    /** Runs a script. A step that is refused is a failure, unless it begins with {@code refused} or {@code try}. */
    public void run(String script) {
        try (World world = newWorld()) {
            world.setUp();
            script.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        Optional<String> refusal = world.run(new Step(line.replaceFirst("^try ", "")));
                        BrokenInvariant.unless(refusal.isEmpty() || line.startsWith("try "), line, refusal.orElse(""));
                    });
        }
    }

    private World newWorld() {
        try {
            return new World(scenario, features, Files.createTempDirectory(folder, "world"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Drops ever shorter runs of steps, as long as the same invariant breaks. */
    private List<String> shrink(List<String> script, String invariant) {
        List<String> shortest = script;
        for (int size = script.size() / 2; size > 0; size /= 2) {
            for (int end = shortest.size() - 1; end >= size; end -= size) {
                List<String> shorter = new ArrayList<>(shortest);
                shorter.subList(end - size, end).clear();
                if (replay(shorter, _ -> {})
                        .filter(broken -> broken.invariant().equals(invariant))
                        .isPresent()) {
                    shortest = shorter;
                }
            }
        }
        return shortest;
    }

    private Optional<BrokenInvariant> replay(List<String> script, Consumer<String> transcript) {
        try (World world = newWorld()) {
            world.setUp();
            for (String line : script) {
                try {
                    transcript.accept(world.run(new Step(line))
                            .map(refusal -> "try " + line + "\n#   " + refusal)
                            .orElse(line));
                } catch (BrokenInvariant broken) {
                    transcript.accept("try " + line);
                    return Optional.of(broken);
                }
            }
            return Optional.empty();
        }
    }

    private String print(List<String> script, BrokenInvariant first) {
        List<String> lines = new ArrayList<>();
        BrokenInvariant broken = replay(script, lines::add).orElse(first);
        return "# " + broken.getMessage() + "\n" + String.join("\n", lines) + "\n";
    }
}
