package dev.trimtab.feature.services.template;

import com.google.common.collect.Iterables;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.TemplateExpression;
import dev.trimtab.engine.xpath.XSchema;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A compiled rule. It runs once for each entry of its anchor, which is the unit of incremental rendering.
 *
 * @param anchor the list of the instances, or the list below it that the first {@code for-each} names
 * @param variable the name of the anchor's entry; empty if it has none
 * @param steps nested from the first to the last
 * @param reads everything that its output depends on, but the existence of the anchor's entry
 * @param readsTargets whether it reads targets through their variables
 * @param writes the nodes that it may claim, and their keys
 * @param variables those that its expressions use
 */
public record Rule(
        String name,
        int line,
        XSchema anchor,
        String variable,
        List<Step> steps,
        Output output,
        Set<Read> reads,
        boolean readsTargets,
        Set<SchemaNode> writes,
        Set<String> variables,
        Variant variant) {
    Rule with(Variant other) {
        return new Rule(name, line, anchor, variable, steps, output, reads, readsTargets, writes, variables, other);
    }

    /** The target that it writes. */
    public OnTargets target() {
        return Iterables.getOnlyElement(Iterables.filter(steps, OnTargets.class));
    }

    /** What happens before the output is made. */
    public sealed interface Step {}

    /** Goes on for each node. */
    public record ForEach(String variable, TemplateExpression nodes) implements Step {}

    /** Goes on if a condition holds. */
    public record When(TemplateExpression condition) implements Step {}

    /** Refuses the instance unless a condition holds. */
    public record Must(TemplateExpression condition, Text message) implements Step {}

    /** Goes on for each target; {@code name} replaces that of the selector. */
    public record OnTargets(
            Template.Selector selector, @Nullable Text name) implements Step {}

    /** What it claims, from the root of the target. */
    public record Output(
            List<Shape> shapes,
            @Nullable Text priority,
            @Nullable Text order) {}

    /**
     * A node that the rule reads.
     *
     * @param lists how many list entries from the root a changed node must share with the anchor's entry to matter to it
     */
    public record Read(SchemaNode node, int lists) {}
}
