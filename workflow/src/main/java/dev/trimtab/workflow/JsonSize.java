package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures JSON values. A node that occurs twice counts twice, as it does when the value is written. Measuring stops at the limits, so it
 * is quick for any value. Used once; not thread-safe.
 */
public final class JsonSize {
    /** Most characters of a value as JSON. */
    static final int CHARS_MAX = 16_000_000;
    /** Most levels of a value. A configuration has up to 200; Jackson writes no more than 1,000. */
    static final int DEPTH_MAX = 256;

    private final long charsMax;
    private long chars;
    private long bytes;
    private int depth;
    private int width;

    private JsonSize(long charsMax) {
        this.charsMax = charsMax;
    }

    static JsonSize of(JsonNode value) {
        return added(value, null);
    }

    /** Measures the parts of a value that {@code base} does not have at the same place. */
    static JsonSize added(JsonNode value, @Nullable JsonNode base) {
        var size = new JsonSize(CHARS_MAX);
        size.add(value, base, 0);
        return size;
    }

    /** Why a value from outside cannot be given to an instance; empty if it can. */
    public static Optional<String> excess(JsonNode value, int charsMax) {
        var size = new JsonSize(charsMax);
        size.add(value, null, 0);
        return size.excess();
    }

    Optional<String> excess() {
        if (depth > DEPTH_MAX) {
            return Optional.of("more than " + DEPTH_MAX + " levels");
        }
        return chars > charsMax ? Optional.of("more than " + charsMax + " characters as JSON") : Optional.empty();
    }

    private void add(JsonNode value, @Nullable JsonNode base, int level) {
        if (isSame(value, base) || chars > charsMax || depth > DEPTH_MAX) {
            return;
        }
        bytes += ownBytes(value);
        chars += value.isTextual() ? chars(value.textValue()) : value.isNumber() ? digits(value) : 3;
        if (value.isContainerNode()) {
            depth = Math.max(depth, level + 1);
            width = Math.max(width, value.size());
            addChildren(value, base, level + 1);
        }
    }

    private void addChildren(JsonNode value, @Nullable JsonNode base, int level) {
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                add(value.get(i), base == null ? null : base.get(i), level);
            }
            return;
        }
        // A changed copy has its members in the same order, which saves looking them up.
        Iterator<Map.Entry<String, JsonNode>> parallel =
                base == null ? Collections.emptyIterator() : base.properties().iterator();
        for (var member : value.properties()) {
            if (parallel.hasNext()) {
                Map.Entry<String, JsonNode> other = parallel.next();
                if (isSame(member.getValue(), other.getValue())
                        && member.getKey().equals(other.getKey())) {
                    continue;
                }
            }
            JsonNode before = base == null ? null : base.get(member.getKey());
            if (before == null && chars <= charsMax) {
                chars += chars(member.getKey());
            }
            add(member.getValue(), before, level);
        }
    }

    @SuppressWarnings("ReferenceEquality") // only the very same node takes no more memory
    static boolean isSame(JsonNode value, @Nullable JsonNode other) {
        return value == other;
    }

    private static long chars(String text) {
        long chars = text.length() + 3L;
        for (int i = 0; i < text.length(); i++) {
            chars += text.charAt(i) < ' ' ? 5 : 0;
        }
        return chars;
    }

    private static int digits(JsonNode number) {
        return number.isInt()
                ? 2
                : number.isBigDecimal() || number.isBigInteger()
                        ? number.asText().length()
                        : 12;
    }

    /** Estimated heap bytes of a node without its children. */
    static long ownBytes(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> 56 + 2L * value.textValue().length();
            case ARRAY -> 64 + 6L * value.size();
            case OBJECT -> 128 + 48L * value.size();
            case NUMBER -> 16;
            default -> 0;
        };
    }

    /** Estimated length as JSON. */
    long chars() {
        return chars;
    }

    /** Estimated heap bytes. */
    long bytes() {
        return bytes;
    }

    /** Most children of one array or object. */
    int width() {
        return width;
    }
}
