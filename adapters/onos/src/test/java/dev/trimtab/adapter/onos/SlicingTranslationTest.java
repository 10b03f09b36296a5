package dev.trimtab.adapter.onos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Translations;
import org.junit.jupiter.api.Test;

class SlicingTranslationTest {
    @Test
    void storedClassifiersThatCompeteAreListed() throws Exception {
        JsonNode stored = new ObjectMapper().readTree("""
                {"onf-site:site": [{"site-id": "a", "trimtab-slicing:fabric": {"endpoint": "http://onos:8181", "system-queue": 1},
                  "slice": [
                    {"slice-id": "robots", "trimtab-slicing:fabric": {"id": 1, "classifier": [
                      {"name": "commands", "destination": "10.60.2.7/32"}, {"name": "apart", "protocol": "udp"}]}},
                    {"slice-id": "video", "trimtab-slicing:fabric": {"id": 2, "classifier": [{"name": "streams", "protocol": "tcp"}]}}]}]}""");

        assertThat(Translations.remarks(new SlicingTranslation("acme"), stored))
                .allMatch(remark -> remark.status() == Remark.Status.DIFFERS)
                .extracting(remark -> remark.path().toString())
                .containsExactly(
                        "/site[site-id=a]/slice[slice-id=robots]/fabric/classifier[name=commands]",
                        "/site[site-id=a]/slice[slice-id=video]/fabric/classifier[name=streams]");
    }
}
