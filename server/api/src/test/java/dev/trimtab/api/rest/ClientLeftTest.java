package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.trimtab.api.rest.http.Problems;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ClientLeftTest {

    @Test
    void clientThatLeavesDuringItsAnswerIsNoDefectOfTheServer(@TempDir Path folder) throws IOException {
        var log = (Logger) LoggerFactory.getLogger(Problems.class);
        var told = new ListAppender<ILoggingEvent>();
        told.start();
        log.setLevel(Level.DEBUG);
        log.addAppender(told);
        try (var rest = new RestFixture(folder)) {
            await().until(() -> {
                leaveDuringAnswer(rest);
                return !told.list.isEmpty();
            });

            assertThat(told.list).extracting(ILoggingEvent::getLevel).containsOnly(Level.DEBUG);
        } finally {
            log.detachAppender(told);
            log.setLevel(null);
        }
    }

    private static void leaveDuringAnswer(RestFixture rest) throws IOException {
        try (var client = new Socket(InetAddress.getLoopbackAddress(), rest.port())) {
            client.setSoLinger(true, 0); // what is on its way is thrown away
            client.getOutputStream()
                    .write(("GET /openapi/aether/v2.1.x.json HTTP/1.1\r\nHost: x\r\nAuthorization: "
                                    + RestFixture.basic("admin") + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().read();
        }
    }
}
