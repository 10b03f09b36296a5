package dev.trimtab.queries.list;

import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import java.math.BigDecimal;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.Decimal64;
import org.opendaylight.yangtools.yang.common.Uint64;

/**
 * The value of a leaf as it is compared: numbers by their size and before all others, everything else as canonical text, where case decides
 * only between texts that are equal without it.
 *
 * @param number null for what is no number
 */
record LeafValue(@Nullable BigDecimal number, String text) implements Comparable<LeafValue> {
    private static final int SORTED_MAX = 200;
    private static final Comparator<String> TEXT =
            String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.naturalOrder());

    /** @param value as the tree has it */
    static LeafValue of(LeafType type, Object value) {
        String text = type.canonical(value);
        return new LeafValue(value instanceof Number ? new BigDecimal(text) : null, text);
    }

    /** The value that a cursor has. */
    static LeafValue restored(boolean isNumber, String text) {
        return new LeafValue(isNumber ? new BigDecimal(text) : null, text);
    }

    /** The beginning of a long text, by which lists are sorted: it has to fit into a URL. */
    LeafValue shortened() {
        return text.length() <= SORTED_MAX ? this : new LeafValue(number, text.substring(0, SORTED_MAX));
    }

    /**
     * Parses a value to compare with leaves of {@code type}. A number need not be in the range of the type, nor a text fit its pattern.
     *
     * @throws InvalidValueException for what no value of the type can be equal to or compared with
     */
    static LeafValue written(LeafType type, String text) {
        if (type.takes(text)) {
            return of(type, type.normalize(type.parse(text)));
        }
        return switch (type.resolved().base()) {
            case STRING, UNION -> new LeafValue(null, text);
            case INT8, INT16, INT32, INT64, UINT8, UINT16, UINT32, UINT64, DECIMAL64 -> number(type, text);
            default -> of(type, type.parse(text)); // says what is wrong
        };
    }

    private static LeafValue number(LeafType type, String text) {
        try {
            return new LeafValue(new BigDecimal(text), text);
        } catch (NumberFormatException _) {
            return of(type, type.parse(text)); // says what is wrong
        }
    }

    /** The order of two values of one leaf, without making more of them than needed: a sort asks a million times. */
    static int compare(LeafType type, Object left, Object right) {
        if (left instanceof String one && right instanceof String other) {
            return NaturalOrder.compare(one, other);
        }
        if (left instanceof Number one && right instanceof Number other && isLong(one) && isLong(other)) {
            return Long.compare(one.longValue(), other.longValue());
        }
        return sorted(of(type, left), of(type, right));
    }

    /** The order of a sorted list. Unlike in a filter, numbers within a text count by their size. */
    static int sorted(LeafValue left, LeafValue right) {
        return left.number == null && right.number == null
                ? NaturalOrder.compare(left.text, right.text)
                : left.compareTo(right);
    }

    private static boolean isLong(Number number) {
        return !(number instanceof Uint64) && !(number instanceof Decimal64);
    }

    @Override
    public int compareTo(LeafValue other) {
        if (number != null && other.number != null) {
            return number.compareTo(other.number);
        }
        if (number == null && other.number == null) {
            return TEXT.compare(text, other.text);
        }
        return number == null ? 1 : -1;
    }
}
