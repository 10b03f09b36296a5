package dev.trimtab.southbound.hold;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PoolValuesTest {
    @Test
    void integersAndAddressesAreFoundAlsoInsideValues() {
        String json =
                "{'vrf':[{'name':'Ethernet1/2','rd':'65000:102','rt':['192.0.2.1:7'],'vlan':11,'on':true,'to':'10.1.0.0/30','v6':'2001:db8::1/64'}]}";

        assertThat(PoolValues.in(json.replace('\'', '"')))
                .containsExactly("1", "2", "65000", "102", "192.0.2.1", "7", "11", "10.1.0.0", "2001:db8::1");
    }
}
