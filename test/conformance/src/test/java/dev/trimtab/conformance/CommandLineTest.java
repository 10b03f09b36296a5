package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project's own command line: what it prints for programs, and what it ends with. */
@DisplayName("trimtab, the command line")
class CommandLineTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int DONE = 0;
    private static final int REFUSED = 1;
    private static final int USAGE = 2;
    private static final int NO_VERDICT = 3;

    @TempDir
    private static Path folder;

    private static AcmeServer server;
    private static Program trimtab;

    @BeforeAll
    static void start() {
        server = AcmeServer.start(folder.resolve("server"));
        trimtab = withSession("session.json");
        assertThat(login(trimtab, server.password()).exit()).isEqualTo(DONE);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void loginKeepsATokenForItsOwnerOnly() throws IOException {
        Program.Outcome outcome = login(withSession("own.json"), server.password());

        JsonNode answer = JSON.readTree(outcome.out());
        assertThat(answer.path("user").asText()).isEqualTo("admin");
        assertThat(answer.path("server").asText()).isEqualTo(server.restUrl());
        Path session = folder.resolve("own.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(session)))
                .isEqualTo("rw-------");
        assertThat(session).content().doesNotContain(server.password());
    }

    @Test
    void loginWithAWrongPassword() {
        Program.Outcome outcome = login(withSession("none.json"), "wrong");

        assertThat(outcome.exit()).isEqualTo(REFUSED);
        assertThat(outcome.err()).contains("password is wrong");
        assertThat(folder.resolve("none.json")).doesNotExist();
    }

    @Test
    void withoutALogin() {
        Program.Outcome outcome = withSession("none.json").run("targets", "--server", server.restUrl());

        assertThat(outcome.exit()).isEqualTo(REFUSED);
        assertThat(outcome.err()).contains("To log in, run: trimtab login --user NAME");
    }

    @Test
    void changeWaitsForItsConfirmation() throws IOException {
        String leaf = "/traffic-class[traffic-class-id=trial]/qci";
        Program.Outcome made = trimtab.run("set", "-t", "acme", leaf, "4", "--confirm-within", "10m");
        String id = json("pending").at("/commits/0/id").asText();

        assertThat(made.out()).contains("unless you run: trimtab pending confirm " + id);
        assertThat(trimtab.run("pending", "extend", id, "--confirm-within", "1h")
                        .out())
                .contains("waits until");
        assertThat(trimtab.run("pending", "confirm", id).out()).contains("is confirmed");
        id = json("set", "-t", "acme", leaf, "5", "--confirm-within", "600s")
                .at("/pending-commit/id")
                .asText();
        assertThat(trimtab.run("pending", "cancel", id).out()).contains("is undone by transaction");
        assertThat(trimtab.run("get", "-t", "acme", leaf).out().strip()).isEqualTo("4");
        assertThat(trimtab.run("delete", "-t", "acme", leaf, "--confirm-within", "10")
                        .exit())
                .isEqualTo(USAGE);
    }

    @Test
    void models() throws IOException {
        assertThat(json("models").path("models").findValuesAsText("version")).contains("2.0.0", "2.1.0", "1.0.0");
    }

    @Test
    void modelIsAddedShownAndRemoved() throws IOException {
        Path yang = Files.createDirectories(folder.resolve("yang"));
        Files.writeString(
                yang.resolve("lamp.yang"),
                "module lamp { namespace \"urn:lamp\"; prefix l; leaf on { type boolean; } }");

        JsonNode added = json("models", "add", yang.toString(), "--name", "lamp", "--version", "1.0.0");
        JsonNode shown = json("models", "show", "lamp", "1.0.0");
        json(
                "set",
                "-t",
                "system",
                "/system/targets/target[name=hall]",
                "{\"model\": \"lamp\", \"version\": \"1.0.0\"}");
        JsonNode values = json("pick", "hall", "/on");
        Program.Outcome refused = trimtab.run("models", "remove", "lamp", "1.0.0");
        json("delete", "-t", "system", "/system/targets/target[name=hall]");
        JsonNode removed = json("models", "remove", "lamp", "1.0.0");

        assertThat(added.path("changed").asBoolean()).isTrue();
        assertThat(shown.at("/modules/0/name").asText()).isEqualTo("lamp");
        assertThat(values.path("values").findValuesAsText("value")).containsExactly("true", "false");
        assertThat(refused.exit()).isEqualTo(REFUSED);
        assertThat(refused.err()).contains("in use by target hall");
        assertThat(removed.path("changed").asBoolean()).isTrue();
        assertThat(trimtab.run("models", "show", "lamp", "1.0.0").exit()).isEqualTo(REFUSED);
    }

    @Test
    void targetIsMigratedAndBack() throws IOException {
        String entry = "/system/targets/target[name=factory]";
        String enterprise = "/enterprises/enterprise[enterprise-id=factory]";
        json("set", "-t", "system", entry, "{\"model\": \"aether\", \"version\": \"2.0.0\"}");
        json("set", "-t", "factory", enterprise, """
                {"display-name": "The Factory", "traffic-class": [{"traffic-class-id": "gold", "qci": 5, "arp": 3}]}""");

        JsonNode preview = warned("migrate", "factory", "--to", "2.1.0", "--dry-run");
        JsonNode all = warned("migrate", "--all", "aether", "--to", "2.1.0", "--dry-run");
        Program.Outcome shown = trimtab.run("migrate", "factory", "--to", "2.1.0", "--dry-run");
        JsonNode before = json("get", "-t", "factory", enterprise + "/display-name");
        Program.Outcome migrated = trimtab.run("migrate", "factory", "--to", "2.1.0", "--comment", "new release");
        JsonNode after = json("get", "-t", "factory", trafficClass("gold") + "/qci");
        String index = migrated.out().replaceFirst("(?s)transaction (\\d+) committed.*", "$1");
        JsonNode history = json("transactions", index);
        JsonNode back = json("rollback", index);
        JsonNode restored = json("get", "-t", "factory", enterprise + "/display-name");
        json("delete", "-t", "system", entry);

        JsonNode lost = preview.at("/targets/0/migrated/notes/0");
        assertThat(lost.path("kind").asText()).isEqualTo("lost");
        assertThat(lost.path("from").asText()).isEqualTo(enterprise + "/display-name");
        assertThat(lost.path("before").asText()).isEqualTo("The Factory");
        assertThat(all.path("targets").findValuesAsText("target")).contains("factory");
        assertThat(shown.out()).contains("- " + enterprise + "/display-name = The Factory");
        assertThat(migrated.err()).contains("factory has lost values", "trimtab undo " + index);
        assertThat(before.asText()).isEqualTo("The Factory");
        assertThat(after.asInt()).isEqualTo(5);
        assertThat(history.path("comment").asText()).isEqualTo("new release");
        assertThat(history.findValuesAsText("kind")).contains("lost");
        assertThat(back.path("changed").asBoolean()).isTrue();
        assertThat(restored.asText()).isEqualTo("The Factory");
    }

    @Test
    void migrationNamesTargetsOrAModel() {
        assertThat(trimtab.run("migrate", "--to", "2.1.0").exit()).isEqualTo(USAGE);
        assertThat(trimtab.run("migrate", "nowhere", "--to", "2.1.0").exit()).isEqualTo(REFUSED);
        assertThat(trimtab.run("migrate", "--all", "aether", "--to", "2.1.0").exit())
                .isEqualTo(REFUSED);
        assertThat(trimtab.run("rollback", "999999").err()).contains("transaction 999999 does not exist");
    }

    @Test
    void targets() throws IOException {
        JsonNode acme = json("targets").at("/targets/0");

        assertThat(acme.path("name").asText()).isEqualTo("acme");
        assertThat(acme.path("model").asText()).isEqualTo("aether");
        assertThat(acme.path("revision").asLong()).isPositive();
    }

    @Test
    void setGetDelete() throws IOException {
        String path = trafficClass("silver");

        JsonNode set =
                json("set", "-t", "acme", path, "{\"qci\": 4, \"arp\": 2, \"pdb\": 150}", "--comment", "why not");
        JsonNode got = json("get", "-t", "acme", path);
        JsonNode leaf = json("get", "-t", "acme", path + "/pdb");
        JsonNode transaction = json("transactions", set.path("transaction").asText());
        JsonNode deleted = json("delete", "-t", "acme", path);

        assertThat(set.path("changed").asBoolean()).isTrue();
        assertThat(got).isEqualTo(JSON.readTree("""
                {"traffic-class-id": "silver", "qci": 4, "arp": 2, "pdb": 150}"""));
        assertThat(leaf.asInt()).isEqualTo(150);
        assertThat(transaction.path("comment").asText()).isEqualTo("why not");
        assertThat(transaction.path("principal").asText()).isEqualTo("admin");
        assertThat(deleted.path("changed").asBoolean()).isTrue();
        assertThat(trimtab.run("get", "-t", "acme", path).exit()).isEqualTo(REFUSED);
    }

    @Test
    void entryIsNamedByItsKeysOnly() throws IOException {
        json("set", "-t", "acme", trafficClass("rome"), "{\"qci\": 4, \"description\": \"Paris\"}");

        Program.Outcome deleted = trimtab.run("delete", "-t", "acme", "/traffic-class[description=rome]");

        assertThat(deleted.exit()).isEqualTo(REFUSED);
        assertThat(deleted.err()).contains("list 'traffic-class' has the keys [traffic-class-id], not 'description'");
        assertThat(json("get", "-t", "acme", trafficClass("rome") + "/qci").asInt())
                .isEqualTo(4);
    }

    @Test
    void setReplacesFromStandardInput() throws IOException {
        String path = trafficClass("piped");
        json("set", "-t", "acme", path, "{\"qci\": 4, \"arp\": 2}");

        Program.Outcome outcome = trimtab.runWithInput(
                "{\"traffic-class-id\": \"piped\", \"qci\": 5}", "set", "-t", "acme", path, "--replace", "--file", "-");

        assertThat(outcome.exit()).as(outcome.text()).isEqualTo(DONE);
        assertThat(json("get", "-t", "acme", path).has("arp")).isFalse();
    }

    @Test
    void diffChangesNothing() throws IOException {
        String path = trafficClass("video") + "/pdb";

        JsonNode edit = json("diff", "-t", "acme", path, "100").at("/targets/0/edits/0");

        assertThat(edit.path("path").asText()).isEqualTo(path);
        assertThat(edit.path("before").asInt()).isEqualTo(150);
        assertThat(edit.path("after").asInt()).isEqualTo(100);
        assertThat(json("get", "-t", "acme", path).asInt()).isEqualTo(150);
    }

    @Test
    void refusedWithEveryViolation() throws IOException {
        String path = trafficClass("wrong");
        Program set = trimtab.with("set", "-t", "acme", path, "{\"qci\": 0, \"arp\": 16}");

        Program.Outcome outcome = set.run();
        Program.Outcome forPrograms = set.run("-o", "json");

        assertThat(outcome.exit()).isEqualTo(forPrograms.exit()).isEqualTo(REFUSED);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err())
                .contains("nothing was changed: 2 rules are broken", path + "/qci = 0", path + "/arp = 16");
        assertThat(forPrograms.out()).isEmpty();
        assertThat(JSON.readTree(forPrograms.err()).path("violations").findValuesAsText("path"))
                .containsExactlyInAnyOrder(path + "/qci", path + "/arp");
    }

    @Test
    void explainSaysWhatALeafTakes() throws IOException {
        JsonNode schema = json("explain", "-t", "acme", trafficClass("x") + "/arp");
        Program.Outcome shown = trimtab.run("explain", "-t", "acme", "/site/slice/device-group");

        assertThat(schema.path("maximum").asInt()).isEqualTo(15);
        assertThat(shown.out())
                .contains("keys  device-group", "A device group may be in one slice of its site only.", "enable  ");
        assertThat(trimtab.run("explain", "-t", "acme", "/nothing").exit()).isEqualTo(REFUSED);
    }

    @Test
    void pathsAndValuesAreCompleted() throws IOException {
        json("set", "-t", "acme", trafficClass("completed") + "/qci", "4");

        assertThat(trimtab.run("complete", "trimtab get -t ac").out()).isEqualTo("acme\n");
        assertThat(trimtab.run("complete", "trimtab get -t acme /traffic-class[traffic-class-id=compl")
                        .out())
                .isEqualTo(trafficClass("completed") + "\n");
        assertThat(trimtab.run("complete", "trimtab get -t acme '" + trafficClass("completed") + "/q")
                        .out())
                .isEqualTo(trafficClass("completed") + "/qci\n");
        assertThat(trimtab.run(
                                "complete",
                                "trimtab set -t acme /site[site-id=rome]/slice[slice-id=cameras]/default-behavior D")
                        .out())
                .isEqualTo("DENY-ALL\n");
    }

    @Test
    void watchTellsOfAChange() throws Exception {
        String path = trafficClass("watched");
        Path printed = folder.resolve("watched.json");
        Process watch = trimtab.startInto(printed, "watch", "-t", "acme", path, "-o", "json");
        try {
            // Only what comes after the stream has begun is told: change it until something is.
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        json("set", "-t", "acme", path + "/qci", "4", "--comment", "watch this");
                        json("delete", "-t", "acme", path);
                        return Files.readString(printed).contains("\n");
                    });
        } finally {
            watch.destroy();
        }
        JsonNode told = JSON.readTree(Files.readAllLines(printed).getFirst());
        assertThat(told.path("event").asText()).isEqualTo("transaction");
        assertThat(told.at("/targets/0/edits/0/path").asText()).startsWith(path);
    }

    @Test
    void filesOfSeveralTargetsAreAppliedTogetherOrNotAtAll() throws IOException {
        json(
                "set",
                "-t",
                "system",
                "/system/targets/target[name=other]",
                "{\"model\": \"aether\", \"version\": \"2.1.0\"}");
        Path file = folder.resolve("changes.yaml");
        String changes = """
                target: acme
                path: /traffic-class[traffic-class-id=applied]
                value: {qci: 4}
                ---
                target: other
                value: {traffic-class: [{traffic-class-id: applied, qci: %d}]}
                """;

        Files.writeString(file, changes.formatted(0));
        Program.Outcome refused = trimtab.run("apply", "-f", file.toString(), "--yes");
        Files.writeString(file, changes.formatted(5));
        Program.Outcome declined = trimtab.runWithInput("n\n", "apply", "-f", file.toString());
        boolean untouched =
                trimtab.run("get", "-t", "acme", trafficClass("applied")).exit() == REFUSED;
        JsonNode applied = json("apply", "-f", file.toString(), "--yes");
        JsonNode again = json("apply", "-f", file.toString(), "--yes");
        json("delete", "-t", "system", "/system/targets/target[name=other]");

        assertThat(refused.exit()).isEqualTo(REFUSED);
        assertThat(refused.err()).contains("0 is not in the range 1..255");
        assertThat(declined.exit()).isEqualTo(REFUSED);
        assertThat(declined.out()).contains("+ " + trafficClass("applied") + "/qci = 5");
        assertThat(untouched).isTrue();
        assertThat(applied.path("targets").findValuesAsText("target")).containsExactlyInAnyOrder("acme", "other");
        assertThat(again.path("changed").asBoolean(true)).isFalse();
    }

    @Test
    void configurationIsEditedInAnEditor() throws IOException {
        String path = trafficClass("edited");
        json("set", "-t", "acme", path, "{\"qci\": 4, \"arp\": 2}");

        Program.Outcome wrong = editing("s/qci: 4/qci: 0/").runWithInput("n\n", "edit", "-t", "acme", path);
        Program.Outcome edited = editing("s/qci: 4/qci: 5/; /arp/d").run("edit", "-t", "acme", path, "--yes");

        assertThat(wrong.err()).contains("0 is not in the range 1..255", "your text is kept in");
        assertThat(edited.exit()).as(edited.text()).isEqualTo(DONE);
        assertThat(edited.out()).contains("- " + path + "/arp = 2", "+ " + path + "/qci = 5");
        assertThat(json("get", "-t", "acme", path)).isEqualTo(JSON.readTree("""
                {"traffic-class-id": "edited", "qci": 5}"""));
    }

    @Test
    void modelDecidesTheTypeOfAPlainScalar() throws IOException {
        json("models", "add", write("kinds.yang", """
                module kinds {
                  yang-version 1.1; namespace "urn:kinds"; prefix k;
                  import ietf-inet-types { prefix inet; }
                  list row {
                    key id;
                    leaf id { type string; }
                    leaf port { type inet:port-number; }
                    leaf on { type boolean; }
                    leaf-list text { type string; ordered-by user; }
                    leaf-list either { type union { type uint8; type string; } ordered-by user; }
                    anydata free;
                  }
                }"""), "--name", "kinds", "--version", "1.0.0");

        json("apply", "-y", "-f", write("kinds.yaml", """
                target: system
                path: /system/targets/target[name=kinds]
                value: {model: kinds, version: 1.0.0}
                ---
                target: kinds
                value:
                  kinds:row:
                    - id: 7
                      port: 0443
                      on: True
                      text: [NO, 001010000000001, 1.10, true, 0x1F, 1e3]
                      either: [5, 300, "6"]
                      free: {n: 1, none: null}
                """));
        json("set", "-t", "kinds", "/row[id=8]/text", "[16]");
        String printed = trimtab.run("get", "-t", "kinds", "/row", "-o", "yaml").out();

        assertThat(json("get", "-t", "kinds", "/row[id=7]")).isEqualTo(JSON.readTree("""
                {"id": "7", "port": 443, "on": true, "text": ["NO", "001010000000001", "1.10", "true", "0x1F", "1e3"],
                 "either": [5, "300", "6"], "free": {"n": 1, "none": null}}"""));
        assertThat(json("set", "-t", "kinds", "/row", "--replace", "-f", write("rows.yaml", printed))
                        .path("changed")
                        .asBoolean())
                .isFalse();
        json("delete", "-t", "system", "/system/targets/target[name=kinds]");
        json("models", "remove", "kinds", "1.0.0");
    }

    @Test
    void filesTogetherReplaceAConfigurationAndABlankValueIsNoText() throws IOException {
        json(
                "set",
                "-t",
                "system",
                "/system/targets/target[name=parts]",
                "{\"model\": \"aether\", \"version\": \"2.1.0\"}");
        String first = write("first.yaml", """
                traffic-class: [{traffic-class-id: gold, qci: 4}]
                ---
                traffic-class: [{traffic-class-id: iron, qci: 9, description: }]
                """);
        String second =
                write("second.json", "{\"traffic-class\": [{\"traffic-class-id\": \"gold\", \"description\": \"d\"}]}");
        String other = write("other.yaml", "traffic-class: [{traffic-class-id: gold, qci: 5}]");

        json("apply", "-t", "parts", "--replace", "-y", "-f", first, second);
        Program.Outcome contradiction = trimtab.run("apply", "-t", "parts", "--replace", "-y", "-f", first, other);
        Program.Outcome blank = trimtab.run("apply", "-t", "parts", "-y", "-f", first);

        assertThat(json("get", "-t", "parts", "/traffic-class").findValuesAsText("qci"))
                .containsExactlyInAnyOrder("4", "9");
        assertThat(json("get", "-t", "parts", "/traffic-class").findValuesAsText("description"))
                .containsExactly("d");
        assertThat(contradiction.err())
                .contains("other.yaml: /traffic-class[traffic-class-id=gold]/qci has another value");
        assertThat(blank.err()).contains("first.yaml, line 3: 'description' has no value");

        json(
                "set",
                "-t",
                "parts",
                "/traffic-class",
                "-f",
                write("blank.yaml", "- traffic-class-id: gold\n  description:\n"));

        assertThat(json("get", "-t", "parts", "/traffic-class").findValues("description"))
                .isEmpty();
        json("delete", "-t", "system", "/system/targets/target[name=parts]");
    }

    @Test
    void argumentOutsideAsciiArrivesWithoutALocale() {
        // The shell makes the bytes, whatever the locale of this JVM is.
        String script = "LC_ALL=C \"$0\" diff -t acme '/traffic-class[traffic-class-id=town]/description'"
                + " \"$(printf 'Z\\303\\274rich')\"";
        var shell = new Program(
                List.of("sh", "-c", script, Program.HOME.resolve("trimtab").toString()), trimtab.environment());

        Program.Outcome outcome = shell.run();

        assertThat(outcome.out()).as(outcome.err()).contains("Z\u00fcrich");
    }

    private static String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static Program editing(String script) {
        var environment = new HashMap<>(trimtab.environment());
        environment.put("VISUAL", "sed -i.old '" + script + "'");
        environment.put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + folder);
        return Program.jar(Program.CLI).in(environment);
    }

    @Test
    void wrongUseIsToldBeforeAServerIsAsked() {
        assertThat(trimtab.run("targets", "--no-such").exit()).isEqualTo(USAGE);
        assertThat(trimtab.run("get").exit()).isEqualTo(USAGE);
        assertThat(trimtab.run("set", "-t", "acme", "/traffic-class[traffic-class-id", "1")
                        .exit())
                .isEqualTo(USAGE);
        assertThat(trimtab.run("set", "-t", "acme", trafficClass("x"), "{\"qci\": ")
                        .exit())
                .isEqualTo(USAGE);
    }

    @Test
    void nobodyAnswers() {
        Program.Outcome outcome = trimtab.run("targets", "--server", "http://127.0.0.1:1");

        assertThat(outcome.exit()).isEqualTo(NO_VERDICT);
        assertThat(outcome.err()).contains("no server answers at http://127.0.0.1:1");
    }

    private static String trafficClass(String name) {
        return "/traffic-class[traffic-class-id=%s]".formatted(name);
    }

    private static JsonNode json(String... arguments) throws IOException {
        Program.Outcome outcome = trimtab.with(arguments).run("-o", "json");
        assertThat(outcome.exit()).as(outcome.text()).isEqualTo(DONE);
        assertThat(outcome.err()).isEmpty();
        return JSON.readTree(outcome.out());
    }

    /** As {@link #json}, for the dry run of a migration that takes away a path which the administrator has written. */
    private static JsonNode warned(String... arguments) throws IOException {
        Program.Outcome outcome = trimtab.with(arguments).run("-o", "json");
        assertThat(outcome.exit()).as(outcome.text()).isEqualTo(DONE);
        assertThat(outcome.err().lines())
                .isNotEmpty()
                .allMatch(line -> line.contains("admin has written /enterprises"));
        return JSON.readTree(outcome.out());
    }

    private static Program.Outcome login(Program cli, String password) {
        return cli.runWithInput(
                password + "\n", "login", "--user", "admin", "--server", server.restUrl(), "-o", "json");
    }

    private static Program withSession(String file) {
        return Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve(file).toString()));
    }
}
