package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.Translations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {
    private final Enterprise acme = new Enterprise("mongodb://core/open5gs").addCard(1);

    private List<Remark> remarks(Configuration configuration) {
        return Translations.remarks(new Open5gsTranslation(), configuration.json());
    }

    private void assertRefused(String reason) {
        assertThatThrownBy(() -> Translations.translate(
                        new Open5gsTranslation(), acme.configuration().json()))
                .hasMessageContaining(reason)
                .message()
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /slice/0                      | {'default-behavior': 'DENY-ALL'}                       | cannot block traffic
            /slice/0                      | {'default-behavior': 'ALLOW-PUBLIC'}                   | cannot block traffic
            /slice/0                      | {'filter': [{'application': 'erp', 'allow': false}]}   | remove this filter
            /slice/0                      | {'connectivity-service': '4g'}                         | no core-4g/endpoint
            /device-group/0/mbr           | {'uplink': '1500'}                                     | whole kbit/s
            /device-group/0/mbr           | {'uplink': '0'}                                        | whole kbit/s
            /device-group/0               | {'trimtab-open5gs:open5gs': {'subscriber-mbr': {'uplink': '0'}}} | whole kbit/s
            /device-group/0               | {'trimtab-open5gs:open5gs': {'pcc-rules': {'rule': [{'precedence': 1, 'qci': 1, 'arp': 2, 'gbr': {'uplink': '1500'}}]}}} | whole kbit/s
            /connectivity-service/core-5g | {'endpoint': 'mongodb://me:hunter2@core/open5gs'}      | mongodb://HOST:PORT/open5gs
            /connectivity-service/core-5g | {'endpoint': 'mongodb://core/open5gs?replicaSit=main'} | replicaSit is not supported
            /connectivity-service/core-5g | {'endpoint': 'http://webui:5000/config'}               | mongodb://HOST:PORT/open5gs""")
    void whatOpen5gsWouldNotEnforceIsRefused(String node, String change, String reason) {
        acme.json()
                .setAll(Enterprise.parse(
                        "{'onf-application:application': [{'application-id': 'erp', 'address': '10.1.0.0/16'}]}"));
        acme.set(node, change);
        assertRefused(reason);
    }

    @Test
    void suspensionOfAMistypedCardIsNotInEffect() {
        acme.add("", "sim-card", "{'sim-id': 'typo', 'trimtab-sim-cards:status': 'suspended'}");

        assertThat(remarks(acme.configuration()))
                .anyMatch(remark -> remark.status() == Remark.Status.NOT_SENT
                        && remark.reason().contains("has no IMSI"));
    }

    @Test
    void deviceCannotHaveOneDnnTwiceInASlice() {
        acme.addSecondSlice("Internet").set("/slice/1", "{'sst': '1', 'sd': 'ffffff'}");
        assertRefused("twice in one slice");
    }

    @Test
    void everyLeafOfTheExampleIsAccountedFor() throws Exception {
        acme.replace(Enterprise.parse(Files.readString(Path.of("../../yang/aether/2.1.0/examples/enterprise.json"))
                .replace("'", "")
                .replaceAll("\"endpoint\": \"http[^\"]*", "\"endpoint\": \"mongodb://core/open5gs")
                .replaceAll("DENY-ALL|ALLOW-PUBLIC", "ALLOW-ALL")
                .replace("\"allow\": false", "\"allow\": true")));
        JsonNode json = acme.configuration().json();

        assertThat(Translations.translate(new Open5gsTranslation(), json)).isNotEmpty();
        assertThat(Translations.unaccounted(new Open5gsTranslation(), json)).isEmpty();
        assertThat(remarks(acme.configuration()))
                .extracting(Remark::reason)
                .anyMatch(reason -> reason.contains("needs the keys"))
                .anyMatch(reason -> reason.contains("no PCC rules"));
    }

    @Test
    void whatOnlyTheYamlFilesHaveIsListedAndShown() {
        acme.addSecondSlice("i\\\"ot")
                .add("", "small-cell", "{'small-cell-id': 'hall', 'address': '10.1.0.11', 'tac': '1f'}")
                .set(
                        "/ip-domain/0",
                        "{'dns-primary': '10.0.0.53', 'trimtab-addresses:pool-range': {'first': '10.45.1.1', 'last': '10.45.9.9'}}")
                .set(
                        "/device/0",
                        "{'trimtab-addresses:fixed-address': [{'ip-domain': 'pool', 'address': '10.45.0.5'}, {'ip-domain': 'second', 'address': '10.46.0.5'}]}");

        assertThat(Translations.unaccounted(
                        new Open5gsTranslation(), acme.configuration().json()))
                .isEmpty();
        assertThat(remarks(acme.configuration()).stream().map(remark -> remark.status() + " " + remark.path()))
                .contains(
                        "not-needed /site[site-id=lab]/ip-domain[ip-domain-id=pool]/pool-range",
                        "differs /site[site-id=lab]/device[device-id=d1]/fixed-address[ip-domain=second]/address")
                .noneMatch(remark -> remark.contains("fixed-address[ip-domain=pool]"));
        JsonNode yaml = new Open5gsTranslation()
                .state(ConfigNode.root(acme.configuration().json()), Map.of())
                .findPath("yaml");
        assertThat(yaml.path("amf").asText()).isEqualTo("""
                amf:
                  tai:
                    - {plmn_id: {mcc: "001", mnc: "01"}, tac: [31]}
                  plmn_support:
                    - {plmn_id: {mcc: "001", mnc: "01"}, s_nssai: [{sst: 1}, {sst: 10, sd: "00002b"}]}
                """);
        assertThat(yaml.path("smf").asText()).isEqualTo("""
                smf:
                  session:
                    - {subnet: 10.45.0.0/16, gateway: 10.45.0.1, dnn: "internet", range: ["10.45.1.1-10.45.9.9"]}
                    - {subnet: 10.46.0.0/16, gateway: 10.46.0.1, dnn: "i\\"ot"}
                  dns:
                    - "10.0.0.53"
                  mtu: 1492
                """);
    }
}
