package dev.trimtab.feature.sims;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.FailureException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rare")
final class KeyErasureTest extends SimsFixture {

    private static final String FIRST = "first";
    private static final String CARD = SITE + "/sim-card/" + FIRST;
    private static final String ERASE = SITE + "/erase-sim-keys";

    @BeforeEach
    void importCards() {
        ok(load("", "SIM ID,IMSI\n" + FIRST + "," + IMSI));
        ok(load("", FILE));
    }

    private void retire() {
        ok(rest.put(CARD + "/status", "'retired'"));
    }

    private Answer erase(String... cards) {
        return rest.post(
                ERASE,
                "{'confirm': true, 'card': "
                        + Stream.of(cards).map(card -> "'" + card + "'").toList() + "}");
    }

    /** All transactions and records, as the store has them. */
    private String stored() {
        return Stream.concat(
                        rest.store.read(1, 1000).stream().map(CommittedTransaction::payload),
                        rest.store.records("").stream().map(StoredRecord::value))
                .map(bytes -> new String(bytes, UTF_8))
                .collect(Collectors.joining());
    }

    @Test
    void everyKeyThatTheCardEverHadIsGoneAndAllElseStays() {
        String later = "b1".repeat(16);
        ok(rest.put(CARD + "/keys/k?allow-effects=replace-keys", "'" + later + "'"));
        ok(rest.put(CARD + "/msisdn", "'4917612345'"));
        retire();
        String past = rest.get("/api/v1/targets/acme/diff?from=1&to=6").text();

        JsonNode preview = ok(rest.post(ERASE, "{}"));
        assertThat(configuration()).contains(later);
        JsonNode answer = ok(erase());

        assertThat(preview.path("erased").asBoolean()).isFalse();
        await().untilAsserted(() -> assertThat(
                        ok(rest.get("/api/v1/audit?action=call")).findValues("what"))
                .map(what -> what.path(0).asText().endsWith(" (dry run)"))
                .containsExactly(false, true));
        assertThat(answer.path("transactions").asInt()).isEqualTo(4);
        assertThat(answer.path("remains").toString()).contains("git revert", "Backups", "at the core");
        assertThat(stored() + configuration()).doesNotContain(K1, later, "4917612345");
        assertThat(stored()).contains(K2, OPC);
        assertThat(rest.get("/api/v1/targets/acme/diff?from=1&to=6").text())
                .isEqualTo(past)
                .contains("8900100000000001011");
        assertThat(ok(erase(FIRST)).path("transactions").asInt()).isZero();
    }

    @Test
    void undoSaysThatItCannotBringThemBack() {
        retire();
        ok(erase("001010000000101"));

        Answer undo = rest.post("/api/v1/transactions/" + rest.store.lastIndex() + "/rollback", "");

        assertThat(undo.status()).isEqualTo(409);
        assertThat(undo.text()).contains("an undo cannot bring them back", FIRST);
    }

    @Test
    void undoThatWasReadBeforeTheErasureIsNotCommittedAfterIt() {
        ok(rest.delete(CARD));
        var admin = new Principal("admin", Set.of(Account.ADMINISTRATOR), "test");
        TransactionService transactions = rest.platform.kernel().transactions();
        Command undo = transactions.rollbacks().undoing(new RollbackCommand(admin, rest.store.lastIndex(), Terms.NONE));

        ok(erase(FIRST));

        assertThatThrownBy(() -> transactions.commit(undo)).isInstanceOf(FailureException.class);
        assertThat(stored() + configuration()).doesNotContain(K1);
    }

    @Test
    void changeOfAKeyStaysInTheHistory() {
        ok(rest.put(CARD + "/keys/k?allow-effects=replace-keys", "'" + "b1".repeat(16) + "'"));
        String change = "/api/v1/transactions/" + rest.store.lastIndex();
        retire();

        ok(erase(FIRST));

        assertThat(ok(rest.get(change)).toString()).contains("keys/k");
    }

    @Test
    void laterCardWithTheSameNameIsNotErasedByTheImsiOfTheEarlierOne() {
        String later = "b1".repeat(16);
        ok(rest.delete(CARD));
        ok(rest.put(CARD, "{'imsi': '001010000000777', 'keys': {'k': '" + later + "', 'opc': '" + OPC + "'}}"));
        assertThat(erase("001010000000101").text()).contains("another card has got the name");
        ok(rest.delete(CARD));

        assertThat(erase("001010000000101").text()).contains("another card has got the name");
        assertThat(stored()).contains(later);
        ok(erase(FIRST));
        assertThat(stored()).doesNotContain(K1, later);
    }

    @Test
    void cardThatWasMovedIsErasedUnderEachName() {
        ok(rest.delete(CARD));
        ok(rest.post(
                "/api/v1/targets/acme/sims/import?site=paris",
                "SIM ID,IMSI,K,OPC\ndoor,001010000000101," + K1 + "," + OPC));

        assertThat(ok(erase(FIRST)).path("remains").toString()).contains("paris", "still has keys");
        assertThat(configuration()).contains(K1);

        ok(rest.delete("/aether/v2.1.x/acme/site/paris"));
        assertThat(ok(erase("001010000000101")).path("also").toString()).contains("paris");
        assertThat(stored()).doesNotContain(K1);
    }

    @Test
    void draftsLoseThemToo() {
        String id = ok(rest.post("/api/v1/change-sets", "{}")).path("id").asText();
        ok(rest.post(
                "/api/v1/change-sets/" + id + "/operations",
                "{'operations': [{'operation': 'update', 'target': 'acme', 'path': '/site[site-id=berlin]', 'value': {'sim-card': [{'keys': {'k': '"
                        + K1 + "'}, 'sim-id': '" + FIRST + "'}]}}]}"));
        retire();

        assertThat(ok(erase()).path("also").toString()).contains(id);
        assertThat(stored()).doesNotContain(K1);
        assertThat(rest.get("/api/v1/change-sets/" + id + "/review").text()).contains("erased for good");
        assertThat(rest.post("/api/v1/change-sets/" + id + "/commit", "").text())
                .contains("erased for good");
    }

    @Test
    void onlyRetiredCardsAndOnlyByAdministrators() {
        assertThat(erase().text()).contains("no retired card");
        assertThat(erase(FIRST).text()).contains("is not retired");
        assertThat(erase("sim-9").status()).isEqualTo(404);
        retire();
        for (String user : List.of("writer", "berliner", "reader")) {
            assertThat(rest.sendAs(RestFixture.basic(user), "POST", ERASE, "{'confirm': true}")
                            .status())
                    .isEqualTo(403);
        }

        assertThat(configuration()).contains(K1);
    }

    @Test
    void commitThatMayStillBeUndoneKeepsItsKeys() {
        ok(rest.delete(CARD + "?confirm-within=600"));

        assertThat(erase(FIRST).status()).isEqualTo(409);
        assertThat(stored()).contains(K1);
    }
}
