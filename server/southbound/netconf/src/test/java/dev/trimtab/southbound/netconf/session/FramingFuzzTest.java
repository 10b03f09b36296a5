package dev.trimtab.southbound.netconf.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.southbound.netconf.xml.XmlDecoder;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.testing.Fuzzer;
import dev.trimtab.testing.Scale;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A device's bytes in both framings, and the XML in them. */
@Tag("integration")
public class FramingFuzzTest {
    @Test
    void eachInputIsReadOrRefused() throws Exception {
        new Fuzzer(getClass(), "dev.trimtab.**", Scale.of(5000, 200_000))
                .run(
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?><a xmlns:x=\"urn:x\" id=\"1\"><x:b>ä&lt;&#1;<![CDATA[]]]]></x:b></a>]]>]]>",
                        "<!DOCTYPE a [<!ENTITY b \"c😀\">]><a>&b;</a>]]>]]>",
                        "\n#3\n<a>\n#4\n</a>\n##\n\n#4294967295\n<");
    }

    public static void fuzzerTestOneInput(byte[] input) {
        for (boolean isChunked : List.of(false, true)) {
            var framing = new Framing(new ByteArrayInputStream(input), OutputStream.nullOutputStream(), 4096);
            if (isChunked) {
                framing.useChunks();
            }
            try {
                while (true) {
                    XmlReader.read(XmlDecoder.decode(framing.next()), 100);
                }
            } catch (IOException e) {
                assertThat(e.getMessage()).containsAnyOf("the reply", "the device");
            }
        }
    }
}
