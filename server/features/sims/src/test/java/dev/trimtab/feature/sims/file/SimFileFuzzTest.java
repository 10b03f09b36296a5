package dev.trimtab.feature.sims.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.testing.Fuzzer;
import dev.trimtab.testing.Scale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The four text formats of SIM files. */
@Tag("integration")
public class SimFileFuzzTest {
    @Test
    void eachInputIsReadOrRefused() throws Exception {
        String key = "00112233445566778899aabbccddeeff";
        new Fuzzer(getClass(), "dev.trimtab.**", Scale.of(3000, 100_000))
                .run(
                        "IMSI;ICCID;Ki;MSISDN;SQN;Status\n001010000000001;8988211000000000001F;" + key
                                + ";+49 1;0x20;active\n1.01E+12;;;;;\n",
                        "*HEADER\nQuantity: 1\nTransport_key: 1\nvar_Out: ICCID/IMSI/KI\n988812010000000000F1 080910100000000010 "
                                + key,
                        "# cards\nue1,mil,001010000000001," + key + ",opc," + key + ",8000,000000001234,7,dynamic\n",
                        """
                [{"imsi": "001010000000001", "msisdn": ["1"], "subscriber_status": 1,
                  "security": {"k": "%s", "op": null, "sqn": {"$numberLong": "97"}}}]""".formatted(key));
    }

    public static void fuzzerTestOneInput(byte[] input) {
        try {
            SimFile.read(input, new Layout("", Map.of()));
        } catch (FailureException e) {
            assertThat(e.failure()).isInstanceOf(Failure.Malformed.class);
        }
    }
}
