package dev.trimtab.engine.json;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import dev.trimtab.model.secret.SecretForms;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Reads what somebody wants to write to one node, as JSON or as a scalar. */
public final class ValueReader {
    private ValueReader() {}

    /**
     * Reads a value, which may have no annotations but those of the root.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for state, for a scalar where only JSON fits, for a text
     *     that is no JSON, and for a key that would change
     */
    public static Decoded read(LoadedModel model, Instance at, Value value) {
        return read(at, value, (json, strict) -> JsonReader.read(model, at, json, strict));
    }

    /** {@link #read} of a value with the annotations of its nodes. */
    public static Decoded readAnnotated(LoadedModel model, Instance at, Value value) {
        return read(at, value, (json, strict) -> JsonReader.readAnnotated(model, at, json, strict));
    }

    @FunctionalInterface
    private interface Texts {
        Decoded read(byte[] json, boolean strict);
    }

    private static Decoded read(Instance at, Value value, Texts texts) {
        if (!at.schema().config()) {
            throw new Failure.Malformed(at.path(), at.path() + " is read-only").asException();
        }
        Decoded decoded =
                value instanceof Value.Json(byte[] json, boolean strict) ? texts.read(json, strict) : scalar(at, value);
        NormalizedNode node = decoded.node();
        return node == null || !at.schema().isKey()
                ? decoded
                : new Decoded(unchangedKey(at, node), decoded.annotations(), List.of());
    }

    static Decoded scalar(Instance at, Value value) {
        SchemaNode schema = at.schema();
        try {
            NormalizedNode node = switch (schema.kind()) {
                case LEAF ->
                    ImmutableNodes.leafNode(
                            schema.qname(),
                            isMask(schema, value) ? Mask.KEPT : schema.type().fromValue(value));
                case LEAF_LIST ->
                    isMask(schema, value)
                            ? LeafLists.node(schema, List.of(Mask.KEPT))
                            : LeafLists.ofScalars(schema, value);
                default ->
                    throw new Failure.Malformed(
                                    at.path(), at.path() + " is not a leaf and takes JSON, not a scalar value")
                            .asException();
            };
            return new Decoded(node, List.of(), List.of());
        } catch (InvalidValueException e) {
            String text = text(value);
            boolean isSecret = schema.isSecret() || (text != null && SecretForms.areIn(text));
            InvalidValueException told = schema.isSecret() ? e.withoutValue() : isSecret ? e.withoutHeldValue() : e;
            var violation = new Violation(at.path(), e.rule(), isSecret ? null : text, told.message(), told.appTag());
            return new Decoded(null, List.of(), List.of(violation));
        }
    }

    private static boolean isMask(SchemaNode schema, Value value) {
        return (value.equals(Mask.VALUE)
                        || (value instanceof Value.Sequence(var all) && all.equals(List.of(Mask.VALUE))))
                && (schema.isSecret()
                        || (schema.canHoldSecret() && !schema.type().takes(Mask.TEXT)));
    }

    /** The offending value for the person who sent it. */
    private static @Nullable String text(Value value) {
        return switch (value) {
            case Value.Json(byte[] json, boolean _) -> new String(json, StandardCharsets.UTF_8);
            case Value.Text(String text) -> text;
            case Value.Int(long number) -> Long.toString(number);
            case Value.Uint(long number) -> Long.toUnsignedString(number);
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Floating(double number) -> Double.toString(number);
            case Value.Decimal(var number) -> number.toPlainString();
            case Value.Binary(byte[] bytes) -> bytes.length + " bytes";
            case Value.Sequence(List<Value> elements) -> elements.size() + " elements";
        };
    }

    /** A key leaf may be written with the value it has, in any spelling, and no other: keys never change (RFC 7950 section 7.8.2). */
    private static NormalizedNode unchangedKey(Instance at, NormalizedNode node) {
        PathElement entry = at.path().elements().get(at.path().elements().size() - 2);
        String key = entry.keys().getOrDefault(at.schema().name(), "");
        LeafType type = at.schema().type();
        String given = type.canonical(node.body());
        if (key.equals(given)) {
            return node;
        }
        if (!type.takes(key) || !type.meaning(type.parse(key)).equals(type.meaning(node.body()))) {
            throw new Failure.Malformed(
                            at.path(),
                            "key " + at.path() + " cannot be changed to '" + given + "'; write another entry")
                    .asException();
        }
        return ImmutableNodes.leafNode(at.schema().qname(), type.parse(key));
    }
}
