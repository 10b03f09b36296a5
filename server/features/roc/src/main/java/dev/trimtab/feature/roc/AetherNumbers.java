package dev.trimtab.feature.roc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The values that Aether's ROC has as JSON numbers, and the models here as strings: bit rates, and three leaves of version 2.0. */
final class AetherNumbers {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int IMSI_DIGITS = 15;
    private static final Map<String, Form> OF_2_0 = Map.of(
            "sst", new Form(16, 1, 0xFF),
            "sd", new Form(16, 6, 0xFF_FFFF),
            "imsi", new Form(10, IMSI_DIGITS, 999_999_999_999_999L));

    private final Map<String, Form> forms;

    /** How a number is written as a string. */
    private record Form(int radix, int digitsMin, long max) {
        String text(long number) {
            String digits = Long.toString(number, radix).toUpperCase(Locale.ROOT);
            return "0".repeat(Math.max(0, digitsMin - digits.length())) + digits;
        }
    }

    AetherNumbers(ModelId model) {
        this.forms = isAether(model) && model.version().startsWith("2.0.") ? OF_2_0 : Map.of();
    }

    static boolean isAether(ModelId model) {
        return model.name().equals("aether");
    }

    /** Whether {@link #fromRoc} can change anything. */
    boolean convertsRequests() {
        return !forms.isEmpty();
    }

    /** The value of a node with strings for ROC's numbers. Objects are changed in place; what the model does not know stays. */
    JsonNode fromRoc(TargetId target, SchemaNode schema, JsonNode value) {
        Form form = forms.get(schema.name());
        if (form != null && value.isNumber()) {
            if (!value.canConvertToExactIntegral()
                    || !value.canConvertToLong()
                    || value.asLong() < 0
                    || value.asLong() > form.max) {
                String reason = "as a number, " + schema.name() + " is a whole one from 0 to " + form.max;
                var violation = new Violation(schema.path(), "range", value.toString(), reason, null);
                throw new Failure.Invalid(target, List.of(violation)).asException();
            }
            return TextNode.valueOf(form.text(value.asLong()));
        }
        if (value instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> member : object.properties()) {
                SchemaNode child = schema.child(member.getKey());
                if (child != null) {
                    member.setValue(fromRoc(target, child, member.getValue()));
                }
            }
        } else if (schema.kind() == SchemaNode.Kind.LIST) {
            value.forEach(entry -> fromRoc(target, schema, entry));
        }
        return value;
    }

    /** Copies the JSON of a node, with numbers where ROC has them. */
    void toRoc(SchemaNode schema, byte[] json, OutputStream to) throws IOException {
        try (JsonParser in = JSON.createParser(json);
                JsonGenerator out = Json.generator(to)) {
            in.nextToken();
            copy(schema, in, out);
        }
    }

    private void copy(@Nullable SchemaNode schema, JsonParser in, JsonGenerator out) throws IOException {
        if (schema == null) {
            out.copyCurrentStructure(in);
        } else if (in.currentToken().isStructStart()) {
            out.copyCurrentEvent(in);
            while (!in.nextToken().isStructEnd()) {
                SchemaNode member = schema;
                if (in.hasToken(JsonToken.FIELD_NAME)) {
                    member = schema.child(in.currentName());
                    out.copyCurrentEvent(in);
                    in.nextToken();
                }
                copy(member, in, out);
            }
            out.copyCurrentEvent(in);
        } else {
            Optional<BigInteger> number =
                    in.hasToken(JsonToken.VALUE_STRING) ? number(schema, in.getText()) : Optional.empty();
            if (number.isPresent()) {
                out.writeNumber(number.get());
            } else {
                out.copyCurrentEventExact(in);
            }
        }
    }

    /** An IMSI of 14 digits stays a string: written back as a number, it would be another one. */
    private Optional<BigInteger> number(SchemaNode schema, String text) {
        if (schema.kind() != SchemaNode.Kind.LEAF && schema.kind() != SchemaNode.Kind.LEAF_LIST) {
            return Optional.empty();
        }
        Form form = forms.get(schema.name());
        if (form != null && text.matches(form.radix == 10 ? "\\d{" + IMSI_DIGITS + "}" : "\\p{XDigit}+")) {
            return Optional.of(new BigInteger(text, form.radix));
        }
        LeafType.Base base = schema.type().resolved().base();
        boolean isWide = base == LeafType.Base.UINT64 || base == LeafType.Base.INT64;
        return isWide && text.matches("-?\\d+") ? Optional.of(new BigInteger(text)) : Optional.empty();
    }
}
