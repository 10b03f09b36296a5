package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpcTest {

    private static final Path OSMO = Path.of("../../.tools/bin/osmo-auc-gen");

    /** Source: 3GPP TS 35.208, 4.3. */
    @ParameterizedTest
    @CsvSource({
        "465b5ce8b199b49faa5f0a2ee238a6bc, cdc202d5123e20f62b6d676ac72cb318, cd63cb71954a9f4e48a5994e37a02baf",
        "0396eb317b6d1c36f19c1c84cd6ffd16, ff53bade17df5d4e793073ce9d7579fa, 53c15671c60a4b731c55b4a441c0bde2",
        "FEC86BA6EB707ED08905757B1BB44B8F, DBC59ADCB6F9A0EF735477B7FADF8374, 1006020f0a478bf6b699f15c062e42b3",
        "5122250214c33e723a5dd523fc145fc0, c9e8763286b5b9ffbdf56e1297d0887b, 981d464c7c52eb6e5036234984ad0bcf"
    })
    void opcIsThatOfTheTestData(String k, String op, String opc) {
        assertThat(SimKeys.opc(k, op)).isEqualTo(opc);
    }

    /** It does not print an OPc. */
    @Test
    @Needs("osmo-auc-gen")
    void osmoAucGenMakesTheSameVectorFromOpAndFromTheDerivedOpc() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 20; i++) {
            String k = "%016x%016x".formatted(random.nextLong(), random.nextLong());
            String op = "%016x%016x".formatted(random.nextLong(), random.nextLong());

            assertThat(vector(k, "-o", SimKeys.opc(k, op))).contains("AUTN").isEqualTo(vector(k, "-O", op));
        }
    }

    private static String vector(String k, String option, String code) throws IOException {
        Process process = new ProcessBuilder(
                        OSMO.toString(), "-3", "-a", "MILENAGE", "-k", k, option, code, "-r", k, "-s", "64")
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
