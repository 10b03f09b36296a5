package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A rule's {@code offered} limits an instance to the values that its offer lists. */
class OfferedValuesTest {
    private static final String TEMPLATE = Lab.HEAD + """
          - {name: vlan, offered: {pairs: ["{vlan}", "{name}:1"]}, target: core, path: "/vlan[id={vlan}]", value: {kind: service}}
        """;
    private static final String ACME = "/system/targets/target[name=acme]/label[name=pairs]";
    private static final String GLOBEX = "/system/targets/target[name=globex]/label[name=pairs]";
    private final Lab lab = new Lab();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void offerAndOrder() {
        lab.commit(
                put("system", ACME, "{'value':'10:a:1, 20:b:1'}"),
                put("system", GLOBEX, "{'value':'30:a:1'}"),
                Lab.service("net", TEMPLATE));
        lab.commit(net("b", "{'vlan':20}"));
    }

    @Test
    void onlyTheCombinationsOfItsOwnOfferAreAccepted() {
        offerAndOrder();

        assertThat(lab.refusal(net("b", "{'vlan':10}"))).contains("10:b:1 is not offered", "10:a:1, 20:b:1");
        assertThat(lab.refusal(net("a", "{'vlan':30}"))).contains("30:a:1 is not offered");
    }

    @Test
    void valueInUseCannotBeTakenFromTheOffer() {
        offerAndOrder();

        assertThat(lab.refusal(put("system", ACME, "{'value':'10:a:1'}"))).contains("20:b:1 is not offered");
    }

    @Test
    void offerListsAThousandValues() {
        offerAndOrder();
        lab.commit(put("system", ACME, "{'value':'" + "1000:other:1,".repeat(1000) + "20:b:1'}"));

        assertThat(lab.refusal(net("b", "{'vlan':10}")))
                .contains("is not offered")
                .hasSizeLessThan(2000);
    }

    @Test
    void offerNeedsTheLabel() {
        assertThat(lab.refusal(Lab.service("net", TEMPLATE))).contains("needs the label 'pairs'");
    }
}
