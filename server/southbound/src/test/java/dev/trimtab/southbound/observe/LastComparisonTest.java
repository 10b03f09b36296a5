package dev.trimtab.southbound.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.LastComparison.Inputs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LastComparisonTest {
    private static final Path NODE = Path.parse("/system/targets");
    private static final HashCode ANSWER = HashCode.fromInt(1);
    private static final Inputs INPUTS = new Inputs(ANSWER, 1, 1, List.of(), MarkedSecrets.NONE);
    private static final Observed.Compared WITH_OTHERS = new Observed.Compared(
            List.of(),
            List.of(),
            Set.of(),
            List.of(),
            List.of(),
            Set.of(),
            Set.of(),
            Map.of(),
            Observed.Loss.LITTLE,
            List.of(new Edit.Delete(NODE, "{}")),
            true,
            false,
            "");

    private static LastComparison after(TargetSnapshot given) {
        var last = new LastComparison();
        last.keep(given, Claims.NONE, INPUTS, WITH_OTHERS, true);
        return last;
    }

    @Test
    void aResultStandsWithItsGapsUntilAnInputChanges() {
        try (var server = new TestServer(
                TestModels.with("none", "module none { namespace urn:none; prefix n; leaf a { type string; } }"))) {
            TargetSnapshot given = server.targets().require(TargetId.SYSTEM).snapshot();
            LastComparison last = after(given);

            Observed.Compared again = last.find(given, Claims.NONE, INPUTS).orElseThrow();

            assertThat(again.others()).isEmpty();
            assertThat(last.coverage(given, again, true).gaps()).hasSize(1);
            assertThat(after(given).find(Nodes.empty(given), Claims.NONE, INPUTS))
                    .isEmpty();
            assertThat(after(given).find(given, Claims.NONE.withUserOwned(NodeKey.of(NODE), true), INPUTS))
                    .isEmpty();
            assertThat(List.of(
                            new Inputs(HashCode.fromInt(2), 1, 1, List.of(), MarkedSecrets.NONE),
                            new Inputs(ANSWER, 2, 1, List.of(), MarkedSecrets.NONE),
                            new Inputs(ANSWER, 1, 2, List.of(), MarkedSecrets.NONE),
                            new Inputs(ANSWER, 1, 1, List.of(NODE), MarkedSecrets.NONE)))
                    .allMatch(other ->
                            after(given).find(given, Claims.NONE, other).isEmpty());
        }
    }

    @Test
    void onlyEqualAnswersHaveOneDigest() {
        assertThat(digests()).doesNotHaveDuplicates().isEqualTo(digests());
    }

    private static List<HashCode> digests() {
        var one = new Value.Text("1");
        var two = new Value.Text("2");
        Stream<Value> values = Stream.of(
                one,
                two,
                new Value.Int(1),
                new Value.Uint(1),
                new Value.Binary(new byte[] {'1'}),
                new Value.Json(new byte[] {'1'}, true),
                new Value.Json(new byte[] {'1'}, false),
                new Value.Json(new byte[] {'2'}, true),
                new Value.Sequence(List.of(one, two)),
                new Value.Sequence(List.of(two, one)));
        return Stream.concat(
                        values.map(value -> new Reading(NODE, value)),
                        Stream.of(new Reading(Path.ROOT, one), new Reading(NODE, one, Map.of(NODE, "unfit"))))
                .map(reading -> LastComparison.digest(List.of(reading)))
                .toList();
    }
}
