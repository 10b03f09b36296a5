package dev.trimtab.core.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.engine.schema.SchemaNode;
import java.math.BigDecimal;
import java.util.stream.Stream;

/** A condition on the value of a leaf, as the model {@code system} writes it: one of four leaves has the operand. */
public record Comparison(Kind kind, String operand) {
    public enum Kind {
        ABOVE("above", "is above"),
        BELOW("below", "is below"),
        EQUALS("equals", "is"),
        DIFFERS("differs-from", "is not");

        private final String leaf;
        private final String words;

        Kind(String leaf, String words) {
            this.leaf = leaf;
            this.words = words;
        }
    }

    /** From a list entry that has one of the leaves. */
    public static Comparison parse(JsonNode entry) {
        Kind kind = Stream.of(Kind.values())
                .filter(one -> entry.has(one.leaf))
                .findFirst()
                .orElseThrow();
        return new Comparison(kind, entry.path(kind.leaf).asText());
    }

    public boolean needsNumbers() {
        return kind == Kind.ABOVE || kind == Kind.BELOW;
    }

    /** Whether values of this leaf can be compared with the operand. */
    public boolean fits(SchemaNode leaf) {
        return needsNumbers() ? LeafValues.isNumber(leaf) : leaf.type().takes(operand);
    }

    /** For a canonical value of a leaf that {@link #fits}. */
    public boolean holds(SchemaNode leaf, String value) {
        return switch (kind) {
            case ABOVE -> new BigDecimal(value).compareTo(new BigDecimal(operand)) > 0;
            case BELOW -> new BigDecimal(value).compareTo(new BigDecimal(operand)) < 0;
            case EQUALS -> LeafValues.isSpelling(leaf, operand, value);
            case DIFFERS -> !LeafValues.isSpelling(leaf, operand, value);
        };
    }

    @Override
    public String toString() {
        return kind.words + " " + operand;
    }
}
