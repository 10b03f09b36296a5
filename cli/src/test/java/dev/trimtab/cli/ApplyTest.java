package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PLAN = "POST /api/v1/transactions?dry-run=true";
    private static final String COMMIT = "POST /api/v1/transactions";
    private static final String DIFFERENCE = """
            acme: revision 5
            - /a = 1
            + /a = 2
            """;

    @TempDir
    Path folder;

    private ScriptedServer server;
    private CommandRun.Place place;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer().answer(PLAN, 200, """
                {"changed": true, "targets": [{"target": "acme", "revision": 5, "edits": [{"path": "/a", "before": 1, "after": 2}]}]}""").answer(COMMIT, 201, """
                {"transaction": 7, "changed": true, "targets": [{"target": "acme", "revision": 5}]}""");
        place = new CommandRun.Place(folder);
        write("one.yaml", "target: acme\npath: /a\nvalue: 2\n---\ntarget: beta\noperation: delete\npath: /b\n");
        write("two.json", "{\"operations\": [{\"target\": \"beta\", \"value\": {\"c\": 3}}]}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private CommandRun apply(CommandRun.Place from, String... words) {
        return from.run(Stream.concat(
                        Stream.of("apply", "--server", server.url(), "-f"),
                        Stream.of(words)
                                .map(word -> word.contains(".")
                                        ? folder.resolve(word).toString()
                                        : word))
                .toArray(String[]::new));
    }

    @Test
    void allocateSendsItsOptionsAndPrintsTheValues() throws IOException {
        server.answer(COMMIT, 200, """
                {"changed": false, "targets": [], "allocated": [{"target": "sites", "path": "/p/cidr", "value": "10.0.0.0/25"}]}""");

        CommandRun run =
                place.run("allocate", "--server", server.url(), "--target", "sites", "/p/cidr", "--length", "25");

        assertThat(run.out()).isEqualTo("nothing to change\nallocated /p/cidr = 10.0.0.0/25\n");
        assertThat(JSON.readTree(server.last().body())).isEqualTo(JSON.readTree("""
                {"operations": [{"operation": "allocate", "target": "sites", "path": "/p/cidr", "value": {"length": 25}}]}"""));
    }

    @Test
    void onlyTheOptionOrAnAnswerAllowsEffects() throws IOException {
        server.answer(PLAN, 200, """
                {"changed": true, "targets": [], "effects": [
                  {"target": "acme", "backend": "default", "system": "", "kind": "uninstall", "path": "/", "text": "uninstalls web"}]}""");

        apply(place, "one.yaml", "--yes", "--allow-effects", "interrupt");
        assertThat(server.lines()).endsWith(COMMIT + "?allow-effects=interrupt");

        apply(place.withInput("y\n"), "one.yaml");
        assertThat(server.lines()).endsWith(COMMIT + "?allow-effects=uninstall");
    }

    @Test
    void yesCommitsNothingThatABackendWouldRefuse() throws IOException {
        server.answer(PLAN, 200, """
                {"changed": true, "targets": [], "previews": [
                  {"target": "acme", "backend": "default", "system": "", "outcome": "refused", "text": "no such port"}]}""");

        CommandRun run = apply(place, "one.yaml", "--yes", "-o", "json");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("nothing was changed", "would refuse the change: no such port");
        assertThat(server.lines()).doesNotContain(COMMIT);
        assertThat(apply(place.withInput("y\n"), "one.yaml").code()).isZero();
    }

    @Test
    void yesOverwritesNothingThatThePreviewHasFoundAtADevice() throws IOException {
        server.answer(PLAN, 200, """
                {"changed": true, "targets": [], "previews": [{"target": "acme", "backend": "default", "system": "",
                  "outcome": "change", "text": "! /a", "conflicts": [{"path": "/a"}]}]}""");

        assertThat(apply(place, "one.yaml", "--yes").err()).contains("--allow-effects overwrite");
        assertThat(server.lines()).endsWith(PLAN);

        apply(place, "one.yaml", "--yes", "--allow-effects", "overwrite");
        assertThat(server.lines()).endsWith(COMMIT + "?allow-effects=overwrite");
    }

    @Test
    void refusalUnderYesNamesAllHarmAndAllKinds() throws IOException {
        server.answer(PLAN, 200, """
                {"changed": true, "targets": [], "previews": [{"target": "acme", "backend": "default", "system": "",
                  "outcome": "change", "text": "! /a is 7 at the device", "conflicts": [{"path": "/a"}]}], "effects": [
                  {"target": "acme", "backend": "default", "system": "", "kind": "delete", "path": "/", "text": "deletes the account noc"},
                  {"target": "beta", "backend": "default", "system": "", "kind": "unknown", "path": "/", "text": "cannot tell"}]}""");

        assertThat(apply(place, "one.yaml", "--yes").err())
                .contains("/a is 7 at the device", "deletes the account noc")
                .endsWith("--allow-effects overwrite,delete\n");
    }

    @Test
    void firstChangeAfterARestoreExpectsTheRevisionBeforeTheJump() throws IOException {
        server.answer(PLAN, 200, """
                {"changed": true, "targets": [{"target": "acme", "revision": 3153600000000, "previous-revision": 4, "edits": []}]}""");

        apply(place.withInput("y\n"), "one.yaml");

        assertThat(server.last().body()).contains("\"revisions\":{\"acme\":4}");
    }

    @Test
    void allFilesAreOneTransactionOnWhatThePlanWasMadeFor() throws IOException {
        CommandRun run = apply(place.withInput("y\n"), "one.yaml", "two.json");

        assertThat(run.out()).isEqualTo(DIFFERENCE + "transaction 7 committed\n  acme: revision 5\n");
        assertThat(server.lines()).endsWith(PLAN, COMMIT).containsOnlyOnce(COMMIT);
        assertThat(JSON.readTree(server.last().body())).isEqualTo(JSON.readTree("""
                {"operations": [
                  {"operation": "update", "target": "acme", "path": "/a", "value": 2},
                  {"operation": "delete", "target": "beta", "path": "/b"},
                  {"operation": "update", "target": "beta", "path": "/", "value": {"c": 3}}],
                 "revisions": {"acme": 4}}"""));
        assertThat(server.last().headers()).containsKey("idempotency-key");
    }

    @Test
    void whatAFileSaysOfTheWholeTransactionCounts() throws IOException {
        write("three.yaml", "operations: [{target: acme, value: 2}]\nrevisions: {acme: 4, beta: 9}\ncomment: why");

        apply(place, "three.yaml", "--yes");

        assertThat(server.received(PLAN).body()).contains("\"revisions\":{\"acme\":4,\"beta\":9}");
        assertThat(server.last().body()).contains("\"revisions\":{\"acme\":4,\"beta\":9}", "\"comment\":\"why\"");
    }

    @Test
    void filesOfAFolderAreTakenInOrder() {
        apply(place, folder.toString(), "--yes");

        assertThat(server.last().body()).containsSubsequence("/a", "/b", "\"c\"");
    }

    @Test
    void everyDocumentAfterAListCounts() throws IOException {
        write("lists.yaml", "- {target: acme, path: /x, value: a}\n---\n- {target: acme, path: /y, value: b}\n");

        apply(place, "lists.yaml", "--yes");

        assertThat(server.last().body()).containsSubsequence("/x", "/y");
    }

    @Test
    void folderCountsWithEveryEndingAndEncodingAndNamesWhatItSkips() throws IOException {
        Files.writeString(folder.resolve("W.YAML"), "target: acme\r\nvalue: {w: Zürich}", StandardCharsets.UTF_16);
        Files.createDirectory(folder.resolve("more"));

        CommandRun run = apply(place, folder.toString(), "--yes");

        assertThat(server.last().body()).contains("Zürich");
        assertThat(run.err()).contains("more is skipped");
    }

    @Test
    void replaceRefusesToSkipAFolderWithFiles() throws IOException {
        Files.writeString(folder.resolve("configuration.yaml"), "{}");
        Files.writeString(Files.createDirectory(folder.resolve("site")).resolve("berlin.yaml"), "site-id: berlin");

        CommandRun run = apply(place, folder.toString(), "--target", "acme", "--replace", "--yes");

        assertThat(run.err()).contains("site would be skipped", "plan --prune");
    }

    @Test
    void keyInQuotesGetsAWarning() throws IOException {
        write("quoted.yaml", "target: acme\npath: /port[name='eth1']/mode\nvalue: up");

        assertThat(apply(place, "quoted.yaml", "--yes").err()).contains("warning", "[name=eth1]");
        assertThat(place.run("get", "--server", server.url(), "-t", "acme", "/port[name=\"eth1\"]")
                        .err())
                .contains("warning", "[name=eth1]");
    }

    @Test
    void blankPathAndUndecodableArgumentAreRefused() {
        assertThat(place.run("delete", "--server", server.url(), "-t", "acme", "")
                        .err())
                .contains("the path is blank");
        assertThat(place.run("set", "--server", server.url(), "-t", "acme", "/a", "Z\uFFFDrich")
                        .err())
                .contains("argument 7", "UTF-8");
        assertThat(server.lines()).isEmpty();
    }

    @Test
    void nothingIsChangedWithoutConsent() {
        for (String answer : List.of("", "\n", "n\n", "yesterday\n")) {
            CommandRun run = apply(place.withInput(answer), "one.yaml");

            assertThat(run.out()).isEqualTo(DIFFERENCE);
            assertThat(run.code()).isEqualTo(1);
        }
        assertThat(apply(place, "one.yaml", "--dry-run")).isEqualTo(new CommandRun(0, DIFFERENCE, ""));
        CommandRun forPrograms = apply(place.withInput(""), "one.yaml", "-o", "json");
        assertThat(forPrograms.err()).startsWith(DIFFERENCE).contains("nothing was changed");
        assertThat(forPrograms.out()).isEmpty();
        assertThat(forPrograms.code()).isEqualTo(1);
        assertThat(server.lines()).doesNotContain(COMMIT);
    }

    @Test
    void configurationOfATargetIsAppliedAsAWhole() throws IOException {
        write("acme.yaml", "a: 2\n");

        apply(place, "acme.yaml", "-t", "acme", "--replace", "-y");

        assertThat(server.last().body())
                .contains("{\"operation\":\"replace\",\"target\":\"acme\",\"path\":\"/\",\"value\":{\"a\":2}}");
    }

    @ParameterizedTest
    @CsvSource({
        "a: 1, name its target with --target",
        "a: [, line 1: not YAML: a [ or { is not closed",
        "'target: acme\noperation: delete\npath:', line 3: the path is blank",
        "'target: acme\noperation: delete\npath: \" \"', line 3: the path is blank",
        "'target: acme\noperation: delete\npaht: /a', line 3: 'paht' is not allowed here",
        "'target: acme\npath: /a\nvalue:', line 3: the value is blank",
        "'target:\nvalue: 1', line 1: the target is blank",
        "'operations: []\ncomments: x', '''comments'' is wrong'",
        "'operations: []\ncomment: x\n---\noperations: []\ncomment: y', is \"y\" here and \"x\" before",
        "'# nothing', there is nothing in"
    })
    void wrongFileIsRefusedBeforeAnythingIsSent(String text, String reason) throws IOException {
        write("wrong.yaml", text);

        CommandRun run = apply(place, "wrong.yaml", "-y");

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("wrong.yaml", reason);
        assertThat(server.lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            operation: merge\\nvalue: 1  | line 2: the operation 'merge' is unknown
            operation: delete\\nvalue: 1 | line 3: a delete has no 'value'
            operation: remove           | line 1: 'value' is missing
            path: /site                 | line 1: 'value' is missing
            """)
    void wrongOperationIsRefusedWithItsFileAndLine(String members, String reason) throws IOException {
        write("wrong.yaml", "target: acme\n" + members.replace("\\n", "\n"));

        CommandRun run = apply(place, "wrong.yaml", "-y");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("wrong.yaml, " + reason);
    }
}
