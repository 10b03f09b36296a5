package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares what a system was given with what it gives back. */
final class Holding {
    private Holding() {}

    /**
     * Whether {@code held} has everything that was {@code sent}. A system may add members of its own, such as a time, and leave out
     * members that are zero, false or empty.
     */
    static boolean isHeld(JsonNode sent, JsonNode held) {
        return switch (sent.getNodeType()) {
            case OBJECT -> sent.properties().stream().allMatch(e -> isHeld(e.getValue(), held.path(e.getKey())));
            case ARRAY -> isArrayHeld(sent, held);
            case NUMBER ->
                held.isNumber()
                        ? held.decimalValue().compareTo(sent.decimalValue()) == 0
                        : held.isMissingNode() && sent.decimalValue().signum() == 0;
            case STRING -> held.isMissingNode() ? sent.asText().isEmpty() : sent.equals(held);
            case BOOLEAN -> held.asBoolean() == sent.asBoolean();
            case NULL, MISSING, BINARY, POJO -> held.isMissingNode() || held.equals(sent);
        };
    }

    /** Whether {@code part} is {@code whole} without some of its members and elements. */
    static boolean isPartOf(JsonNode part, JsonNode whole) {
        if (part.isArray()) {
            Set<JsonNode> same = whole.valueStream().collect(Collectors.toSet());
            return part.valueStream()
                    .allMatch(one -> same.contains(one) || whole.valueStream().anyMatch(other -> isPartOf(one, other)));
        }
        return part.isObject()
                ? part.propertyStream().allMatch(one -> isPartOf(one.getValue(), whole.path(one.getKey())))
                : !whole.isMissingNode() && isHeld(part, whole);
    }

    private static boolean isArrayHeld(JsonNode sent, JsonNode held) {
        if (held.size() != sent.size()) {
            return false;
        }
        for (int i = 0; i < sent.size(); i++) {
            if (!isHeld(sent.get(i), held.get(i))) {
                return false;
            }
        }
        return true;
    }
}
