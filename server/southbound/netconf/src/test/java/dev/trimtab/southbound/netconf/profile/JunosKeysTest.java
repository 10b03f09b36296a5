package dev.trimtab.southbound.netconf.profile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JunosKeysTest {
    @Test
    void twoKeysBecomeOneElementOnlyInNativeXml() {
        String keys =
                "<choice-ident>upto</choice-ident><choice-value>/24</choice-value><choice-ident>exact</choice-ident><choice-value/>";

        assertThat(new Junos(true).request(keys)).isEqualTo("<upto>/24</upto><exact></exact>");
        assertThat(new Junos(false).request(keys)).isEqualTo(keys);
    }
}
