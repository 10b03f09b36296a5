package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.app.Server;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.fixtures.AetherEnterprise;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.testing.Timeouts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The whole server in this JVM. A test that kills its server takes {@link Program#startServer} instead. */
final class AcmeServer implements AutoCloseable {
    private static final String TARGET = "/system/v1.0.x/system/system/targets/target/acme";

    private final ServerConfig config;
    private final String password;
    private Server server;

    private AcmeServer(Path folder, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of("gnmi-port", "0", "rest-port", "0"));
        settings.putAll(Timeouts.SETTINGS);
        List.of("data", "plugins", "credentials")
                .forEach(name -> settings.put(name, folder.resolve(name).toString()));
        settings.putAll(more);
        config = ServerConfig.parse(settings);
        List<String> said = new ArrayList<>();
        server = Server.start(config, said::add);
        password = said.getFirst().replaceFirst("user admin has the password (\\S+) .*", "$1");
    }

    /** A server with one target, {@code acme}: a whole enterprise of the Aether 2.1 model, without a backend. */
    static AcmeServer start(Path folder) {
        AcmeServer server = startEmpty(folder);
        try (Clients clients = server.clients()) {
            String acme = "{\"model\":\"aether\",\"version\":\"2.1.0\"}";
            String enterprise = AetherEnterprise.patch("acme", AetherEnterprise.configuration())
                    .toString();
            assertAccepted(clients.rest("PUT", TARGET, acme, ""));
            assertAccepted(clients.rest("PATCH", "/aether-roc-api", enterprise, ""));
            return server;
        } catch (Throwable e) {
            server.close();
            throw e;
        }
    }

    /** A server without targets. */
    static AcmeServer startEmpty(Path folder) {
        return startEmpty(folder, Map.of());
    }

    /** The same with further settings. */
    static AcmeServer startEmpty(Path folder, Map<String, String> more) {
        return new AcmeServer(folder, more);
    }

    /** It comes back on other ports, so it needs new clients. */
    void restart() {
        server.close();
        server = Server.start(config, _ -> {});
    }

    private static void assertAccepted(Clients.Answer answer) {
        assertThat(answer.status()).as("%s", answer.body()).isBetween(200, 299);
    }

    /** New clients of the administrator, to be closed. */
    Clients clients() {
        return new Clients(restPort(), gnmiPort(), password);
    }

    String gnmiAddress() {
        return "127.0.0.1:" + gnmiPort();
    }

    String restUrl() {
        return "http://127.0.0.1:" + restPort();
    }

    int gnmiPort() {
        return server.gnmiPort();
    }

    int restPort() {
        return server.restPort();
    }

    String password() {
        return password;
    }

    @Override
    public void close() {
        server.close();
    }
}
