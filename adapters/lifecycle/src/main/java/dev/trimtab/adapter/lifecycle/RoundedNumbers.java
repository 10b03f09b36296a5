package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the numbers that a chart does not get as they are written: Helm keeps each as a floating-point number of 64 bits. */
final class RoundedNumbers {
    private static final ObjectMapper EXACT =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final String REASON = "Helm rounds a number that has more than about 16 digits. Give it as a text.";
    private static final int NAMED_MAX = 5;

    private RoundedNumbers() {}

    /** A remark for each {@code json} and {@code values-yaml} with such a number, in an entry of a list and in the lists below it. */
    static Stream<Remark> in(Path list, JsonNode entry) {
        return Stream.of(entry).mapMulti((top, remarks) -> visit(list, top, remarks));
    }

    private static void visit(Path list, JsonNode entry, Consumer<Remark> remarks) {
        entry.forEachEntry((name, member) -> {
            if (name.equals("values-yaml") || name.equals("json")) {
                String rounded = rounded(name.equals("json") ? exact(member.asText()) : Values.file(member))
                        .limit(NAMED_MAX)
                        .collect(Collectors.joining(", "));
                if (!rounded.isEmpty()) {
                    remarks.accept(new Remark(path(list, entry).child(name), Remark.Status.DIFFERS, REASON, rounded));
                }
            } else if (member.isArray() && member.path(0).isObject()) {
                Path below = path(list, entry).child(name);
                member.forEach(inner -> visit(below, inner, remarks));
            }
        });
    }

    /** Each list on the way to values has the first of these leaves as its key; an override of a group has the last two. */
    private static Path path(Path list, JsonNode entry) {
        String name = list.elements().getLast().name();
        Map<String, String> keys = new TreeMap<>();
        Stream.of("name", "version", "path", "bundle", "release")
                .filter(key -> entry.path(key).isTextual())
                .limit(name.equals("override") ? 2 : 1)
                .forEach(key -> keys.put(key, entry.path(key).asText()));
        return list.parent().child(new PathElement(name, keys));
    }

    private static JsonNode exact(String json) {
        try {
            return EXACT.readTree(json);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    private static Stream<String> rounded(JsonNode node) {
        if (!node.isNumber()) {
            return node.valueStream().flatMap(RoundedNumbers::rounded);
        }
        double kept = node.doubleValue();
        if (!Double.isFinite(kept)) {
            return Stream.empty(); // Helm takes it for a text
        }
        BigDecimal shown = BigDecimal.valueOf(kept);
        return shown.compareTo(node.decimalValue()) == 0
                ? Stream.empty()
                : Stream.of(node.asText() + " becomes " + shown.toPlainString());
    }
}
