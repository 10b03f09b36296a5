package dev.trimtab.adapter.sdcore;

import static dev.trimtab.fixtures.sdcore.Packet.tcp;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.adapter.kit.Remark;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The user plane holds 16 masks, which are 8 kinds of rules. */
class MasksTest extends PhoneFixture {
    private static final String RESTART = "Restart the slice's user plane";

    /** The default behavior takes four kinds, and the filters take the other four. */
    @BeforeEach
    void fillTheUserPlane() {
        acme.at("/slice/0").put("default-behavior", "ALLOW-PUBLIC");
        IntStream.of(20, 22, 24, 28).forEach(this::deny);
    }

    private void deny(int length) {
        acme.filter("net-" + length, "198." + length + ".0.0/" + length, false);
    }

    private long leaks(int... lengths) {
        var session = attach(A);
        return IntStream.concat(
                        IntStream.of(lengths).map(length -> 198 * 256 + length),
                        IntStream.of(10 * 256, 172 * 256 + 16, 192 * 256 + 168))
                .filter(network -> session.passes(tcp(network / 256 + "." + network % 256 + ".0.0", 443)))
                .count();
    }

    private String warnings() {
        return String.join(
                "",
                backend.forecast(acme.id, applied, acme.configuration(), false).warnings());
    }

    @Test
    void aNinthKindIsRefusedAndAKnownKindIsNot() throws Exception {
        apply(acme);
        acme.filter("more", "203.0.113.0/24", false);
        apply(acme);
        assertThat(leaks(20, 22, 24, 28)).isZero();
        assertThat(listed(acme)).isEmpty();

        deny(32);

        assertThat(warnings()).doesNotContain(RESTART);
        assertRefused(acme, "adds these kinds: /32 with any protocol. Remove 1 of them");
        assertThat(backend.preview(acme.id, acme.configuration()).getFirst().text())
                .doesNotContain("of its own");
    }

    @Test
    void aRefusalNamesNothingOfAnotherEnterprise() throws Exception {
        apply(acme);
        other.at("/upf/0").put("address", "upf-hall");
        other.filter("own", "203.0.113.0/26", false);

        assertRefused(other, "/26 with any protocol");
        assertThat(backend.preview(other.id, other.configuration()).getFirst().text())
                .doesNotContain("acme", "hall-alpha", "net-", "/22");
    }

    @Test
    void aStoredExcessIsListedAndBlocksOnlyAGreaterOne() throws Exception {
        deny(32);
        storeUnchecked(acme);
        assertThat(leaks(20, 22, 24, 28, 32)).isPositive();
        assertThat(listed(acme))
                .extracting(Remark::reason)
                .hasSize(2)
                .allMatch(reason -> reason.contains("denied traffic may pass"));

        acme.at("/device-group/0/mbr").put("uplink", "7000000");
        acme.filter("more", "203.0.113.0/24", false);
        apply(acme);

        deny(30);
        assertRefused(acme, "/30 with any protocol");
    }

    @Test
    void aKindThatReplacesAnotherNeedsARestart() throws Exception {
        assertThat(warnings()).doesNotContain(RESTART);
        apply(acme);
        attach(A);
        acme.at("/slice/0").withArrayProperty("filter").remove(3);
        deny(30);

        assertThat(warnings()).contains(RESTART);
        apply(acme);
        assertThat(leaks(30)).isPositive();
        core.phones().restartUserPlanes();
        assertThat(leaks(20, 22, 24, 30)).isZero();
    }
}
