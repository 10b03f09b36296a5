package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Version;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void groupWhoseClassHasAGuaranteedRateIsServedAndLosesCards() throws Exception {
        acme.at("/device-group/0").put("traffic-class", "video");
        apply(acme);
        attach(A);
        assertThat(listed(acme).toString()).contains("5QI 9, ARP 4");

        acme.at("/sim-card/0").put("enable", false);
        apply(acme);

        assertThat(core.phones().attach(A)).isNotInstanceOf(Attachment.Session.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 68, 128})
    void other5qiOfAGroupIsRefused(int qci) {
        ((ObjectNode) acme.root.at("/onf-traffic-class:traffic-class/0")).put("qci", qci);

        assertRefused(acme, "5QI " + qci, "69, 70, 79 or 80");
    }

    @ParameterizedTest
    @ValueSource(strings = {"iot_net", "rack1", "SGSN", "a.gprs", "a..b", "-a", "a-"})
    void invalidDnnIsRefused(String dnn) {
        acme.at("/ip-domain/0").put("dnn", dnn);

        assertRefused(acme, "DNN '" + dnn + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"iot-net", "track1", "agprs", "A.b", "5"})
    void validDnnIsTaken(String dnn) throws Exception {
        acme.at("/ip-domain/0").put("dnn", dnn);
        apply(acme);

        attach(A);
    }

    @Test
    void dnnThatAnOlderCoreHasAlreadyMayStay() throws Exception {
        core.run(Version.NEW);
        acme.at("/ip-domain/0").put("dnn", "iot_net");
        storeUnchecked(acme);
        acme.add("/device-group/0", "device", "{'device-id': 'd'}");

        apply(acme);

        attach("208930100000014");
    }

    @Test
    void disabledCellIsListedAsTransmitting() throws Exception {
        acme.add("", "small-cell", "{'small-cell-id': 'yard', 'tac': '2', 'enable': false}");
        apply(acme);

        assertThat(listed(acme))
                .singleElement()
                .satisfies(remark -> assertThat(remark.reason()).contains("goes on transmitting"));
    }
}
