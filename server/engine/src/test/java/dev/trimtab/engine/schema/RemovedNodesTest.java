package dev.trimtab.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deviations that remove a node which another statement needs. */
class RemovedNodesTest {
    private static final String BASE = """
            module a { yang-version 1.1; namespace urn:a; prefix a;
              grouping clearing { action clear { input { leaf hard { type boolean; } } output { leaf at { type string; mandatory true; } } } }
              container one { uses clearing; container output { leaf rate { type uint8; } } }
              container two { uses clearing; }
              rpc reset { output { leaf at { type string; } } }
              notification done { leaf at { type string; } }
              list peer { key name; unique port; leaf name { type string; } leaf port { type uint16; } }
              choice mode { default fast; leaf fast { type uint8; } leaf slow { type uint8; } }
              leaf target { type string; } leaf pointer { type leafref { path ../target; } } }""";

    private static LoadedModel without(String path) {
        return ServedModel.of(YangRules.load(
                        BASE,
                        "module b { yang-version 1.1; namespace urn:b; prefix b; import a { prefix a; } deviation "
                                + path + " { deviate not-supported; } }"))
                .model();
    }

    private static SchemaAction clear(LoadedModel model, String container) {
        return model.root()
                .descendant(Path.parse(container))
                .orElseThrow()
                .action("clear")
                .orElseThrow();
    }

    @Test
    void actionStaysWithoutItsOutput() {
        LoadedModel model = without("/a:one/a:clear/a:output");

        assertThat(clear(model, "/one").output().children()).isEmpty();
        assertThat(clear(model, "/one").input().children()).hasSize(1);
        assertThat(clear(model, "/two").output().children()).hasSize(1);
    }

    @Test
    void actionStaysWithoutItsInput() {
        assertThat(clear(without("/a:one/a:clear/a:input"), "/one").input().children())
                .isEmpty();
    }

    @Test
    void containerOfThatNameGoes() {
        assertThat(without("/a:one/a:output").root().descendant(Path.parse("/one/output")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/a:reset/a:input", "/a:reset/a:output", "/a:reset", "/a:one/a:clear", "/a:done", "/a:mode"})
    void otherNodesStay(String path) {
        assertThat(without(path).root().child("peer")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a:peer/a:name", "/a:peer/a:port", "/a:mode/a:fast", "/a:target"})
    void neededNodeIsAFaultOfTheModel(String path) {
        assertThatThrownBy(() -> without(path)).isInstanceOf(ModelLoadException.class);
    }
}
