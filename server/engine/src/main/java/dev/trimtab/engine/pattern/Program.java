package dev.trimtab.engine.pattern;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** A pattern as instructions of a machine that goes several ways at once; begins at instruction 0. Immutable. */
final class Program {
    /** Most instructions; the largest pattern of OpenConfig and the IETF has some thousand. */
    private static final int SIZE_MAX = 50_000;

    /** Where a way ends that has matched. */
    static final int MATCH = -1;

    /**
     * Takes one character of a set and goes on with the next instruction; or, without a set, goes on at both places.
     *
     * @param first place, or {@link #MATCH}
     */
    record Instruction(@Nullable IntPredicate set, int first, int second) {
        static Instruction fork(int first, int second) {
            return new Instruction(null, first, second);
        }
    }

    private final List<Instruction> instructions = new ArrayList<>();

    /** The groups and anchors, by the place of the fork at which a way passes them. Null if only whole texts are matched. */
    private final @Nullable Map<Integer, Mark> marks;

    /** What a way meets at a fork. */
    sealed interface Mark {}

    /** The start of the group {@code index / 2}, or for an odd index its end. */
    record Boundary(int index) implements Mark {}

    /** The way goes on only at the start of the text, or only at its end. */
    record Edge(boolean isStart) implements Mark {}

    private Program(@Nullable Map<Integer, Mark> marks) {
        this.marks = marks;
    }

    /** @throws XsdPatternException for a pattern whose repetitions multiply beyond bounds */
    static Program of(XsdPatternParser.Node pattern) {
        return of(pattern, new Program(null));
    }

    /** The same with marks. The whole pattern is the group 0. */
    static Program withMarks(XsdPatternParser.Node pattern) {
        return of(new XsdPatternParser.Group(0, pattern), new Program(new HashMap<>()));
    }

    private static Program of(XsdPatternParser.Node pattern, Program program) {
        program.add(pattern);
        program.append(Instruction.fork(MATCH, MATCH));
        return program;
    }

    @Nullable Mark mark(int place) {
        return marks == null ? null : marks.get(place);
    }

    boolean hasGroup(int number) {
        return marks != null && marks.containsValue(new Boundary(2 * number));
    }

    int size() {
        return instructions.size();
    }

    Instruction get(int place) {
        return instructions.get(place);
    }

    /** The sets of all instructions, each once; repeated parts share theirs. */
    Set<IntPredicate> sets() {
        Set<IntPredicate> sets = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Instruction instruction : instructions) {
            if (instruction.set != null) {
                sets.add(instruction.set);
            }
        }
        return sets;
    }

    private void add(XsdPatternParser.Node node) {
        switch (node) {
            case XsdPatternParser.OneOf character -> append(new Instruction(character.set(), size() + 1, MATCH));
            case XsdPatternParser.Sequence sequence -> sequence.parts().forEach(this::add);
            case XsdPatternParser.Choice choice -> addChoice(choice.branches());
            case XsdPatternParser.Repetition repetition -> addRepetition(repetition);
            case XsdPatternParser.Anchor anchor -> addMark(new Edge(anchor.isStart()));
            case XsdPatternParser.Group group -> {
                addMark(new Boundary(2 * group.number()));
                add(group.body());
                addMark(new Boundary(2 * group.number() + 1));
            }
        }
    }

    private void addMark(Mark mark) {
        if (marks != null) {
            marks.put(size(), mark);
            append(Instruction.fork(size() + 1, size() + 1));
        }
    }

    private void addChoice(List<XsdPatternParser.Node> branches) {
        List<Integer> ends = new ArrayList<>();
        for (int i = 0; i < branches.size() - 1; i++) {
            int fork = reserve();
            add(branches.get(i));
            ends.add(reserve());
            instructions.set(fork, Instruction.fork(fork + 1, size()));
        }
        add(branches.getLast());
        ends.forEach(end -> instructions.set(end, Instruction.fork(size(), size())));
    }

    private void addRepetition(XsdPatternParser.Repetition repetition) {
        for (int i = 0; i < repetition.min(); i++) {
            int before = size();
            add(repetition.body());
            if (size() == before) {
                return; // nothing, however often
            }
        }
        if (repetition.isEndless()) {
            int fork = reserve();
            add(repetition.body());
            append(Instruction.fork(fork, fork));
            instructions.set(fork, Instruction.fork(fork + 1, size()));
            return;
        }
        List<Integer> forks = new ArrayList<>();
        for (int i = repetition.min(); i < repetition.max(); i++) {
            forks.add(reserve());
            add(repetition.body());
        }
        forks.forEach(fork -> instructions.set(fork, Instruction.fork(fork + 1, size())));
    }

    private int reserve() {
        append(Instruction.fork(MATCH, MATCH));
        return size() - 1;
    }

    private void append(Instruction instruction) {
        if (size() >= SIZE_MAX) {
            throw new XsdPatternException("its repetitions make more than " + SIZE_MAX + " parts: it is too large");
        }
        instructions.add(instruction);
    }
}
