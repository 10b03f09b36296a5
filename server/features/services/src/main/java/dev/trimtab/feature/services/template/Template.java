package dev.trimtab.feature.services.template;

import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.ModelId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A template that fits its models. Immutable.
 *
 * @param instances the list whose entries are the instances
 * @param models those that it names; that of the instances first
 * @param labels those of the instances' target that it reads
 */
public record Template(
        Header header,
        XSchema instances,
        Controls controls,
        Declarations declared,
        Map<String, Selector> targets,
        List<Pool> pools,
        List<Rule> rules,
        List<ServedModel> models,
        Set<String> labels) {

    /**
     * Chooses targets among those that an instance may use.
     *
     * @param written the models and versions that the template names
     * @param model what a rule or a pool is compiled for
     * @param labels null if exactly one target has to match
     */
    public record Selector(
            String alias,
            int line,
            List<ModelId> written,
            ServedModel model,
            @Nullable Text name,
            @Nullable Map<String, Text> labels) {
        /** Whether it stands for targets of this model, in any version. */
        public boolean accepts(ModelId other) {
            return written.stream().anyMatch(own -> own.name().equals(other.name()));
        }

        public boolean hasSameLabels(Selector other) {
            return labels != null
                    && other.labels != null
                    && Maps.transformValues(labels, Text::source)
                            .equals(Maps.transformValues(other.labels, Text::source));
        }

        Selector with(ServedModel other) {
            return new Selector(alias, line, written, other, name, labels);
        }
    }

    /**
     * A leaf of the instances that gets a free value.
     *
     * @param entry the innermost list above the leaf
     * @param range null for the leaf's whole pool
     * @param skipped give the values that are in use elsewhere
     * @param shared the targets on which the values are unique among all enterprises; null if each has its own
     */
    public record Pool(
            XSchema entry,
            XSchema leaf,
            @Nullable Text range,
            int length,
            List<Text> skipped,
            @Nullable Selector shared,
            List<SchemaNode> reads,
            Set<String> variables,
            Variant variant) {
        Pool with(Variant other) {
            return new Pool(entry, leaf, range, length, skipped, shared, reads, variables, other);
        }
    }

    /**
     * Fails with a {@code DocumentException} at the first fault.
     *
     * @param inUse the models that targets have; it is compiled for their versions too
     */
    public static Template compile(
            String text, Collection<ModelId> inUse, Function<ModelId, Optional<ServedModel>> models) {
        return new TemplateCompiler(text, models).compile(inUse);
    }
}
