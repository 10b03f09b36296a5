package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.engine.xpath.XTree;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** What the leaves of one model refer to in other targets. Thread-safe. */
public final class Links {
    private final XSchema schema;
    private final List<LinkRule> rules;

    Links(XSchema schema, List<LinkRule> rules) {
        this.schema = schema;
        this.rules = List.copyOf(rules);
    }

    List<String> referredModels() {
        return rules.stream().map(LinkRule::model).distinct().sorted().toList();
    }

    /** Whether a leaf can refer to an entry at or below a place in a target of the model with this name. */
    public boolean canReferTo(String model, Path place) {
        for (LinkRule rule : rules) {
            if (rule.model().equals(model) && rule.canBeBelow(place)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The references of one configuration to entries at or below a place of another target. Costs what it finds. For one thread.
     *
     * @param indexes the known indexes of {@code root}
     */
    public Stream<Link> to(TargetId other, Path place, NormalizedNode root, ConstraintIndexes indexes) {
        XNode cursor = new XTree(schema, root).root();
        return rules.stream().flatMap(rule -> rule.to(other.value(), place, cursor, indexes));
    }

    /**
     * What a leaf may name; the leaf need not exist.
     *
     * @return a link whose entry is the pattern of the key leaves; empty if the leaf refers to no other target, or does not say which
     */
    public Optional<Link> choices(NormalizedNode root, Instance leaf) {
        return rules.stream()
                .filter(rule -> rule.leaf().node() == leaf.schema())
                .findFirst()
                .flatMap(rule -> rule.choices(Address.suppose(new XTree(schema, root).root(), rule.leaf(), leaf.id())));
    }

    /** If a leaf names the target of a reference: the name of the model that this target must have. */
    public Optional<String> modelOfTarget(SchemaNode leaf) {
        return rules.stream()
                .filter(rule -> rule.takesTargetFrom(leaf))
                .map(LinkRule::model)
                .findFirst();
    }
}
