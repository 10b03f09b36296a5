package dev.trimtab.engine.validation;

import com.google.common.hash.Hashing;
import dev.trimtab.engine.xpath.XSchema;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The name of a YANG constraint, such as {@code leafref:/port/vlan} or {@code must-1f0c9a2e:/port}. Waivers store it, so its form never changes.
 * Thread-safe.
 */
final class RuleName {
    private static final int DIGITS = 8;

    private final String kind;
    private final XSchema node;
    private final String argument;
    /** Made on demand: a large model has a million rules. */
    private @Nullable String text;

    RuleName(String kind, XSchema node) {
        this(kind, node, "");
    }

    /** @param argument distinguishes the rules of one kind at one node */
    RuleName(String kind, XSchema node, String argument) {
        this.kind = kind;
        this.node = node;
        this.argument = argument;
    }

    /** Keeps no text, so it suits a search through all rules. */
    boolean is(String name) {
        return name.startsWith(kind)
                && (node.parent() == null || name.endsWith(node.node().name()))
                && name.equals(format());
    }

    @Override
    public String toString() {
        String known = text;
        if (known == null) {
            known = format();
            text = known;
        }
        return known;
    }

    private String format() {
        return kind + (argument.isEmpty() ? "" : "-" + digest()) + ":"
                + node.node().path();
    }

    private String digest() {
        return Hashing.sha256()
                .hashString(argument.strip().replaceAll("\\s+", " "), StandardCharsets.UTF_8)
                .toString()
                .substring(0, DIGITS);
    }
}
