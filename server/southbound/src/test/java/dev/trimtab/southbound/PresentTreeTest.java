package dev.trimtab.southbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.observe.PresentTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresentTreeTest {
    @Test
    void anotherSpellingOfADeviceIsNoDrift() {
        LoadedModel model =
                TestModels.with("m", """
                module m {
                  namespace "urn:m"; prefix m;
                  import ietf-inet-types { prefix inet; }
                  list peer { key addr; leaf addr { type inet:ip-address; } leaf via { type inet:host; } }
                }""").require(new ModelId("m", "1.0.0")).model();
        var readings = List.of(
                new Reading(Path.parse("/peer[addr=2001:DB8::1]/addr"), new Value.Text("2001:DB8::1")),
                new Reading(
                        Path.parse("/peer[addr=2001:db8:0::1]"),
                        new Value.Json("{\"via\": \"A.Example\"}".getBytes(UTF_8), false)));

        PresentTree present = PresentTree.of(model, readings, null);

        assertThat(JsonWriter.text(model.root(), present.root()))
                .isEqualTo("{\"m:peer\":[{\"addr\":\"2001:db8::1\",\"via\":\"a.example\"}]}");
    }
}
