package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.fixtures.sdcore.Version;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SIM keys at webconsoles with other habits than the newest one. */
class OlderCoresTest extends KeysFixture {

    @ParameterizedTest
    @EnumSource(Version.class)
    void editedKeysReachEveryVersionWithTheirSequenceNumber(Version version) throws BackendException {
        core.run(version);
        keys.put("k", OTHER_K);
        apply();
        core.register(IMSI, OTHER_K, OPC, "000000700000");

        keys.put("k", K);
        apply();

        assertThat(core.subscriber(IMSI).orElseThrow().toString()).contains(K, OPC);
        assertThat(sqn()).isEqualTo(0x700000);
        assertAttaches();
    }

    @Test
    void keysThatWereBlankedComeBack() throws Exception {
        core.run(Version.OLDEST);
        apply();
        core.register(IMSI, "", "", "");

        changeLeader();
        backend.prepareCorrection(acme.id);
        apply();

        assertAttaches();
    }

    @ParameterizedTest
    @ValueSource(strings = {"added", "edited", "deleted"})
    void writeThatTheCoreAnswersAndLosesIsNoSuccess(String how) throws BackendException {
        core.run(Version.OLDEST);
        if (!how.equals("added")) {
            apply();
        }
        keys.put("k", OTHER_K);
        card.put(SimCards.STATUS, how.equals("deleted") ? "retired" : "active");
        core.loseKeyWrites();

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("answered with success, and has not");

        core.behave();
        apply();
        assertThat(core.subscriber(IMSI).toString()).doesNotContain(K);
        assertThat(core.subscriber(IMSI).toString().contains(OTHER_K)).isEqualTo(!how.equals("deleted"));
    }

    @Test
    void webconsoleIn4gModeIsRefusedByNameAndGetsNothing() throws BackendException {
        core.runIn4gMode();

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("4G mode");

        assertThat(core.writes()).isZero();
        core.behave();
        apply();
        assertAttaches();
    }
}
