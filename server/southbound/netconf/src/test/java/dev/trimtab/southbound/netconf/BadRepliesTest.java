package dev.trimtab.southbound.netconf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BadRepliesTest {
    private static final String BEGIN = "<rpc-reply message-id='1'>";
    private static final String END = "</rpc-reply>]]>]]>";

    static Stream<Arguments> replies() {
        return Stream.of(
                Arguments.of("1.0", BEGIN + "<data><a>", "cut off"),
                Arguments.of("1.0", BEGIN + "<data/></rpc-reply>]]>", "cut off"),
                Arguments.of("1.0", BEGIN + "<data><a>]]>]]>", "not well-formed"),
                Arguments.of("1.0", BEGIN + "x".repeat(ScriptedDevice.BYTES_MAX) + END, "too large"),
                Arguments.of("1.0", BEGIN + "<a>".repeat(128) + END, "too deep"),
                Arguments.of("1.0", "<!DOCTYPE a [<!ENTITY b 'c'>]>" + BEGIN + "<data>&b;</data>" + END, "has a DTD"),
                Arguments.of("1.0", "<rpc-reply message-id='2'><data/>" + END, "does not belong"),
                Arguments.of("1.0", BEGIN + "<ok/>" + END, "neither data"),
                Arguments.of("1.1", "\n#4294967295\n" + BEGIN, "cut off"),
                Arguments.of("1.1", "\n#0\n", "chunk header"),
                Arguments.of("1.1", "\n#99999999999999999999\n", "chunk header"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("replies")
    void isRefusedWithItsCauseAndEndsTheSession(String version, String reply, String cause) throws IOException {
        NetconfSession session =
                new ScriptedDevice("base:" + version).raw(reply).open();

        assertThatThrownBy(() -> session.get(""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
        assertThat(session.isOpen()).isFalse();
    }

    @Test
    void chunksMayEndAnywhere() throws Exception {
        var device = new ScriptedDevice("base:1.1");
        (BEGIN + "<data>a\n##\n<![CDATA[<]]></data></rpc-reply>")
                .chars()
                .forEach(one -> device.raw("\n#1\n" + (char) one));

        assertThat(device.raw("\n##\n").open().get("").text()).isEqualTo("a\n##\n<");
    }

    @Test
    void elementsAreCounted() {
        assertThatThrownBy(() -> XmlReader.read(new ByteArrayInputStream("<a><b/><b/></a>".getBytes(UTF_8)), 2))
                .hasMessageContaining("more than 2 elements");
    }
}
