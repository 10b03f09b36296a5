package dev.trimtab.feature.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The title of a change without a comment. */
class OrdersTest {
    @ParameterizedTest
    @CsvSource({
        "/, the configuration",
        "/ietf-system:system, system",
        "/interfaces/interface[name=1/1]/config/mtu, mtu of interface 1/1",
        "/interfaces/interface[name=*]/config/mtu, mtu of each interface",
        "/acl[name=edge]/rules/rule[name=ssh], rule ssh of acl edge"
    })
    void namesAPlaceWithoutItsPath(String path, String words) {
        assertThat(Orders.inWords(Path.parse(path))).isEqualTo(words);
    }
}
