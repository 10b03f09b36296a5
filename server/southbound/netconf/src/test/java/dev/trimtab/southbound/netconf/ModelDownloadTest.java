package dev.trimtab.southbound.netconf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.southbound.netconf.library.ModelDownload;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ModelDownloadTest {
    private final ScriptedDevice device = new ScriptedDevice("base:1.0", "capability:yang-library:1.1")
            .answers(
                    """
            <data><yang-library><module-set>
              <module><name>a</name><feature>f</feature><submodule><name>part</name></submodule></module>
              <module><name>hidden</name></module>
            </module-set></yang-library></data>""",
                    "<data>module a { include part; description 'import nothing;'; }</data>",
                    "<data>submodule part { import \"types\" { prefix t; } }</data>",
                    ScriptedDevice.error("access-denied", ""),
                    "<data>module types {}</data>");

    @Test
    void bringsSubmodulesAndUnlistedImportsAndNamesWhatIsMissing() throws Exception {
        JsonNode found = new ModelDownload(device.open(), ModelBounds.DEFAULT).fetch(Set.of());

        assertThat(found.findValuesAsText("file-name")).containsExactly("a.yang", "part.yang", "types.yang");
        assertThat(found.findValuesAsText("implemented")).containsExactly("true", "false", "false");
        assertThat(found.findValues("enabled")).hasToString("[[\"f\"], []]");
        assertThat(found.path("warnings").toString()).contains("hidden", "access-denied");
    }

    @Test
    void stopsAtTheBoundsOfAModel() {
        assertThatThrownBy(() -> new ModelDownload(device.open(), new ModelBounds(1, 1000, 2, 1)).fetch(Set.of()))
                .hasMessageContaining("more than 2 modules");
        assertThatThrownBy(() -> new ModelDownload(device.open(), new ModelBounds(1, 10, 9, 1)).fetch(Set.of()))
                .hasMessageContaining("more than 10 characters");
    }
}
