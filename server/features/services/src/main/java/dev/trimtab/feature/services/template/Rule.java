package dev.trimtab.feature.services.template;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.TemplateExpression;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
 * @param isOrdered whether the order in which its loops run matters
 * @param dependsOnAnchorOrder whether a run would have to know where the anchor's entry stands. Such a rule is compiled again, without an anchor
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
        boolean isOrdered,
        boolean dependsOnAnchorOrder,
        Variant variant) {
    Rule with(Variant other) {
        return new Rule(
                name,
                line,
                anchor,
                variable,
                steps,
                output,
                reads,
                readsTargets,
                writes,
                variables,
                isOrdered,
                dependsOnAnchorOrder,
                other);
    }

    /** The target that it writes. */
    public OnTargets target() {
        return Iterables.getOnlyElement(Iterables.filter(steps, OnTargets.class));
    }

    /** What happens before the output is made. */
    public sealed interface Step {}

    /** Goes on for each node. */
    public record ForEach(String variable, TemplateExpression nodes) implements Step {}

    /** Names a text. It is computed when it is first used. */
    public record Let(String variable, Text value) implements Step {}

    /** Goes on if a condition holds. */
    public record When(TemplateExpression condition) implements Step {}

    /** Refuses the instance unless a condition holds. */
    public record Must(TemplateExpression condition, Text message) implements Step {}

    /** Refuses the instance unless a label of its offer lists these values. */
    public record Offered(String label, List<Text> values) implements Step {
        /** Splits a label such as {@code pe1:eth1,pe2:et-0/0/1:2}. The last value of an item may contain colons. */
        public Stream<List<String>> items(Map<String, String> labels) {
            return Splitter.on(',')
                    .splitToStream(labels.getOrDefault(label, ""))
                    .map(Splitter.on(':').trimResults().limit(values.size())::splitToList);
        }

        public boolean isComplete(List<String> item) {
            return item.size() == values.size() && !item.contains("");
        }
    }

    /** Goes on for each target; {@code name} replaces that of the selector. */
    public record OnTargets(
            Template.Selector selector, @Nullable Text name) implements Step {}

    /** What it claims, from the root of the target, and the list that it owns as a whole. */
    public record Output(
            List<Shape> shapes,
            @Nullable Text priority,
            @Nullable Text order,
            @Nullable Neighbour neighbour,
            @Nullable SchemaNode ownedList) {}

    /**
     * The member of an ordered list before or after which the rule's members stand.
     *
     * @param keys in the order of the schema; of a leaf-list, the value
     */
    public record Neighbour(SchemaNode list, boolean isBefore, List<Text> keys) {}

    /**
     * A node that the rule reads.
     *
     * @param lists how many list entries from the root a changed node must share with the anchor's entry to matter to it
     * @param entries the keys of the lists at and above the node, of which it reads one fixed entry only
     */
    public record Read(SchemaNode node, int lists, Map<SchemaNode, Map<String, String>> entries) {
        /** False for a path in another entry than those that are read. */
        public boolean mayConcern(Path path) {
            return entries.entrySet().stream().allMatch(entry -> {
                int index = entry.getKey().path().elements().size() - 1;
                Map<String, String> keys = index < path.elements().size()
                        ? path.elements().get(index).keys()
                        : Map.of();
                return keys.isEmpty() || keys.equals(entry.getValue());
            });
        }
    }

    /** Whether its constant keys alone say that it writes what is read. */
    public boolean surelyWrites(Read read) {
        return surelyWrites(output.shapes(), read);
    }

    private static boolean surelyWrites(List<Shape> shapes, Read read) {
        return shapes.stream()
                .filter(shape -> Schemas.isWithin(read.node(), shape.schema()))
                .anyMatch(shape -> {
                    if (!(shape instanceof Shape.Inner inner)) {
                        return true;
                    }
                    Map<String, String> keys = read.entries().get(inner.schema());
                    boolean isRead = keys == null
                            || inner.schema().keys().stream()
                                    .map(keys::get)
                                    .toList()
                                    .equals(inner.keys().stream()
                                            .map(Text::source)
                                            .toList());
                    return isRead
                            && ((inner.isClaimed() && inner.schema().equals(read.node()))
                                    || surelyWrites(inner.children(), read));
                });
    }
}
