package dev.trimtab.adapter.ocudu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Translations;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shares that the model's plugin refuses today, and that were stored before. */
class RadioTranslationTest {
    private static List<Remark> remarks(String video, String robots) throws IOException {
        return Translations.remarks(new RadioTranslation(), new ObjectMapper().readTree("""
                {"onf-site:site": [{"site-id": "a", "imsi-definition": {"mcc": "208", "mnc": "93"},
                  "small-cell": [{"small-cell-id": "hall", "trimtab-slicing:control-endpoint": "ws://gnb:8001"}],
                  "slice": [{"slice-id": "video", "sst": "1", "sd": "1", "xapp": {%s}},
                            {"slice-id": "robots", "sst": "1", "sd": "2", "xapp": {%s}}]}]}""".formatted(video, robots)
                        .replace('\'', '"')));
    }

    @Test
    void anOverbookedBaseStationIsListedForEachSlice() throws IOException {
        assertThat(remarks("'rrm-min': 80", "'rrm-min': 20")).isEmpty();
        assertThat(remarks("'rrm-min': 80", "'rrm-min': 21"))
                .extracting(Remark::enforced)
                .containsExactly("no guarantee: 101 % are reserved", "no guarantee: 101 % are reserved");
    }

    @Test
    void aMinimumAboveTheMaximumIsListed() throws IOException {
        assertThat(remarks("'rrm-min': 50, 'rrm-max': 40", ""))
                .extracting(remark -> remark.path().toString(), Remark::status)
                .containsExactly(tuple("/site[site-id=a]/slice[slice-id=video]/xapp/rrm-min", Remark.Status.DIFFERS));
    }
}
