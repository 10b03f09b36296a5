package dev.trimtab.queries.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NaturalOrderTest {
    @Test
    void numbersInANameCountByTheirSize() {
        List<String> ordered = List.of(
                "",
                "0",
                "00",
                "9",
                "10.0.0.9",
                "10.0.0.10",
                "99999999999999999999999",
                "[name=eth1]/mtu",
                "[name=eth1.100]/mtu",
                "Ethernet",
                "Ethernet02",
                "Ethernet2",
                "ethernet2",
                "Ethernet2/9",
                "Ethernet2/10",
                "Ethernet10",
                "Ethernet19",
                "Ethernet21",
                "EthernetA");

        for (int i = 0; i < ordered.size(); i++) {
            for (int j = 0; j < ordered.size(); j++) {
                assertThat(Integer.signum(NaturalOrder.compare(ordered.get(i), ordered.get(j))))
                        .as("%s against %s", ordered.get(i), ordered.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }
}
