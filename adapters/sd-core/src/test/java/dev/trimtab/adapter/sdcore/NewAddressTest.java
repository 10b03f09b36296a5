package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A site that has only SIM keys at its core gets another endpoint. */
class NewAddressTest extends KeysFixture {
    private static final String SECOND = "208930100000098";

    @BeforeEach
    void storeOnlyKeys() throws BackendException {
        acme.at("").remove(List.of("slice", "device-group"));
        acme.at("/sim-card/1").put("imsi", SECOND).set(SimCards.KEYS, keys);
        apply();
    }

    @Test
    void anotherNameKeepsTheKeysAndTheirOwner() throws BackendException {
        moveTo(core.coreEndpoint().replace("127.0.0.1", "localhost"));
        assertThat(core.sequenceNumber(IMSI)).isPresent();

        card.put(SimCards.STATUS, "retired");
        apply();
        assertThat(core.sequenceNumber(IMSI)).isEmpty();
    }

    @Test
    void driftDoesNotMakeItAnotherCore() throws BackendException {
        core.loseSubscriber(SECOND);

        moveTo(core.coreEndpoint().replace("127.0.0.1", "localhost"));

        assertThat(core.sequenceNumber(IMSI)).isPresent();
    }

    @Test
    void anotherCoreWithSomeOfTheCardsIsAMove() throws BackendException {
        try (var other = SimulatedSdCore.start()) {
            other.register(SECOND, K, OPC, "000000001000");

            moveTo(other.coreEndpoint());

            assertThat(other.sequenceNumber(IMSI)).isPresent();
            assertThat(core.sequenceNumber(IMSI)).isEmpty();
        }
    }

    private void moveTo(String endpoint) throws BackendException {
        acme.at("/connectivity-service/core-5g").put("endpoint", endpoint);
        apply();
    }
}
