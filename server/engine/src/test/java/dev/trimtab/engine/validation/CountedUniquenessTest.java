package dev.trimtab.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.schema.LoadedModel;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** An index answers a {@code must} that counts equal values, and comes to the verdict of the expression. */
class CountedUniquenessTest {
    private static final int EDITS = 600;

    private static LoadedModel model(String place, String must) {
        String statement = "must '" + must + "' { error-message twice; }";
        return Models.inline("""
                list s { key k; leaf k { type string; }
                  list v { key k; leaf k { type string; } %s
                    leaf u { type boolean; %s } leaf w { type boolean; }
                    container c { leaf d { type uint8; default 1; %s } } } }""".formatted(
                        place.equals("v") ? statement : "",
                        place.equals("u") ? statement : "",
                        place.equals("d") ? statement : ""));
    }

    @ParameterizedTest
    @CsvSource({
        "u, count(/s/v[u = current()]) <= 1,                                   true",
        "u, count(../../v[current() = u]) < 2,                                 true",
        "u, count(../../v/u[. = current()]) = 1,                               true",
        "u, 1 >= count(../../v[u = current() and w = current()/../w]),         true",
        "v, count(../v[u = current()/u][i:w = current()/i:w]) <= 1,            true",
        "d, count(../../../v[c/d = current()]) <= 1,                           true",
        "v, count(../v[u = current()/u]) = 1,                                  false",
        "u, count(../../v[w = current()]) <= 1,                                false",
        "u, count(../../v[u = current()]) < 1,                                 false",
        "u, count(../../v[w = current()/../w]) <= 1,                           false",
        "u, count(../../v[../v/u = current()]) <= 1,                           false",
        "u, count(../../v[u = current()/../../v/u]) <= 1,                      false",
        "u, count(../../v[u != current()]) <= 1,                               false"
    })
    void verdictIsThatOfTheExpression(String place, String must, boolean isIndexed)
            throws DataValidationFailedException {
        LoadedModel model = model(place, must);
        Validator validator = Validator.compile(model);
        Validator evaluating = Validator.compile(model(place, "true() and " + must));
        var edits = new RandomEdits(new Random(1));
        DataTree tree = model.newTree();
        ConstraintIndexes indexes = ConstraintIndexes.UNKNOWN;
        int broken = 0;
        for (int i = 0; i < EDITS; i++) {
            DataTreeModification modification = tree.takeSnapshot().newModification();
            edits.apply(model.root(), modification);
            modification.ready();
            tree.validate(modification);
            DataTreeCandidate candidate = tree.prepare(modification);
            NormalizedNode after = candidate.getRootNode().dataAfter();
            if (after == null) {
                continue;
            }
            Verdict verdict = validator.validate(indexes, candidate);

            assertThat(verdict.violations())
                    .as("edit %d: %s", i, modification)
                    .isEqualTo(evaluating.validateAll(after).violations());
            if (verdict.violations().isEmpty()) {
                tree.commit(candidate);
                indexes = verdict.indexes();
            } else {
                broken++;
            }
        }
        assertThat(indexes.maps()).hasSize(isIndexed ? 1 : 0);
        assertThat(broken).as("edits that broke the rule").isPositive();
    }
}
