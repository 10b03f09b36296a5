package dev.trimtab.engine.validation;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.XSchema;
import java.util.List;

/** Refuses new values that a type reads only because an earlier release may have stored them; see {@link LeafCodec#checkNew}. */
final class PatternRules {
    private PatternRules() {}

    static List<Rule> of(XSchema node) {
        LeafType type = node.type();
        if (type == null || !type.codec().isTolerant()) {
            return List.of();
        }
        return List.of(Rule.of(node, List.<Reading>of(), (leaf, _, report) -> {
            try {
                if (leaf.stored() != null) {
                    type.codec().checkNew(requireNonNull(leaf.value()));
                }
            } catch (InvalidValueException e) {
                report.add(
                        leaf,
                        e.rule(),
                        leaf.schema().node().isSecret() || leaf.schema().node().isMarked()
                                ? e.withoutValue().message()
                                : e.message(),
                        e.appTag());
            }
        }));
    }
}
