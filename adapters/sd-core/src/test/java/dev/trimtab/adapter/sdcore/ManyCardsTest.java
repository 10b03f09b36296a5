package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.fixtures.sdcore.Kind;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rare")
class ManyCardsTest extends KeysFixture {

    @Test
    void overAThousandCardsAreSentWithProgressAndThenCostLittle() throws Exception {
        sendAndChange(1100);
    }

    @Test
    @Tag("thorough")
    void soAreTenThousand() throws Exception {
        sendAndChange(10_000);
    }

    private void sendAndChange(int cards) throws Exception {
        for (int i = 1; i < cards; i++) {
            acme.add(
                    "",
                    "sim-card",
                    "{'sim-id': 's%d', 'imsi': '2089302%08d', '%s': {'k': '%032x', 'opc': '%s'}}"
                            .formatted(i, i, SimCards.KEYS, i, OPC));
            acme.add("", "device", "{'device-id': 'd%d', 'sim-card': 's%d'}".formatted(i, i));
            acme.add("/device-group/0", "device", "{'device-id': 'd%d'}".formatted(i));
        }
        core.delay(Duration.ofMillis(1)); // a portion outlasts the check interval

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageContaining(String.format(Locale.ROOT, "100 of %,d done", cards));
        assertThat(status()).startsWith("waiting sending SIM keys");
        core.behave();
        await().pollInterval(Duration.ofMillis(1))
                .ignoreExceptionsInstanceOf(BackendUnavailableException.class)
                .untilAsserted(this::apply);
        assertAttaches();
        assertThat(core.objects(Kind.SUBSCRIBER)).hasSize(cards + 4);

        int writes = core.writes();
        int reads = core.reads();
        keys.put("k", OTHER_K);
        apply();
        assertThat(core.writes() - writes).isEqualTo(1);
        assertThat(core.reads() - reads).isLessThan(10);

        changeLeader();
        apply();
        reads = core.reads();
        int listings = core.listings();
        for (int check = 0; check < 3; check++) {
            backend.prepareCorrection(acme.id);
        }
        assertThat(core.reads() - reads).isLessThan(3 * (KeysAtCores.SAMPLE + 10));
        assertThat(core.listings() - listings).isLessThan(3);
        assertThat(core.writes() - writes).isEqualTo(1);

        core.restartEmpty();
        backend.resume(Map.of());
        await().until(() -> core.objects(Kind.NETWORK_SLICE).size() == 2);
        assertThat(core.objects(Kind.SUBSCRIBER)).hasSize(cards);
    }
}
