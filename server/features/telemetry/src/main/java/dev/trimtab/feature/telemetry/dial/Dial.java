package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.engine.schema.SchemaNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.type.BooleanTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.DecimalTypeDefinition;

/**
 * A {@code config false} leaf that is bound to a query.
 *
 * @param setting that it is drawn against; null for none
 */
record Dial(
        @Setting(Setting.SELF) LabelledLeaf leaf,
        String query,
        @Nullable RulePattern setting) {
    private static final String LABELS = "$labels";

    String name() {
        return leaf.name();
    }

    /** The query for all instances in all targets. */
    String queryForAll() {
        return query.replace(
                LABELS,
                leaf.labelNames().stream().map(label -> label + "!=\"\"").collect(Collectors.joining(",")));
    }

    /** The query for the instances with these labels. Its labels' values are string literals, whatever they contain: JSON's escapes are PromQL's too. */
    String queryFor(Map<String, String> labels) {
        return query.replace(
                LABELS,
                labels.entrySet().stream()
                        .map(label -> label.getKey() + "=" + new TextNode(label.getValue()))
                        .collect(Collectors.joining(",")));
    }

    /** Those labels of a series that tell instances apart. */
    Map<String, String> identify(JsonNode series) {
        Map<String, String> labels = new HashMap<>();
        leaf.labelNames()
                .forEach(name ->
                        labels.put(name, series.path("metric").path(name).asText()));
        return labels;
    }

    /** A sample as a value of a leaf, rounded to its type; for a boolean, whether it is not 0. Empty if the type cannot hold it. */
    static Optional<Object> value(SchemaNode leaf, double sample) {
        BigDecimal number = BigDecimal.valueOf(sample);
        String text = switch (leaf.type().resolved().definition()) {
            case BooleanTypeDefinition _ -> Boolean.toString(sample != 0);
            case DecimalTypeDefinition decimal ->
                number.setScale(decimal.getFractionDigits(), RoundingMode.HALF_EVEN)
                        .toPlainString();
            default -> number.setScale(0, RoundingMode.HALF_EVEN).toPlainString();
        };
        return leaf.type().takes(text) ? Optional.of(leaf.type().parse(text)) : Optional.empty();
    }

    static boolean canShow(SchemaNode leaf) {
        return !leaf.config()
                && !leaf.isKey()
                && !leaf.isSecret()
                && !leaf.isInSecretList()
                && (LeafValues.isNumber(leaf) || leaf.type().resolved().definition() instanceof BooleanTypeDefinition);
    }
}
