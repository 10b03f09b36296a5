package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterAction;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.app.RunningServer.Answer;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actions that adapters implement, and who may call them under the policy that every server has. */
@Tag("rare")
public class AdapterActionsTest {
    private static final String YANG = """
            module plant {
              yang-version 1.1; namespace urn:plant; prefix p;
              list pump {
                key name; leaf name { type string; } leaf limit { type uint8; }
                action start { input { leaf speed { type uint8; default 5; } } output { leaf seen { type string; } } }
                action drain;
              }
            }
            """;
    private static final String START = "/plant/v1.0.x/inside/pump/a/start";

    @TempDir
    private static Path folder;

    private static RunningServer server;

    /** An adapter and its backend. A jar of the plugin folder has a subclass. */
    public static class Pumps implements Adapter, Backend {
        @Override
        public Map<dev.trimtab.model.Path, AdapterAction> actions() {
            return Map.of(dev.trimtab.model.Path.parse("/pump/start"), call -> {
                if (call.input().path("speed").asInt() == 0) {
                    throw new BackendRefusedException("that is no speed");
                }
                return JsonNodeFactory.instance
                        .objectNode()
                        .put(
                                "seen",
                                call.caller() + " " + call.node() + " "
                                        + call.input().path("speed"));
            });
        }

        @Override
        public String name() {
            return "pumps";
        }

        @Override
        public boolean serves(ModelId model) {
            return true;
        }

        @Override
        public Backend start(AdapterContext context) {
            return this;
        }

        @Override
        public void apply(TargetId target, Configuration configuration) {}

        @Override
        public void resume(Map<TargetId, Configuration> accepted) {}

        @Override
        public void close() {}
    }

    @BeforeAll
    static void start() throws IOException {
        writeJar(Files.createDirectories(folder.resolve("plugins")).resolve("pumps.jar"));
        server = new RunningServer(folder, Map.of());
        var model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "plant.yang")
                .put("text", YANG)
                .put("implemented", true);
        ok("PUT", "/api/v1/models/plant/1.0.0", model.toString());
        addTarget("inside", "{'adapter': 'pumps'}");
    }

    private static void writeJar(Path jar) throws IOException {
        Path source = Files.writeString(
                folder.resolve("InJar.java"), "public class InJar extends " + Pumps.class.getCanonicalName() + " {}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/services/" + Adapter.class.getName()));
            out.write("InJar".getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new JarEntry("InJar.class"));
            out.write(Files.readAllBytes(folder.resolve("InJar.class")));
        }
    }

    private static void addTarget(String name, String connection) {
        ok(
                "POST",
                "/api/v1/targets",
                "{'name': '%s', 'model': 'plant', 'version': '1.0.0', 'connection': %s}".formatted(name, connection));
        ok("PUT", "/plant/v1.0.x/" + name + "/pump/a", "{}");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> server.send("POST", "/plant/v1.0.x/" + name + "/pump/a/start", "")
                                .status()
                        != 503);
    }

    private static void ok(String method, String path, String body) {
        Answer answer = server.send(method, path, body);
        assertThat(answer.status()).as(answer.toString()).isLessThan(300);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void adapterInsideTheServerCarriesOutOrRefusesItsActions() {
        assertThat(server.send("POST", START, "").body().path("seen").asText()).isEqualTo("admin /pump[name=a] 5");
        assertThat(server.send("POST", START, "{'speed': 0}").body().toString()).contains("409", "that is no speed");
        assertThat(server.send("POST", "/plant/v1.0.x/inside/pump/a/drain", "").status())
                .isEqualTo(501);
    }

    @Test
    void adapterOnTheNetworkCarriesOutItsActionsWhileItIsThere() throws IOException {
        var model = new ModelDescription(
                new ModelId("plant", "1.0.0"), "", List.of(new YangSource("plant.yang", YANG, true)));
        String start = "/plant/v1.0.x/outside/pump/a/start";
        var settings = AdapterSettings.of("127.0.0.1", 0, Files.createDirectory(folder.resolve("adapter")));
        try (var adapter = new AdapterServer(settings, AdapterModel.load(model), new Pumps()).start()) {
            addTarget("outside", "{'address': '127.0.0.1', 'port': " + adapter.port() + ", 'tls': false}");

            assertThat(server.send("POST", start, "{'speed': 7}")
                            .body()
                            .path("seen")
                            .asText())
                    .isEqualTo("admin /pump[name=a] 7");
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> server.send("POST", start, "").status() == 503);
    }

    @Test
    void operatorsMayCallAndReadersMayNotUnlessARoleNamesTheAction() {
        ok("PUT", "/system/v1.0.x/system/system/roles/role/starter", """
                {'permission': [{'name': 'p', 'action': ['read', 'call'], 'target': ['inside'], 'allow': ['/pump'], 'deny': ['/pump/drain']}]}""");
        ok(
                "PUT",
                "/system/v1.0.x/system/system/bindings/binding/starters",
                "{'role': 'starter', 'user': ['sam'], 'target': ['inside']}");
        server.addUser("olga", "'operator'");
        server.addUser("sam", "");

        assertThat(server.sendAs("olga", "POST", START, "").status()).isEqualTo(200);
        assertThat(server.sendAs("reader", "POST", START, "").status()).isEqualTo(403);
        assertThat(server.sendAs("nobody", "POST", START, "").status()).isEqualTo(404);
        assertThat(server.sendAs("sam", "POST", START, "").status()).isEqualTo(200);
        assertThat(server.sendAs("sam", "POST", "/plant/v1.0.x/inside/pump/a/drain", "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void controlLoopMayCallNothingWhateverItsRoles() {
        ok("POST", "/api/v1/service-accounts", "{'name': 'tuner', 'groups': ['operator']}");
        String token = server.send("POST", "/api/v1/service-accounts/tuner/tokens", "{'name': 't'}")
                .body()
                .path("token")
                .asText();
        ok(
                "PUT",
                "/system/v1.0.x/system/system/loops/loop/tuner",
                "{'target': ['inside'], 'rule': [{'name': 'limit', 'path': '/pump/limit', 'min': 1, 'max': 9}]}");

        Answer refused = server.sendWith("Bearer " + token, "POST", START, "");

        assertThat(refused.body().toString()).contains("guard-rail", "may not call actions");
    }
}
