package dev.trimtab.southbound.check;

import com.google.common.base.Throwables;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.trimtab.southbound.backend.BackendChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries every sequence of steps at one shape up to a length, the shortest first. Equal states are merged. */
final class Explorer {
    private static final int FINDINGS_MAX = 200;
    private static final Set<Step.Kind> WRITE_FAULTS = Set.of(
            Step.Kind.REFUSAL,
            Step.Kind.LOST_ANSWER,
            Step.Kind.IGNORED_SET,
            Step.Kind.IGNORED_UPDATES,
            Step.Kind.FALSE_REFUSAL,
            Step.Kind.CROSSING_COMPARISON);

    private final Shape shape;
    private final Setting setting;

    /** Whether it sees the Sets, which it does not while a fault is planted. */
    private final boolean prunes;

    /** The first sequence for each broken rule and its kinds of steps. A sequence ends where it breaks one. */
    final Map<String, String> findings = new TreeMap<>();

    private final Map<String, Told.State> states = new HashMap<>();

    /** Whether a step that has been tried is possible, by its {@link #outlook}. It is not tried again as the last of a sequence. */
    private final Map<String, Boolean> lastSteps = new HashMap<>();

    /** The Sets of the step that is being taken. */
    private final List<BackendChange> sets = new ArrayList<>();

    /** For each sequence that can still get a fault before its last step, the faults that would make no difference there. */
    private final Map<List<Step>, Set<Step.Kind>> idleFaults = new HashMap<>();

    long sequences;
    long executed;

    /** The state after some steps. */
    record World(
            SimulatedServer server,
            Judge judge,
            StandingRules standing,
            Judge.Scene scene,
            String key,
            List<Step> steps,
            Told told) {}

    Explorer(Shape shape, Setting setting) {
        this.shape = shape;
        this.setting = !setting.plant().equals(Plant.NONE)
                ? setting
                : setting.with(new Plant() {
                    @Override
                    public BackendChange sent(BackendChange change) {
                        sets.add(change);
                        return change;
                    }
                });
        this.prunes = setting.plant().equals(Plant.NONE);
    }

    World start() {
        var server = new SimulatedServer(shape.device(), setting);
        var world = new World(
                server,
                new Judge(setting),
                StandingRules.INITIAL,
                scene(server, server.key()),
                "",
                List.of(),
                new Told("", false, "", "", List.of()));
        return setting.isExclusive()
                ? next(world, new Step(Step.Kind.IMPORT, "")).orElseThrow()
                : world;
    }

    void explore(int length) {
        explore(length, false);
    }

    /** The story of the first sequence that breaks a rule; empty if there is none. */
    Optional<String> firstFinding(int length) {
        explore(length, true);
        return findings.values().stream().map(this::story).findFirst();
    }

    private void explore(int length, boolean stopsAtFirst) {
        List<Step> steps = shape.steps(length);
        Multiset<String> counts = HashMultiset.create(List.of(""));
        Map<String, World> level = Map.of("", start());
        for (int left = length - 1 - (setting.isExclusive() ? 1 : 0); left >= 0; left--) {
            Multiset<String> nextCounts = HashMultiset.create();
            Map<String, World> nextLevel = new LinkedHashMap<>();
            for (Map.Entry<String, World> from : level.entrySet()) {
                int count = counts.count(from.getKey());
                for (Step step : steps) {
                    if (stopsAtFirst && !findings.isEmpty()) {
                        return;
                    }
                    if (isIdle(from.getValue().steps(), step) || !mayFollow(from.getValue(), step)) {
                        continue;
                    }
                    if (left == 0) {
                        sequences += canEnd(step) && tryLast(from.getValue(), step) ? count : 0;
                        continue;
                    }
                    sets.clear();
                    World next = tried(from.getValue(), step).orElse(null);
                    outlook(from.getValue(), step).ifPresent(key -> lastSteps.put(key, next != null));
                    if (prunes && step.kind() != Step.Kind.COLLEAGUE) {
                        idleFaults.put(with(from.getValue().steps(), step), idleFaults());
                    }
                    if (next != null) {
                        String key = next.key()
                                + next.server().historyKey()
                                + next.judge().historyKey();
                        nextLevel.putIfAbsent(key, next);
                        nextCounts.add(key, count);
                        sequences += count;
                    }
                }
            }
            level = nextLevel;
            counts = nextCounts;
        }
    }

    /** A fault of a write changes nothing about a step without a Set. Only a Set with deletes and updates can be taken in part. */
    private Set<Step.Kind> idleFaults() {
        if (sets.isEmpty()) {
            return WRITE_FAULTS;
        }
        return sets.stream()
                        .anyMatch(set -> !set.deletes().isEmpty()
                                && set.updates().size() + set.replacements().size() > 0)
                ? Set.of()
                : Set.of(Step.Kind.IGNORED_UPDATES);
    }

    /** Whether a step follows a fault that makes no difference to it, so that another sequence has tried the same. */
    private boolean isIdle(List<Step> before, Step step) {
        return !before.isEmpty()
                && before.getLast().kind().isFault()
                && idleFaults
                        .getOrDefault(with(before.subList(0, before.size() - 1), step), Set.of())
                        .contains(before.getLast().kind());
    }

