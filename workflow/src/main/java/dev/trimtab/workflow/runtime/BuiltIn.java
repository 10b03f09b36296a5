package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.workflow.Definition;
import dev.trimtab.workflow.FaultyDefinitionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * The workflow that runs without being configured. Instances outlive an upgrade, so a released definition is never edited: a change is
 * another version beside it.
 */
final class BuiltIn {
    private static final JsonNode ENTRY = read("rollout.yaml");
    static final String ROLLOUT_TEXT = ENTRY.path("definition").asText();
    static final Workflow ROLLOUT = Workflow.of(parse(ROLLOUT_TEXT), ENTRY);

    private BuiltIn() {}

    private static JsonNode read(String file) {
        try (InputStream in = Objects.requireNonNull(BuiltIn.class.getResourceAsStream(file), file)) {
            Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(in);
            return new ObjectMapper().valueToTree(document).path("value");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Definition parse(String text) {
        try {
            return Definition.parse(text);
        } catch (FaultyDefinitionException e) {
            throw new IllegalStateException("a built-in workflow has mistakes: " + e.faults(), e);
        }
    }
}
