package dev.trimtab.feature.sims;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SimImportTest extends SimsFixture {

    @Test
    void fileIsOneTransactionAndChangesNothingTheSecondTime() {
        long before = rest.store.lastIndex();

        JsonNode first = ok(load("&group=cameras", FILE));
        JsonNode second = ok(load("&group=cameras", FILE));

        assertThat(rest.store.lastIndex())
                .isEqualTo(before + 1)
                .isEqualTo(first.path("transaction").asLong());
        assertThat(first.at("/cards/new").asInt()).isEqualTo(2);
        assertThat(first.path("dropped").toString()).isEqualTo("[\"PIN1\"]");
        assertThat(second.at("/cards/unchanged").asInt()).isEqualTo(2);
        assertThat(second.path("changed").asBoolean()).isFalse();
        assertThat(ok(load("&dry-run&status=active", FILE)).path("changed").asBoolean())
                .isFalse();
        assertThat(ok(load("", "SIM ID,Enable,Status,K\n" + first() + ",true,active,(secret)"))
                        .path("changed")
                        .asBoolean())
                .isFalse();
        assertThat(configuration()).contains(K1, K2, OPC).doesNotContain("4711");
        assertThat(ok(rest.get(SITE + "/device/" + first() + "/sim-card")).asText())
                .isEqualTo(first());
        assertThat(ok(rest.get(SITE + "/device-group/cameras/device"))).hasSize(2);
    }

    @Test
    void namesRevealNeitherImsiNorIccid() {
        ok(load("&group=cameras", FILE));
        ok(load("&devices", "ICCID\n8900100000000003009"));

        JsonNode site = ok(rest.get(SITE));
        assertThat(site.findValuesAsText("sim-id")).hasSize(3).allMatch(name -> name.matches("sim-[a-z]+"));
        assertThat(site.findValuesAsText("device-id")).hasSize(5).allMatch(name -> name.matches("sim-[a-z]+"));
    }

    @Test
    void importOfMoreEntriesThanARequestHasOperationsCanBeUndone() {
        String before = configuration();
        String file = IntStream.range(0, 3400)
                .mapToObj("00101%010d"::formatted)
                .collect(Collectors.joining("\n", "IMSI\n", ""));
        long index = ok(load("&group=cameras", file)).path("transaction").asLong();

        ok(rest.post("/api/v1/transactions/" + index + "/rollback", ""));

        assertThat(configuration()).isEqualTo(before);
    }

    @Test
    void imsiOfAnotherNetworkIsWarnedOf() {
        ok(rest.put(
                SITE + "/imsi-definition",
                "{'mcc': '001', 'mnc': '01', 'enterprise': 0, 'format': 'CCCNNSSSSSSSSSS'}"));

        assertThat(ok(load("&dry-run", FILE)).has("warnings")).isFalse();
        assertThat(ok(load("&dry-run", "IMSI\n001010000000101\n999700000012345"))
                        .path("warnings")
                        .toString())
                .contains("line 3 is of another network", "00101");
    }

    @Test
    void refusalOffersTheHeadingsToMapAndNoValue() {
        String file = "Teilnehmer;Geheimnis;OPc;Status\n001010000000101;" + K1 + ";" + OPC + ";shipped";

        assertThat(load("", file).json().path("columns").findValuesAsText("heading"))
                .containsExactly("Teilnehmer", "Geheimnis", "OPc", "Status");
        assertThat(load("", file.lines().toList().getLast()).text()).doesNotContain(K1, OPC, "00101");
        assertThat(load("&columns=Teilnehmer=PIN", file).text()).contains("a column can mean");
        assertThat(load("&columns=Teilnehmer=IMSI,Other=K", file).text()).contains("has no column 'other'");
        assertThat(load("&sheet=Cards", file).text()).contains("no XLSX workbook");
        ok(load("&columns=Teilnehmer=IMSI,Geheimnis=K,Status=ignore", file));
        assertThat(configuration()).contains(IMSI, K1);
    }

    @Test
    void formIsRefusedWithTheWayToSendAFile() {
        Answer answer = load("", FILE, "Content-Type", "multipart/form-data; boundary=x");

        assertThat(answer.status()).isEqualTo(415);
        assertThat(answer.text()).contains("--data-binary");
    }

    @Test
    void noAnswerHasAKeyEvenForAnAdministrator() {
        Answer preview = load("&dry-run", FILE);
        assertThat(configuration()).doesNotContain(IMSI);
        long index = ok(load("", FILE)).path("transaction").asLong();
        String card = SITE + "/sim-card/" + first();

        assertThat(List.of(
                        preview,
                        rest.get(SITE),
                        rest.get(card + "/keys/k"),
                        rest.get(SITE + "/sim-card?fields=keys/k,keys/opc"),
                        rest.get("/api/v1/transactions/" + index),
                        rest.get("/api/v1/targets/acme/diff?from=1"),
                        rest.get("/api/v1/targets/acme/blame"),
                        rest.get("/api/v1/history"),
                        rest.get("/api/v1/search?q=" + K1.substring(0, 8)),
                        rest.delete(card + "?dry-run")))
                .allSatisfy(answer -> assertThat(ok(answer).toString()).doesNotContain(K1, OPC));
        ok(rest.put(card, rest.get(card).text()));
        assertThat(configuration()).contains(K1);
    }

    @Test
    void existingCardKeepsItsNameItsStatusAndItsGroup() {
        ok(rest.put(
                SITE + "/sim-card/door",
                "{'imsi': '001010000000101', 'iccid': '8900100000000001011F', 'status': 'suspended'}"));
        ok(rest.put(SITE + "/device/gate", "{'sim-card': 'door'}"));
        ok(rest.put(SITE + "/device-group/phones/device/gate", "{}"));

        JsonNode answer = ok(load("&group=cameras&status=active", FILE));

        assertThat(answer.at("/rows/0/changes").toString()).isEqualTo("[\"K\",\"OPc\"]");
        assertThat(answer.path("notes").toString()).contains("another group");
        assertThat(rest.get(SITE + "/sim-card/door").text()).contains("suspended", "1011F", "(secret)");
        assertThat(ok(rest.get(SITE + "/device-group/cameras/device"))).hasSize(1);
    }

    @Test
    void cardsInStockAreActivatedAndRetiredOnesStayAsTheyAre() {
        ok(load("&status=in-stock", FILE));
        ok(rest.put(SITE + "/sim-card/" + first(), "{'imsi': '001010000000101', 'status': 'retired'}"));

        JsonNode answer = ok(load("&status=active&devices", FILE));

        assertThat(answer.at("/cards/retired").asInt()).isEqualTo(1);
        assertThat(configuration()).doesNotContain(K1, "in-stock");
        assertThat(ok(rest.get(SITE + "/device"))).hasSize(1);
    }

    @Test
    void batchWithoutOpcNeedsTheOp() {
        String batch = "var_Out: IMSI/KI\n001010000000101 " + K1;

        assertThat(load("", batch).text()).contains("line 2", "Give the OP");
        assertThat(load("", batch, "Trimtab-Sim-Op", K2 + "0").text())
                .contains("33 characters")
                .doesNotContain(K2);
        ok(load("", batch, "Trimtab-Sim-Op", OPC));

        assertThat(configuration()).contains("\"op\":\"" + OPC);
    }

    @Test
    void otherKeysAndAResumptionNeedConsent() {
        String batch = "IMSI,K,Status\n" + IMSI + "," + K1 + ",active";
        ok(load("", batch, "Trimtab-Sim-Op", OPC));
        ok(load("", batch, "Trimtab-Sim-Op", OPC));
        assertThat(needed(load("", batch, "Trimtab-Sim-Op", K2))).containsExactly("replace-keys");
        assertThat(needed(rest.put(SITE + "/sim-card/" + first() + "/keys/k", "'" + K2 + "'")))
                .containsExactly("replace-keys");
        ok(rest.put(SITE + "/sim-card/" + first() + "/status", "'suspended'"));
        String before = configuration();

        assertThat(needed(load("", batch, "Trimtab-Sim-Op", OPC))).containsExactly("resume");
        assertThat(needed(load("", batch, "Trimtab-Sim-Op", K2))).containsExactly("replace-keys", "resume");
        assertThat(ok(load("&dry-run", batch, "Trimtab-Sim-Op", K2)).findValuesAsText("kind"))
                .contains("replace-keys", "resume");
        assertThat(configuration()).isEqualTo(before);

        ok(load("&allow-effects=resume,replace-keys", batch, "Trimtab-Sim-Op", K2));
        assertThat(configuration()).contains(K2).doesNotContain("suspended");
    }

    private static List<String> needed(Answer refusal) {
        assertThat(refusal.status()).as(refusal.text()).isEqualTo(409);
        return refusal.json()
                .path("allow-effects")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void oneDamagedRowStoresNothing() {
        ok(rest.put(SITE + "/sim-card/door", "{'imsi': '001010000000200', 'iccid': '8900100000000002001'}"));
        String before = configuration();

        Map.of(
                        FILE + "001010000000101,,0,,\n",
                        "line 4: line 2 has the same IMSI",
                        FILE + "001010000000103,8900100000000002001,0,,\n",
                        "line 4: card door has another IMSI",
                        FILE + ",,0," + K1 + "," + OPC,
                        "line 4: it has neither",
                        FILE + ",8900100000000003009,0," + K1 + "," + OPC,
                        "line 4: k: A card with keys needs an IMSI",
                        "SIM ID,IMSI\nfine,001010000000104\nNot Fine,001010000000105",
                        "line 3: ")
                .forEach((file, cause) -> {
                    Answer refused = load("", file);
                    assertThat(refused.status()).as(refused.text()).isEqualTo(422);
                    assertThat(refused.text()).contains(cause).doesNotContain(K1);
                });

        assertThat(configuration()).isEqualTo(before);
    }

    @Test
    void devicesJoinSeveralGroupsOrNone() {
        assertThat(load("&group=cameras,dogs", FILE).text()).contains("no device group dogs");
        assertThat(load("&group=cameras,", FILE).text()).contains("1 to 32 device groups");
        assertThat(ok(load("&group=cameras", FILE)).path("new-members").asInt()).isEqualTo(2);

        assertThat(ok(load("&group=cameras,phones", FILE)).path("new-members").asInt())
                .isEqualTo(2);

        assertThat(ok(rest.get(SITE + "/device-group/cameras/device"))).hasSize(2);
        assertThat(ok(rest.get(SITE + "/device-group/phones/device"))).hasSize(2);
    }

    @Test
    void unknownSiteOrGroupIsNamedAndNotCreated() {
        assertThat(rest.post("/api/v1/targets/acme/sims/import?site=rome", FILE).status())
                .isEqualTo(404);
        assertThat(rest.post("/api/v1/targets/acme/sims/import?site=*", FILE).status())
                .isEqualTo(400);
        assertThat(rest.post("/api/v1/targets/probe/sims/import?site=berlin", FILE)
                        .text())
                .contains("need aether 2.1.0");
        assertThat(load("&group=dogs", FILE).text()).contains("no device group dogs", "cameras, phones");
        assertThat(load("&status=retired", FILE).status()).isEqualTo(400);
    }

    @Test
    void rightsHoldAndAPreviewConfirmsNoGuess() {
        ok(load("", FILE));

        assertThat(as("reader", "berlin", FILE).status()).isEqualTo(403);
        assertThat(as("stranger", "berlin", FILE).status()).isEqualTo(404);
        assertThat(as("berliner", "paris", FILE).status()).isEqualTo(404);
        JsonNode right = ok(as("writer", "berlin&dry-run", FILE));
        JsonNode wrong = ok(as("writer", "berlin&dry-run", FILE.replace(K1, K2)));

        assertThat(right.path("effects").findValuesAsText("kind")).containsExactly("replace-keys");
        assertThat(right.at("/cards/hidden").asInt()).isEqualTo(2);
        assertThat(((ObjectNode) wrong).<JsonNode>without("time")).isEqualTo(((ObjectNode) right).without("time"));
    }

    @Test
    void requestThatIsSentAgainAnswersAsTheFirst() {
        JsonNode first = ok(load("&group=cameras&status=active", FILE, "Idempotency-Key", "box-7"));

        assertThat(ok(load("&group=cameras&status=active", FILE, "Idempotency-Key", "box-7"))
                        .path("transaction"))
                .isEqualTo(first.path("transaction"));
    }

    private Answer as(String user, String site, String file) {
        return rest.sendAs(RestFixture.basic(user), "POST", "/api/v1/targets/acme/sims/import?site=" + site, file);
    }

    @Test
    void cardsWithoutNamesGetThoseOfThePreview() {
        List<String> previewed = ok(load("&dry-run", FILE)).path("rows").findValuesAsText("sim-id");
        ok(load("", "IMSI\n001010000009999"));

        ok(load("", FILE));

        assertThat(previewed).hasSize(2);
        assertThat(ok(rest.get(SITE)).findValuesAsText("sim-id")).containsAll(previewed);
    }
}
