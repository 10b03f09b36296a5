package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.testing.Needs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that openapi-generator makes of the served documents, with the options of docs/how-to/generate-a-client.md: they compile, and
 * the programs in {@code resources/clients} do with them what people do first.
 */
@DisplayName("openapi-generator")
@Needs("openapi-generator")
class GeneratedClientsTest {
    private static final Path TOURS = Program.HOME.resolve("test/conformance/src/test/resources/clients");
    private static final Path LIBRARIES = Program.HOME.resolve(".tools/openapi-generator");
    private static final Map<String, String> DOCUMENTS =
            Map.of("api", "/openapi/api/v1.json", "aether", "/openapi/aether/v2.1.x.json");

    @TempDir
    private static Path folder;

    private static Program generator;
    private static AcmeServer server;

    @BeforeAll
    static void start() throws IOException {
        generator = Program.installed("openapi-generator").in(Map.of("JAVA_HOME", System.getProperty("java.home")));
        server = AcmeServer.startEmpty(folder);
        try (var clients = server.clients()) {
            String acme = "{\"name\": \"acme\", \"model\": \"aether\", \"version\": \"2.1.0\"}";
            assertThat(clients.rest("POST", "/api/v1/targets", acme, "").status())
                    .isEqualTo(201);
            for (var document : DOCUMENTS.entrySet()) {
                Clients.Answer answer = clients.rest("GET", document.getValue(), "", "");
                Files.writeString(
                        folder.resolve(document.getKey() + ".json"),
                        answer.body().toString());
            }
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void typescript() throws IOException {
        for (String client : DOCUMENTS.keySet()) {
            generate(client, "typescript-fetch", "typescript/" + client);
        }
        Path tour = Files.copy(TOURS.resolve("tour.ts"), folder.resolve("typescript/tour.ts"));

        succeeds(Program.installed("tsc")
                .run("--strict", "--target", "es2022", "--module", "commonjs", "--lib", "es2022,dom", tour.toString()));
        tours(new Program(List.of("node", folder.resolve("typescript/tour.js").toString()), Map.of()));
    }

    @Test
    void python() throws IOException {
        for (String client : DOCUMENTS.keySet()) {
            generate(client, "python", "python", "packageName=" + client);
        }

        tours(Program.installed("python")
                .with(TOURS.resolve("tour.py").toString())
                .in(Map.of("PYTHONPATH", folder.resolve("python").toString())));
    }

    @Test
    void java() throws IOException {
        for (String client : DOCUMENTS.keySet()) {
            String packages = "invokerPackage=%1$s,apiPackage=%1$s.api,modelPackage=%1$s.model".formatted(client);
            generate(
                    client,
                    "java",
                    "java",
                    "library=native,useJakartaEe=true,useSingleRequestParameter=true," + packages);
        }
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-d", folder.resolve("classes").toString(), "-cp", libraries()));
        try (Stream<Path> sources = Files.walk(folder.resolve("java/src/main/java"))) {
            sources.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        arguments.add(TOURS.resolve("Tour.java").toString());

        var printed = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler().run(null, printed, printed, arguments.toArray(String[]::new));
        assertThat(exit).as(printed.toString(StandardCharsets.UTF_8)).isZero();
        String java = System.getProperty("java.home") + "/bin/java";
        tours(new Program(List.of(java, "-cp", folder.resolve("classes") + ":" + libraries(), "Tour"), Map.of()));
    }

    /** One by one, since the compiler does not know what a star is when it is called from here. */
    private static String libraries() throws IOException {
        try (Stream<Path> jars = Files.list(LIBRARIES)) {
            return jars.map(Path::toString).collect(Collectors.joining(":"));
        }
    }

    private static void generate(String client, String language, String place, String... options) {
        List<String> arguments = new ArrayList<>(List.of(
                "generate",
                "-i",
                folder.resolve(client + ".json").toString(),
                "-g",
                language,
                "-o",
                folder.resolve(place).toString(),
                "--global-property=apiTests=false,modelTests=false,apiDocs=false,modelDocs=false"));
        for (String option : options) {
            arguments.addAll(List.of("-p", option));
        }
        succeeds(generator.run(arguments.toArray(String[]::new)));
    }

    private static void tours(Program tour) {
        Program.Outcome outcome = tour.run("http://127.0.0.1:" + server.restPort(), server.password());

        assertThat(outcome.text()).isEqualTo("done\n");
    }

    private static void succeeds(Program.Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
    }
}
