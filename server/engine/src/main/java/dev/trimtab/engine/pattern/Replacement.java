package dev.trimtab.engine.pattern;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each match of a pattern in a text. The pattern is one of XML Schema, with the anchors {@code ^} and {@code $}. All ways through it
 * are followed at once, so nothing is tried twice in the search for one match. Immutable.
 */
public final class Replacement {
    private static final int GROUPS = 10;
    private static final Pattern PART = Pattern.compile("\\$(\\d)|\\\\([$\\\\])|([^$\\\\]+)");

    private final Program program;
    private final List<Part> parts = new ArrayList<>();

    /** A text, or the group with a number that is not negative. */
    private record Part(String text, int group) {}

    /** One way through the pattern, with the start and end of each group that it has passed. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Way(int place, int[] boundaries) {}

    /**
     * Reads both.
     *
     * @param replacement may name the match as {@code $0}, and its groups as {@code $1} to {@code $9}
     * @throws XsdPatternException if one of them is wrong
     */
    public Replacement(String pattern, String replacement) {
        program = Program.withMarks(XsdPatternParser.parse(pattern, true));
        if (find("", 0, _ -> {}) != null) {
            throw new XsdPatternException("the pattern matches the empty text");
        }
        Matcher part = PART.matcher(replacement);
        for (int at = 0; at < replacement.length(); at = part.end()) {
            if (!part.region(at, replacement.length()).lookingAt()) {
                throw new XsdPatternException("the replacement has $0 to $9, and writes the signs as \\$ and \\\\");
            }
            int group = part.group(1) == null ? -1 : Integer.parseInt(part.group(1));
            if (group >= 0 && !program.hasGroup(group)) {
                throw new XsdPatternException("the pattern has no group " + group);
            }
            parts.add(new Part(part.group(2) == null ? part.group() : part.group(2), group));
        }
    }

    /** Replaces each match in a text. {@code spend} is told the steps that are taken, and may throw to end it. */
    public String in(String text, IntConsumer spend) {
        var result = new StringBuilder();
        int at = 0;
        for (Way match = find(text, at, spend); match != null; match = find(text, at, spend)) {
            int[] boundaries = match.boundaries();
            result.append(text, at, boundaries[0]);
            for (Part part : parts) {
                String added = part.group() < 0
                        ? part.text()
                        : text.substring(boundaries[2 * part.group()], boundaries[2 * part.group() + 1]);
                spend.accept(1 + added.length());
                result.append(added);
            }
            at = boundaries[1];
        }
        return result.append(text, at, text.length()).toString();
    }

    /** The leftmost match. Of those that begin there, repetitions take all they can, and earlier branches win. */
    private @Nullable Way find(String text, int from, IntConsumer spend) {
        Way match = null;
        List<Way> ways = new ArrayList<>();
        for (int at = from; at <= text.length() && (match == null || !ways.isEmpty()); ) {
            if (match == null) {
                ways.add(new Way(0, new int[2 * GROUPS]));
            }
            int character = at < text.length() ? text.codePointAt(at) : -1;
            List<Way> next = new ArrayList<>();
            for (Way way : pastForks(ways, at, text.length(), spend)) {
                if (way.place() == Program.MATCH) {
                    match = way;
                    break;
                }
                Program.Instruction instruction = program.get(way.place());
                if (character >= 0
                        && instruction.set() != null
                        && instruction.set().test(character)) {
                    next.add(new Way(instruction.first(), way.boundaries()));
                }
            }
            ways = next;
            at += character < 0 ? 1 : Character.charCount(character);
        }
        return match;
    }

    /** The ways that wait for a character or have matched, the preferred ones first. */
    private List<Way> pastForks(List<Way> ways, int at, int length, IntConsumer spend) {
        List<Way> waiting = new ArrayList<>();
        var seen = new BitSet();
        Deque<Way> open = new ArrayDeque<>(ways);
        while (!open.isEmpty()) {
            Way way = open.pop();
            spend.accept(1);
            if (seen.get(way.place() - Program.MATCH)) {
                continue;
            }
            seen.set(way.place() - Program.MATCH);
            if (way.place() == Program.MATCH || program.get(way.place()).set() != null) {
                waiting.add(way);
            } else if (!(program.mark(way.place()) instanceof Program.Edge edge)
                    || at == (edge.isStart() ? 0 : length)) {
                int[] boundaries = boundaries(way, at);
                open.push(new Way(program.get(way.place()).second(), boundaries));
                open.push(new Way(program.get(way.place()).first(), boundaries));
            }
        }
        return waiting;
    }

    private int[] boundaries(Way way, int at) {
        if (program.mark(way.place()) instanceof Program.Boundary(int index) && index < 2 * GROUPS) {
            int[] changed = Arrays.copyOf(way.boundaries(), 2 * GROUPS);
            changed[index] = at;
            return changed;
        }
        return way.boundaries();
    }
}
