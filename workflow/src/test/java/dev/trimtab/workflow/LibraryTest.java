package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.serverlessworkflow.api.WorkflowFormat;
import io.serverlessworkflow.api.WorkflowReader;
import io.serverlessworkflow.api.types.Workflow;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The workflows that come with the server. */
class LibraryTest {
    static String definition(String name) throws IOException {
        try (InputStream file = LibraryTest.class.getResourceAsStream("/library/" + name + ".yaml")) {
            String text = new String(Objects.requireNonNull(file, name).readAllBytes(), StandardCharsets.UTF_8);
            Map<String, Map<String, String>> entry = new Yaml().load(text);
            return Objects.requireNonNull(
                    Objects.requireNonNull(entry.get("value")).get("definition"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "device-onboarding",
                "new-site",
                "install-cluster",
                "register-cluster",
                "rolling-change",
                "rollout",
                "change-rollout",
                "undo-rollout",
                "accept-version",
                "slice-isolation",
                "slice-from-template"
            })
    void isValidByTheSpecificationAndByTheEngine(String name) throws IOException, FaultyDefinitionException {
        String text = definition(name);

        Workflow bySpecification = WorkflowReader.validation().read(text, WorkflowFormat.YAML);
        Definition byEngine = Definition.load(text);

        assertThat(bySpecification.getDocument().getName()).isEqualTo(name);
        assertThat(byEngine.warnings()).isEmpty();
        assertThat(byEngine.name()).isEqualTo(name);
    }
}
