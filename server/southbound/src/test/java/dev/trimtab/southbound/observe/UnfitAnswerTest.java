package dev.trimtab.southbound.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.YangSource;
import dev.trimtab.southbound.backend.Backend;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnfitAnswerTest {
    private static final LoadedModel MODEL = LoadedModel.load(new ModelDescription(
            new ModelId("box", "1.0.0"),
            "Box",
            List.of(
                    new YangSource("openconfig-box.yang", """
                        module openconfig-box { namespace urn:a; prefix a;
                          container host { leaf name { type string; } } container port { leaf mtu { type uint16; } } }""", true),
                    new YangSource(
                            "b.yang",
                            "module b { namespace urn:b; prefix b; container host { leaf name { type string; } } }",
                            true))));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /port | {"openconfig-box:port":{"mtu":1}} | wrap-values to true
        /host | {"name":"a"}                      | module-names to first
        /     | {"host":{"name":"a"}}             | models add --prefer
        /port | {"mtu":"wide"}                    | /port/mtu do not fit their types
        /     | {"native:system":{"name":"a"}}    | origin to openconfig
        /     | {"native:system":{"name":"a"}}    | trimtab targets add
        """)
    void namesTheSettingThatFits(String path, String json, String advice) {
        var readings = List.of(
                new Backend.Reading(Path.parse(path), new Value.Json(json.getBytes(StandardCharsets.UTF_8), true)));
        PresentTree present = PresentTree.of(MODEL, readings, null);

        assertThat(present.isUnderstood()).isFalse();
        assertThat(new UnfitAnswer(MODEL, readings, present.foreign(), new Backend.Encoding(0, false, false), false)
                        .reason())
                .contains(advice);
    }
}
