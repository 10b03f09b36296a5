package dev.trimtab.southbound.backend;

import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.stream.IntStream;

/**
 * Why a configured node, with everything below it, is not in effect as it is written: an entry of {@code trimtab-adapter:accounting}.
 *
 * @param path a list without keys stands for all its entries
 * @param status {@code refused}, {@code not-sent}, {@code differs} or {@code not-needed}
 * @param enforced what the system has instead; empty unless it differs
 */
public record Remark(Path path, String status, String reason, String enforced, boolean awaitsAttach) {
    public Remark(Path path, String status, String reason, String enforced) {
        this(path, status, reason, enforced, false);
    }

    /** Whether it is about {@code node}, about something above it, or about something below it. */
    public boolean concerns(Path node) {
        return overlap(path, node);
    }

    /** Whether one of two paths is at or below the other, whatever their modules. */
    public static boolean overlap(Path path, Path node) {
        int depth = Math.min(path.elements().size(), node.elements().size());
        return IntStream.range(0, depth)
                .allMatch(i -> match(path.elements().get(i), node.elements().get(i)));
    }

    private static boolean match(PathElement one, PathElement other) {
        return plain(one).equals(plain(other))
                && (one.keys().isEmpty() || other.keys().isEmpty() || one.keys().equals(other.keys()));
    }

    private static String plain(PathElement element) {
        return element.name().substring(element.name().indexOf(':') + 1);
    }
}
