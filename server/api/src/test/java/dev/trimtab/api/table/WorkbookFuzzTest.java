package dev.trimtab.api.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.testing.Fuzzer;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An input is an archive, or else rows, shared strings and a number format with bars between them: few changes survive unpacking. */
@Tag("integration")
public class WorkbookFuzzTest {
    @Test
    void eachInputIsReadOrRefused() throws Exception {
        String texts = """
                <row r="2"><c r="A2" t="s"><v>1</v></c></row><row hidden="1"><c r="AAA3" t="inlineStr"><is><t>x</t></is></c></row>
                |<si><r><t>a</t></r><rPh><t>b</t></rPh></si>|@""";
        String formulas = """
                <row><c><f t="shared" si="0" ref="A2:A3">B2+$C$1</f><v>1</v></c></row><row><c><f t="shared" si="0"/><v/></c></row>
                <row><c t="b"><f t="array" ref="A4:B5">1</f><v>1</v></c><c t="d"><v>2026-01-01</v></c></row>""";
        String numbers = "<row><c s='0'><v>45000</v></c><c s='0'><v>1.5E-3</v></c></row>||";
        new Fuzzer(getClass(), "dev.trimtab.api.table.**:org.dhatim.**", Scale.of(2000, 100_000))
                .run(List.of(
                        texts.getBytes(UTF_8),
                        formulas.getBytes(UTF_8),
                        (numbers + "yyyy-mm-dd").getBytes(UTF_8),
                        (numbers + "\"1-\"00#").getBytes(UTF_8),
                        pack(texts.getBytes(UTF_8))));
    }

    private static byte[] pack(byte[] input) throws IOException {
        String[] parts = (new String(input, ISO_8859_1) + "||").split("\\|", -1);
        return Workbooks.pack(Workbooks.parts(parts[0], parts[1], parts[2]));
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        try {
            Workbooks.read(XlsxFile.is(input) ? input : pack(input));
        } catch (FailureException e) {
            assertThat(e.failure()).isInstanceOf(Failure.Malformed.class);
        }
    }
}
