package dev.trimtab.plugin.aether.v2_1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FabricClassifiersTest {
    private static final Path VIDEO = Path.parse("/site[site-id=a]/slice[slice-id=video]/fabric");
    private static final Path ROBOTS = Path.parse("/site[site-id=a]/slice[slice-id=robots]/fabric");
    private static final String STREAMS =
            "{'name':'streams','source':'172.21.0.0/16','protocol':'tcp','destination-port':554}";

    private static String fabric(String... classifiers) {
        return ("{'classifier':[" + String.join(",", classifiers) + "]}").replace('\'', '"');
    }

    private static List<String> refusals(Path changed, String before, String after, Map<Path, String> others) {
        var change = new ProposedChange(List.of(new ChangedNode(changed, before, after)), others, false);
        return new Aether21Plugin()
                .validate(new TargetId("acme"), change).stream()
                        .map(Violation::message)
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'destination':'10.60.2.7/32'                                | 1
            'source':'172.21.255.255/32'                                | 1
            'source':'128.0.0.0/1','protocol':'tcp','source-port':80    | 1
            'source':'172.22.0.0/16'                                    | 0
            'protocol':'udp'                                            | 0
            'protocol':'tcp','destination-port':555                     | 0
            """)
    void aClassifierMustNotMatchTheTrafficOfAnotherSlice(String conditions, int refusals) {
        assertThat(refusals(
                        ROBOTS, fabric(), fabric("{'name':'new'," + conditions + "}"), Map.of(VIDEO, fabric(STREAMS))))
                .hasSize(refusals)
                .allMatch(message -> message.contains("no order among them"));
    }

    @Test
    void classifiersOfOneSliceMayOverlapInOneClassOnly() {
        assertThat(refusals(VIDEO, fabric(STREAMS), fabric(STREAMS, "{'name':'all','protocol':'tcp'}"), Map.of()))
                .isEmpty();
        assertThat(refusals(
                        VIDEO,
                        fabric(STREAMS),
                        fabric(STREAMS, "{'name':'all','protocol':'tcp','class':'control'}"),
                        Map.of()))
                .hasSize(1);
    }

    @Test
    void aStoredOverlapBlocksNoOtherChange() {
        String stored = "{'name':'all','protocol':'tcp'}";

        assertThat(refusals(
                        ROBOTS,
                        fabric(stored),
                        fabric(stored, "{'name':'new','protocol':'udp'}"),
                        Map.of(VIDEO, fabric(STREAMS))))
                .isEmpty();
    }
}
