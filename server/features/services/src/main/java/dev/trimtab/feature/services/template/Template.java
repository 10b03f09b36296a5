package dev.trimtab.feature.services.template;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.ModelId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A template that fits its models. Immutable.
 *
 * @param instances the list whose entries are the instances
 * @param models all that it was compiled for; that of the instances first
 */
public record Template(
        Header header,
        XSchema instances,
        Controls controls,
        Map<String, Selector> targets,
        List<Pool> pools,
        List<Rule> rules,
        List<ServedModel> models) {

    /**
     * Chooses targets among those that an instance may use.
     *
     * @param labels null if exactly one target has to match
     */
    public record Selector(
            String alias,
            int line,
            ServedModel model,
            @Nullable Text name,
            @Nullable Map<String, Text> labels) {}

    /**
     * A leaf of the instances that gets a free value.
     *
     * @param entry the innermost list above the leaf
     * @param range null for the leaf's whole pool
     * @param skipped give the values that are in use elsewhere
     */
    public record Pool(
            XSchema entry,
            XSchema leaf,
            @Nullable Text range,
            int length,
            List<Text> skipped,
            List<SchemaNode> reads) {}

    /** Fails with a {@code DocumentException} at the first fault. */
    public static Template compile(String text, Function<ModelId, Optional<ServedModel>> models) {
        return new TemplateCompiler(text, models).compile();
    }
}
