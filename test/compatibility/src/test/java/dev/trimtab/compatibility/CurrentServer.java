package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.Server;
import dev.trimtab.app.ServerStart;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Today's server in this JVM, with clients of its administrator. */
final class CurrentServer implements AutoCloseable {
    private final List<String> said = new CopyOnWriteArrayList<>();
    private final Server server;
    private final String password;
    private final Clients clients;

    /** Starts on the folder {@code data} in {@code folder}. */
    CurrentServer(Path folder) throws IOException {
        this(folder, Map.of());
    }

    CurrentServer(Path folder, Map<String, String> moreSettings) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of("gnmi-port", "0", "rest-port", "0"));
        settings.putAll(Timeouts.SETTINGS);
        List.of("data", "plugins", "credentials")
                .forEach(name -> settings.put(name, folder.resolve(name).toString()));
        settings.putAll(moreSettings);
        server = ServerStart.upgradeAndStart(ServerConfig.parse(settings), said::add);
        Path recorded = folder.resolve(ServerProcess.PASSWORD_FILE);
        password = Files.exists(recorded)
                ? Files.readString(recorded)
                : said.getFirst().replaceFirst("user admin has the password (\\S+) .*", "$1");
        clients = new Clients(server.restPort(), server.gnmiPort(), password);
    }

    /** The lines that it has printed for the operator. */
    String output() {
        return String.join("\n", said);
    }

    /** The password of every recorded user. */
    String password() {
        return password;
    }

    Clients clients() {
        return clients;
    }

    /** The body of a GET that has to succeed. */
    JsonNode get(String path) {
        Clients.Answer answer = clients.rest("GET", path, "", "");
        assertThat(answer.status()).as("%s: %s", path, answer.body()).isEqualTo(200);
        return answer.body();
    }

    /** One request. Single quotes in the body stand for double ones. */
    Clients.Answer ask(String method, String path, String body) {
        return clients.rest(method, path, body.replace('\'', '"'), "");
    }

    /** The same for a request that has to succeed. */
    JsonNode send(String method, String path, String body) {
        Clients.Answer answer = ask(method, path, body);
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 204);
        return answer.body();
    }

    @Override
    public void close() {
        clients.close();
        server.close();
    }
}
