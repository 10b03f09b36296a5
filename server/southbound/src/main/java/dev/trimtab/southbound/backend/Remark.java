package dev.trimtab.southbound.backend;

import dev.trimtab.core.authz.BackendText;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Why a configured node, with everything below it, is not in effect as it is written: an entry of {@code trimtab-adapter:accounting}.
 *
 * @param path a list without keys stands for all its entries
 * @param enforced what the system has instead; empty unless it differs
 * @param message why a system refuses it; without words if there are none
 * @param isReadBack whether a read after the write has shown another value
 */
public record Remark(
        Path path,
        Status status,
        String reason,
        String enforced,
        boolean awaitsAttach,
        BackendText message,
        boolean isReadBack) {
    /** The reason why the node is not in effect. */
    public enum Status {
        REFUSED,
        NOT_SENT,
        DIFFERS,
        NOT_NEEDED;

        /** Parses a status. An unknown word never counts as proof that the node was sent. */
        public static Status of(String word) {
            return Stream.of(values())
                    .filter(one -> one.word().equals(word))
                    .findFirst()
                    .orElse(NOT_SENT);
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public Remark(Path path, Status status, String reason, String enforced) {
        this(path, status, reason, enforced, false, BackendText.raw(""), false);
    }

    /** Whether it is a refusal whose reason the adapter has worded for the node. */
    public boolean isWorded() {
        return status == Status.REFUSED && !message.about().isRoot();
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
