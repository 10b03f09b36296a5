package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.account.DeviceLogin;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceLoginTest {
    @Test
    void eachSlowDownAddsFiveSecondsToAllFurtherPolls() throws IOException {
        String poll = "POST /api/v1/oidc/token";
        try (var server = new ScriptedServer()
                        .answer(
                                "POST /api/v1/oidc/device",
                                200,
                                "{\"request\": \"r\", \"interval\": 2, \"code\": \"C\", \"address\": \"a\", \"complete-address\": \"a\"}");
                var api = new ApiClient(URI.create(server.url()), "", TlsFiles.NONE)) {
            List<Duration> pauses = new ArrayList<>();
            var screen = new StringWriter();
            var login = new DeviceLogin(api, new PrintWriter(screen), pause -> {
                pauses.add(pause);
                switch (pauses.size()) {
                    case 1, 3 -> server.answerFirst(poll, 202, "{\"slow-down\": true}");
                    case 2 -> server.answerFirst(poll, 202, "{}");
                    default -> server.answerFirst(poll, 200, "{\"name\": \"olga\"}");
                }
            });

            assertThat(login.logIn().orElseThrow().name()).isEqualTo("olga");
            assertThat(screen.toString()).contains("enter the code C");
            assertThat(pauses).extracting(Duration::toSeconds).containsExactly(2L, 7L, 7L, 12L);
        }
    }
}
