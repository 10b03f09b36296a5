package dev.trimtab.southbound.netconf;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Transport;
import dev.trimtab.testing.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Gives prepared replies, whatever it is asked, and keeps the requests. For what netconfd does not do. */
final class ScriptedDevice {
    static final String OK = "<ok/>";
    static final int BYTES_MAX = 10_000;

    private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
    private final StringBuilder replies = new StringBuilder("<hello><capabilities>");
    private int count;

    /** The capabilities are without {@code urn:ietf:params:netconf:}. */
    ScriptedDevice(String... capabilities) {
        for (String capability : capabilities) {
            replies.append("<capability>urn:ietf:params:netconf:" + capability + "</capability>");
        }
        replies.append("</capabilities><session-id>9</session-id></hello>]]>]]>");
    }

    static String error(String tag, String more) {
        return "<rpc-error><error-tag>" + tag + "</error-tag>" + more + "</rpc-error>";
    }

    ScriptedDevice raw(String bytes) {
        replies.append(bytes);
        return this;
    }

    /** In the framing of NETCONF 1.0. */
    ScriptedDevice answers(String... contents) {
        for (String content : contents) {
            raw("\n<rpc-reply message-id='" + ++count + "'>" + content + "</rpc-reply>]]>]]>");
        }
        return this;
    }

    NetconfSession open() throws IOException {
        return new NetconfSession(
                new Transport(
                        new ByteArrayInputStream(replies.toString().getBytes(UTF_8)),
                        requests,
                        new CompletableFuture<>(),
                        "",
                        ""),
                true,
                Timeouts.AWAIT,
                BYTES_MAX);
    }

    List<String> operations() {
        return Pattern.compile("<rpc [^>]*><([\\w-]+)")
                .matcher(requests.toString(UTF_8))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
