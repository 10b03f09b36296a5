package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificatePinsTest {
    private static final String DIGITS = "AB:".repeat(31) + "AB";

    @Test
    void pinIsForOneAddressPortAndProxy() {
        var pins = new CertificatePins(
                "# lab\r\n[via-north@R1]:9339  sha256 Fingerprint=" + DIGITS + "\r\n\n[::1]:93 " + "ab".repeat(32));

        assertThat(pins.isValid()).isTrue();
        assertThat(pins.at(CertificatePins.place("r1", 9339, "north"))).containsExactly("SHA256:" + DIGITS);
        assertThat(pins.at(CertificatePins.place("::1", 93, null))).containsExactly("SHA256:" + DIGITS);
        assertThat(pins.at(CertificatePins.place("r1", 9339, null))).isEmpty();
        assertThat(pins.at(CertificatePins.place("r1", 9339, "south"))).isEmpty();
        assertThat(pins.at(CertificatePins.place("r1", 933, "north"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a password", "r1:9339 %s", "[r1] %s", "[r1]:9339", "[r1]:9339 %s:AB", "[r1]:9339 %s secret"})
    void otherTextIsNeitherValidNorShown(String line) {
        var pins = new CertificatePins(line.replace("%s", DIGITS));

        assertThat(pins.isValid()).isFalse();
        assertThat(pins.all()).isEmpty();
    }
}
