package dev.trimtab.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.Path;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;

/** Exports and OpenAPI documents follow the order of the schema, so it must be the same at each load. */
class AugmentOrderTest {
    private static final String BASE = """
            module base { namespace urn:base; prefix b; container house { leaf size { type int8; } leaf colour { type string; } } }
            """;
    private static final String ROOMS = """
            module rooms { namespace urn:rooms; prefix r; import base { prefix b; }
              augment /b:house { leaf kitchen { type string; } leaf attic { type string; } }
              augment /b:house { leaf cellar { type string; } }
              augment /b:house { leaf porch { type string; } }
              augment /b:house { leaf hall { type string; } } }
            """;
    private static final String GARDEN = """
            module garden { namespace urn:garden; prefix g; import base { prefix b; } augment /b:house { leaf tree { type string; } } }
            """;

    @RepeatedTest(5)
    void ownNodesComeFirstAndThenEachModulesAugmentations() {
        LoadedModel model = YangRules.load(
                List.of(YangRules.source(BASE, true), YangRules.source(ROOMS, true), YangRules.source(GARDEN, true)));

        assertThat(PathResolver.resolve(model, Path.parse("/house")).schema().children())
                .extracting(SchemaNode::name)
                .containsExactly("size", "colour", "tree", "cellar", "hall", "kitchen", "attic", "porch");
    }
}
