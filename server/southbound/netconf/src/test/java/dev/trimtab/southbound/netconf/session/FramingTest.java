package dev.trimtab.southbound.netconf.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FramingTest {
    @Test
    void chunksAreSmallAndTheirEndMarkLiesInOneBlock() throws IOException {
        for (int size : IntStream.concat(IntStream.range(4030, 4100), IntStream.range(12_200, 12_290))
                .toArray()) {
            String xml = "<a>" + "x".repeat(size) + "</a>";
            var wire = new ByteArrayOutputStream();
            var sender = new Framing(InputStream.nullInputStream(), wire, 0);
            sender.useChunks();

            sender.send(xml);

            assertThat(Pattern.compile("\n#(\\d+)\n")
                            .matcher(wire.toString(UTF_8))
                            .results())
                    .allMatch(header -> Integer.parseInt(header.group(1)) <= 4096);
            assertThat((wire.size() - 4) / 4096).as("size %s", size).isEqualTo((wire.size() - 1) / 4096);
            var receiver =
                    new Framing(new ByteArrayInputStream(wire.toByteArray()), OutputStream.nullOutputStream(), 1 << 20);
            receiver.useChunks();
            assertThat(new String(receiver.next(), UTF_8).strip()).endsWith(xml);
        }
    }
}
