package dev.trimtab.core.read;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import java.util.List;
import org.opendaylight.yangtools.yang.model.api.type.RangeRestrictedTypeDefinition;

/** The values of the leaves that a rule names. */
public final class LeafValues {
    private LeafValues() {}

    /** One leaf, with its value in canonical form. */
    public record Found(Path path, String text) {}

    /** The leaves that have a value or a default. None if the model has no such leaf, or its YANG calls it secret. Other secrets are for those who may read them. */
    public static List<Found> of(RulePattern leaves, VisibleTarget target) {
        return leaves.in(target.model()).filter(leaf -> !leaf.isSecretInYang()).stream()
                .flatMap(leaf ->
                        target.find(leaves.path(), leaf.config() ? Content.CONFIG : Content.STATE, true).stream()
                                .filter(match -> !match.isSecret()
                                        || target.visibility()
                                                .reveals(match.instance().path()))
                                .map(match -> new Found(
                                        match.instance().path(),
                                        leaf.type().canonical(match.node().body()))))
                .toList();
    }

    /** Whether a text is a way to write a canonical value of a leaf, as {@code +07} is for 7. */
    public static boolean isSpelling(SchemaNode leaf, String text, String canonical) {
        LeafType type = leaf.type();
        return type.takes(text)
                && type.meaning(type.parse(text))
                        .equals(
                                type.hasSpellings() && type.takes(canonical)
                                        ? type.meaning(type.parse(canonical))
                                        : canonical);
    }

    /** Whether a leaf's type is an integer or decimal. */
    public static boolean isNumber(SchemaNode leaf) {
        return leaf.type().resolved().definition() instanceof RangeRestrictedTypeDefinition<?, ?>;
    }
}
