package dev.trimtab.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.testing.Scale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** The statements of {@code trimtab-constraints} in any model. */
@Tag("rare")
class ConstraintStatementsTest {
    private static final String IMPORT = "import trimtab-constraints { prefix tc; } ";

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        container c { tc:exclusive x; } | has no effect here; put it into leaf
        leaf l { type string; tc:per '..'; } | put it into disjoint or exclusive
        leaf l { type string; tc:exclusive x { tc:span 2; } } | only an integer has a span
        leaf l { type string; tc:inside '../['; } | node /l, inside
        leaf l { type string; tc:exclusive x { tc:per '../l'; tc:per '../typo'; } } | leads to no configuration node
        leaf l { type string; tc:refers-to /a/b { tc:model m; } } | needs one 'model' and one 'target'
        leaf l { type string; tc:refers-to ../b { tc:model m; tc:target ../l; } } | no absolute path
        leaf l { type string; tc:refers-to '/a[1]/b/c' { tc:model m; tc:target ../l; } } | each predicate gives one key
        """)
    void faultyStatementKeepsTheModelFromLoading(String body, String reason) {
        assertThatThrownBy(() -> Validator.compile(Models.inline(IMPORT + body)))
                .isInstanceOf(ModelLoadException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void incrementalVerdictEqualsTheFullOneForRandomEdits() throws DataValidationFailedException {
        LoadedModel model = Models.inline(IMPORT + """
                list kind { key k; leaf k { type string; } leaf size { type uint8; default 2; } }
                list site { key k; leaf k { type string; }
                  list a { key k; leaf k { type string; } leaf kind { type string; } leaf row { type string; }
                    leaf at { type uint8; tc:exclusive unit { tc:per ancestor::site; tc:per ../row; tc:span '/kind[k = current()/../kind]/size'; } } }
                  container b { leaf row { type string; } leaf at { type uint8; default 1; tc:exclusive unit { tc:per ancestor::site; tc:per ../row; } } } }""");
        Validator validator = Validator.compile(model);
        var edits = new RandomEdits(new Random(1));
        DataTree tree = model.newTree();
        ConstraintIndexes indexes = ConstraintIndexes.UNKNOWN;
        int refused = 0;
        for (int i = 0; i < Scale.of(4000, 100_000); i++) {
            DataTreeModification modification = tree.takeSnapshot().newModification();
            edits.apply(model.root(), modification);
            modification.ready();
            DataTreeCandidate candidate = tree.prepare(modification);
            NormalizedNode after = candidate.getRootNode().dataAfter();
            if (after == null) {
                continue;
            }
            Verdict incremental = validator.validate(indexes, candidate);
            Verdict full = validator.validateAll(after);

            // A change reports a conflict at the leaf that it touches, and a full check at both leaves.
            assertThat(incremental.violations().isEmpty())
                    .as("edit %d", i)
                    .isEqualTo(full.violations().isEmpty());
            assertThat(incremental.indexes().holdsTheSame(full.indexes()))
                    .as("edit %d", i)
                    .isTrue();
            if (full.violations().isEmpty()) {
                tree.commit(candidate);
                indexes = incremental.indexes();
            } else {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
