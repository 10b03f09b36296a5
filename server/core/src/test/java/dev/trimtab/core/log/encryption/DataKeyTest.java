package dev.trimtab.core.log.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataKeyTest {
    private final DataKey key = TestKey.RING.active();

    /** The test vectors of c2sp.org/XAES-256-GCM. */
    @ParameterizedTest
    @CsvSource({
        "1, '', ce546ef63c9cc60765923609b33a9a1974e96e52daf2fcf7075e2271",
        "3, c2sp.org/XAES-256-GCM, 986ec1832593df5443a179437fd083bf3fdb41abd740a21f71eb769d",
    })
    void encryptsAsItsSpecificationSays(int filling, String purpose, String expected) {
        byte[] nonce = "ABCDEFGHIJKLMNOPQRSTUVWX".getBytes(UTF_8);

        byte[] encrypted = new DataKey(TestKey.filled(filling)).encrypt(purpose, "XAES-256-GCM".getBytes(UTF_8), nonce);

        assertThat(HexFormat.of().formatHex(encrypted, DataKey.NONCE_BYTES, encrypted.length))
                .isEqualTo(expected);
    }

    @Test
    void onlyTheSameKeyAndPurposeGiveThePlainBytesBack() throws IOException {
        byte[] encrypted = key.encrypt("log", "secret".getBytes(UTF_8));

        assertThat(new String(key.decrypt("log", encrypted), UTF_8)).isEqualTo("secret");
        assertThat(key.encrypt("log", "secret".getBytes(UTF_8))).isNotEqualTo(encrypted);
        assertThatIOException().isThrownBy(() -> key.decrypt("backup", encrypted));
        assertThatIOException().isThrownBy(() -> DataKey.random().decrypt("log", encrypted));
        assertThatIOException().isThrownBy(() -> key.decrypt("log", new byte[DataKey.OVERHEAD_BYTES - 1]));
        for (int i = 0; i < encrypted.length; i++) {
            byte[] damaged = encrypted.clone();
            damaged[i] ^= 1;
            assertThatIOException().isThrownBy(() -> key.decrypt("log", damaged));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 200_000})
    void streamComesBackWholeOrNotAtAll(int length) throws IOException {
        byte[] plain = new byte[length];
        new Random(length).nextBytes(plain);
        var out = new ByteArrayOutputStream();
        try (var encrypting = key.encrypting("tree", out)) {
            encrypting.write(plain);
        }
        byte[] encrypted = out.toByteArray();

        assertThat(read(encrypted)).isEqualTo(plain);
        int half = encrypted.length / 2;
        assertThatIOException().isThrownBy(() -> read(Arrays.copyOf(encrypted, half)));
        assertThatIOException().isThrownBy(() -> read(Arrays.copyOf(encrypted, encrypted.length - 1)));
        encrypted[half] ^= 1;
        assertThatIOException().isThrownBy(() -> read(encrypted));
    }

    private byte[] read(byte[] encrypted) throws IOException {
        try (var in = TestKey.RING.decrypting("tree", new ByteArrayInputStream(encrypted))) {
            return in.readAllBytes();
        }
    }
}
