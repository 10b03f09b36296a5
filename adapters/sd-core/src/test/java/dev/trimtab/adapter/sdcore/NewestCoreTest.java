package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Version;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The newest webconsole refuses cards of other mobile networks, and another mobile network for a slice. */
class NewestCoreTest extends PhoneFixture {
    private static final String FOREIGN = "001010100000013";
    private static final String CARD = HALL + "/sim-card[sim-id=c]";

    @BeforeEach
    void upgrade() {
        core.run(Version.NEWEST);
        core.register(FOREIGN);
        acme.at("/sim-card/2").put("imsi", FOREIGN);
    }

    @Test
    void aForeignCardInANewSliceTakesServiceFromNobodyElse() throws Exception {
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        apply(acme);

        attach(A);
        assertThat(listedPaths(acme)).contains(CARD);
        assertThat(listed(acme).toString()).contains("The core refuses this SIM card");
    }

    @Test
    void aForeignCardThatJoinsAGroupIsListedUntilItIsCorrected() throws Exception {
        apply(acme);
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        acme.add("/device-group/0", "device", "{'device-id': 'd'}");
        apply(acme);

        attach("208930100000014");
        assertThat(core.phones().attach(FOREIGN)).isNotInstanceOf(Attachment.Session.class);
        assertThat(listedPaths(acme)).contains(CARD);

        acme.at("/sim-card/2").put("imsi", "208930100000013");
        apply(acme);
        attach("208930100000013");
        assertThat(listed(acme)).isEmpty();
    }

    @Test
    void aSiteMovesToAnotherMobileNetwork() throws Exception {
        apply(acme);
        acme.at("/imsi-definition").put("mcc", "001").put("mnc", "01");
        acme.at("/device/0").put("sim-card", "c");
        acme.at("/device/2").remove("sim-card");

        apply(acme);

        attach(FOREIGN);
    }
}
