package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.type.BooleanTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.DecimalTypeDefinition;

/**
 * A {@code config false} leaf that is bound to a query.
 *
 * @param setting that it is drawn against; null for none
 * @param prometheusFrom the leaf with the URL of each site's Prometheus; null for none
 */
record Dial(
        LabelledLeaf leaf,
        String query,
        @Nullable RulePattern setting,
        @Nullable RulePattern prometheusFrom) {
    private static final String LABELS = "$labels";

    @Binds
    static Dial of(
            @Setting(Setting.SELF) LabelledLeaf leaf,
            String query,
            @Nullable RulePattern setting,
            @Nullable RulePattern prometheusFrom,
            boolean shared,
            @Nullable RulePattern sumOver) {
        return new Dial(leaf.with(shared, sumOver), query, setting, prometheusFrom);
    }

    String name() {
        return leaf.name();
    }

    /** The Prometheus of an instance; empty for the server's. */
    Optional<SitePrometheus> site(TargetView view, Path instance) {
        return prometheusFrom == null ? Optional.empty() : SitePrometheus.at(prometheusFrom.beside(instance), view);
    }

    /** The {@link #site} of each instance in a target. */
    Stream<Optional<SitePrometheus>> sites(TargetView view) {
        return leaf.in(view.model()).filter(Dial::canShow).stream()
                .flatMap(_ -> leaf.instances(new VisibleTarget(view, Visibility.ALL), Path.ROOT).stream())
                .map(one -> site(view, one.path()));
    }

    /** The query for all instances at a site, or for null in all targets. */
    String queryForAll(@Nullable SitePrometheus site) {
        return query(leaf.labelNames(), _ -> "!=\"\"", site);
    }

    /** The query for the instances with these labels. Its labels' values are string literals, whatever they contain: JSON's escapes are PromQL's too. */
    String queryFor(Map<String, String> labels, @Nullable SitePrometheus site) {
        return query(labels.keySet(), name -> "=" + new TextNode(labels.get(name)), site);
    }

    /** The query for the members of an instance, which have too few labels in common to narrow it. */
    String queryForAny(Collection<Map<String, String>> members, @Nullable SitePrometheus site) {
        return query(
                leaf.labelNames(),
                name -> "=~"
                        + new TextNode(members.stream()
                                .map(labels -> labels.getOrDefault(name, "").replaceAll("\\p{Punct}", "\\\\$0"))
                                .distinct()
                                .collect(Collectors.joining("|"))),
                site);
    }

    /** A site's series may lack the target's label. */
    private String query(Collection<String> labels, UnaryOperator<String> matcher, @Nullable SitePrometheus site) {
        return query.replace(
                LABELS,
                labels.stream()
                        .map(name -> name
                                + (site != null && name.equals(leaf.targetLabel())
                                        ? "=~\"" + site.target() + "|\""
                                        : matcher.apply(name)))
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
                && !leaf.isSecretInYang()
                && (LeafValues.isNumber(leaf) || leaf.type().resolved().definition() instanceof BooleanTypeDefinition);
    }
}