    /**
     * After a Set that the device has ignored, only the undo of that change is tried. The server takes a value that has never arrived for
     * one that the device hides, and the rules for such a device are not checked here.
     */
    static boolean mayFollow(World from, Step step) {
        List<Step> ofServer = from.steps().stream()
                .filter(one -> one.kind() != Step.Kind.COLLEAGUE)
                .toList();
        int ignored = Iterables.indexOf(ofServer, one -> one.kind().isIgnoring());
        if (ignored < 0 || ignored == ofServer.size() - 1) {
            return true;
        }
        Step.Kind last = from.steps().getLast().kind();
        return ignored == ofServer.size() - 2
                && switch (last) {
                    case SERVICE -> step.kind() == Step.Kind.SERVICE && Collections.frequency(ofServer, step) % 2 == 1;
                    case CHANGE, UNASKED, VALUE ->
                        step.equals(new Step(
                                Step.Kind.UNDO, Integer.toString(from.scene().transactions())));
                    default -> false;
                };
    }

    /** A fault needs a step after it. A commit that nothing follows has the plan of the same change without a timer. */
    private static boolean canEnd(Step step) {
        return !step.kind().isFault() && step.kind() != Step.Kind.TIMED;
    }

    private static List<Step> with(List<Step> steps, Step last) {
        return Stream.concat(steps.stream(), Stream.of(last)).toList();
    }

    private boolean tryLast(World from, Step step) {
        return outlook(from, step)
                .map(key ->
                        lastSteps.computeIfAbsent(key, _ -> tried(from, step).isPresent()))
                .orElseGet(() -> tried(from, step).isPresent());
    }

    /** All on which a step's result depends. Empty for an undo, since that depends on the whole history. */
    private static Optional<String> outlook(World from, Step step) {
        return switch (step.kind()) {
            case UNDO -> Optional.empty();
            case SERVICE -> Optional.of(from.key() + step + from.judge().serviceKey());
            default -> Optional.of(from.key() + step);
        };
    }

    private Optional<World> tried(World from, Step step) {
        try {
            return next(from, step);
        } catch (RuntimeException e) {
            String rule = e instanceof Judge.Verdict verdict ? verdict.rule() : e.toString();
            List<Step> steps = with(from.steps(), step);
            String text = steps.stream().map(Step::toString).collect(Collectors.joining(", "));
            if (findings.size() < FINDINGS_MAX) {
                findings.putIfAbsent(
                        rule + steps.stream().map(Step::kind).sorted().toList(), text);
            }
            return Optional.empty();
        }
    }

    /** Empty if the step is not possible. */
    Optional<World> next(World from, Step step) {
        return unjudged(from, step).map(next -> {
            Judge.judgeOtherDevice(shape, next.server().otherDevice(), next.scene());
            if (!step.kind().isOverlap()) {
                next.judge()
                        .judge(
                                step,
                                from.scene(),
                                next.told(),
                                next.scene(),
                                from.server().lasting(),
                                next.server().lasting());
            }
            StandingRules standing = from.standing()
                    .judge(
                            setting,
                            step,
                            from.scene(),
                            next.scene(),
                            next.server().standing());
            return new World(
                    next.server(),
                    next.judge(),
                    standing,
                    next.scene(),
                    next.key() + next.judge().key() + standing.unseen(),
                    next.steps(),
                    next.told());
        });
    }

    Optional<World> unjudged(World from, Step step) {
        var server = new SimulatedServer(from.server());
        return server.take(step).map(told -> {
            executed++;
            String key = server.key();
            return new World(
                    server,
                    new Judge(from.judge()),
                    from.standing(),
                    scene(server, key),
                    key,
                    with(from.steps(), step),
                    setting.plant().told(told));
        });
    }

    private Judge.Scene scene(SimulatedServer server, String key) {
        return new Judge.Scene(
                server.configuration(),
                server.device(),
                server.transactions(),
                states.computeIfAbsent(key, _ -> setting.plant().shown(server.look())));
    }

    /** Tells a sequence step by step. A broken rule comes last, without a line break. */
    String story(String steps) {
        var story = new StringBuilder(shape + " (" + setting + "): " + steps + "\n");
        World world = start();
        try {
            for (Step step : Lists.newArrayList(
                    Iterables.skip(Step.parse(steps), world.steps().size()))) {
                World shown = unjudged(world, step).orElseThrow();
                story.append("  ")
                        .append(step)
                        .append(": ")
                        .append(shown.told())
                        .append("\n    ")
                        .append("before a comparison: ")
                        .append(shown.server().standing().word())
                        .append("; ")
                        .append(shown.scene())
                        .append('\n');
                world = next(world, step).orElseThrow();
            }
        } catch (RuntimeException e) {
            story.append("  ")
                    .append((e instanceof Judge.Verdict
                                    ? String.valueOf(e.getMessage())
                                    : Throwables.getStackTraceAsString(e))
                            .strip());
        }
        return story.toString();
    }
}
