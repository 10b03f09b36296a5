package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.cli.common.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

class CommandsTest {
    private static final String GOLD = "/traffic-class[traffic-class-id=gold]";
    private static final String BROWSER_WAYS = "{\"provider\": true, \"browser-address\": \"http://127.0.0.1/login\"}";
    private static final String DIFFERENCE = """
        {"changed": true, "targets": [{"target": "acme", "revision": 3, "edits": [
          {"path": "/traffic-class[traffic-class-id=gold]/pdb", "before": 150, "after": 100}]}]}\
        """;

    @TempDir
    Path folder;

    private ScriptedServer server;
    private CommandRun.Place place;

    @BeforeEach
    void logIn() throws IOException {
        server = new ScriptedServer()
                .answer("POST /api/v1/login", 200, "{\"token\": \"secret\", \"expires\": \"2026-11-21T10:00:00Z\"}");
        place = new CommandRun.Place(folder);
        assertThat(place.withInput("pass\n").run("login", "--user", "admin", "--server", server.url()))
                .isEqualTo(new CommandRun(0, "logged in at " + server.url() + " until 2026-11-21T10:00:00Z\n", ""));
    }

    /** The first line of a request for what stands at a path; {@code parameters} are those that come before it. */
    private static String data(String method, String parameters, String path) {
        return method + " /api/v1/targets/acme/data?" + parameters + "path="
                + URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void loginSendsNameAndPasswordAsBasicAuthorization() {
        assertThat(server.last().headers()).containsEntry("authorization", "Basic YWRtaW46cGFzcw==");
    }

    @Test
    void loginAsksForThePasswordWhenTheIdentityProviderIsDown() {
        server.answer("GET /api/v1/login", 200, "{\"provider\": true}").answer("POST /api/v1/oidc/device", 503, "{}");

        CommandRun login = place.withInput("pass\n").run("login");

        assertThat(login.code()).isZero();
        assertThat(login.err()).contains("The identity provider does not answer");
        assertThat(server.last().line()).isEqualTo("POST /api/v1/login");
    }

    @Test
    void loginThroughTheBrowserNeedsAServerThatOffersIt() {
        server.answer("GET /api/v1/login", 200, "{\"provider\": true}");

        assertThat(place.run("login", "--browser").err()).contains("too old for --browser");
        assertThat(place.run("login", "--browser", "--user", "olga").code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"refused, the identity provider has refused", "cancelled, was cancelled in the browser"})
    void refusedBrowserLoginAtAChosenPortExitsWithOne(String error, String reason) throws Exception {
        server.answer("GET /api/v1/login", 200, BROWSER_WAYS);
        String port;
        try (var free = new ServerSocket(0)) {
            port = String.valueOf(free.getLocalPort());
        }
        var err = new StringWriter();
        var terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(err),
                place.ansi(),
                Map.of("TRIMTAB_SESSION", place.session().toString()));
        var code = new FutureTask<>(() -> Main.run(terminal, "login", "--browser", "--port", port));
        Thread.startVirtualThread(code);
        await().atMost(Duration.ofMinutes(1)).until(() -> err.toString().contains("?port=" + port + "&challenge="));
        String challenge = err.toString().replaceFirst("(?s).*challenge=", "").strip();

        try (var page = URI.create("http://127.0.0.1:" + port + "/" + challenge + "?error=" + error)
                .toURL()
                .openStream()) {
            assertThat(page)
                    .asString(StandardCharsets.UTF_8)
                    .contains(error.equals("cancelled") ? "You have cancelled" : "The terminal says why.");
        }

        assertThat(code.get()).isEqualTo(1);
        assertThat(err.toString()).contains(reason);
    }

    @Test
    void portOfTheBrowserLoginIsChecked() {
        server.answer("GET /api/v1/login", 200, BROWSER_WAYS);
        String taken = String.valueOf(URI.create(server.url()).getPort());

        assertThat(List.of(
                        place.run("login", "--port", "5000"),
                        place.run("login", "--browser", "--port", "1023"),
                        place.run("login", "--browser", "--port", "65536"),
                        place.run("login", "--browser", "--port", taken)))
                .allSatisfy(run -> {
                    assertThat(run.code()).isEqualTo(2);
                    assertThat(run.err())
                            .containsAnyOf(
                                    "--port needs --browser", "--port takes", "port " + taken + " cannot be used");
                });
    }

    @Test
    void tokenOfTheLoginGoesToItsServerAndToNoOther() throws IOException {
        try (var other = new ScriptedServer().answer("GET /api/v1/models", 200, "{\"models\": []}")) {
            place.run("models");
            place.run("models", "--server", other.url());

            assertThat(server.last().headers()).containsEntry("authorization", "Bearer secret");
            assertThat(other.last().headers()).doesNotContainKey("authorization");
        }
    }

    @Test
    void passwordGoesToTheServerThatTheEnvironmentNames() throws IOException {
        try (var other = new ScriptedServer().answer("POST /api/v1/login", 200, "{\"token\": \"there\"}")) {
            assertThat(logInWith(other.url() + "," + server.url().replace("127.0.0.1", "localhost")))
                    .isZero();
            assertThat(other.last().headers().get("authorization")).startsWith("Basic ");
            assertThat(logInWith("localhost")).isEqualTo(2);
        }
    }

    private int logInWith(String servers) {
        var terminal = new Terminal(
                new ByteArrayInputStream("password".getBytes(StandardCharsets.UTF_8)),
                new PrintWriter(new StringWriter()),
                new PrintWriter(new StringWriter()),
                Ansi.OFF,
                Map.of("TRIMTAB_SESSION", place.session().toString(), "TRIMTAB_SERVER", servers));
        return Main.run(terminal, "login", "--user", "admin");
    }

    @Test
    void tokenFileTakesThePlaceOfTheLogin() throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "other\n");

        place.run("models", "--token-file", file.toString());

        assertThat(server.last().headers()).containsEntry("authorization", "Bearer other");
    }

    @Test
    void getPrintsLeavesForPeopleAndTheDocumentForPrograms() {
        for (String order : List.of("", "ordered=true&")) {
            server.answer(
                    data("GET", "content=config&depth=1&" + order, GOLD) + "&unmanaged=true",
                    200,
                    "{\"arp\": 2, \"pdb\": 150}");
        }
        String[] words = {"get", "--target", "acme", GOLD, "--content", "config", "--depth", "1", "-o", "table"};

        CommandRun table = place.run(words);
        words[9] = "json";
        CommandRun json = place.run(words);

        assertThat(table).isEqualTo(new CommandRun(0, "arp  2\npdb  150\n", ""));
        assertThat(json.out()).isEqualTo("{\n  \"arp\" : 2,\n  \"pdb\" : 150\n}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/traffic-class[traffic-class-id=a/b c%ü?&]", "/site[display-name=rome]"})
    void pathIsSentAsItWasTyped(String path) {
        place.run("get", "--target", "acme", path);

        assertThat(server.last().line()).isEqualTo(data("GET", "content=all&ordered=true&", path) + "&unmanaged=true");
    }

    @Test
    void setMergesAnObject() {
        server.answer(data("PATCH", "comment=why%20not&create=true&", GOLD), 200, """
            {"transaction": 7, "changed": true, "targets": [{"target": "acme", "revision": 2}]}\
            """);

        CommandRun run = place.run("set", "--target", "acme", GOLD, "{\"arp\": 2}", "--comment", "why not");

        assertThat(run).isEqualTo(new CommandRun(0, "transaction 7 committed\n  acme: revision 2\n", ""));
        assertThat(server.last().body()).isEqualTo("{\"arp\":2}");
        assertThat(server.last().headers())
                .containsEntry("content-type", "application/merge-patch+json")
                .containsKey("idempotency-key");
    }

    @Test
    void setPutsALeafAndWhatReplaces() {
        place.run("set", "--target", "acme", GOLD + "/pdb", "for gold");
        assertThat(server.last().line()).isEqualTo(data("PUT", "", GOLD + "/pdb"));
        assertThat(server.last().body()).isEqualTo("\"for gold\"");

        place.withInput("{\"arp\": 2}").run("set", "--target", "acme", GOLD, "--replace", "-f", "-");
        assertThat(server.last().line()).isEqualTo(data("PUT", "", GOLD));
        assertThat(server.last().body()).isEqualTo("{\"arp\":2}");
    }

    @Test
    void textFileIsSentAsItIs() {
        place.withInput("# ours\na: yes\n").run("set", "--target", "acme", GOLD + "/pdb", "--text-file", "-");

        assertThat(server.last().body()).isEqualTo("\"# ours\\na: yes\\n\"");
        assertThat(place.run("set", "--target", "acme", GOLD + "/pdb", "5", "--text-file", "-")
                        .err())
                .contains("cannot be used with VALUE or --file");
    }

    @Test
    void whatGetPrintsAsYamlIsTakenFromAFile() throws IOException {
        String value = "{\"name\":\"no\",\"size\":\"010\",\"ratio\":1.10,\"list\":[{\"id\":\"12:30\"}]}";
        server.answer(data("GET", "content=all&", GOLD) + "&unmanaged=true", 200, value);
        Path file = Files.writeString(
                folder.resolve("gold.yaml"),
                place.run("get", "-t", "acme", GOLD, "-o", "yaml").out());

        place.run("set", "-t", "acme", GOLD, "--replace", "-f", file.toString());

        assertThat(server.last().body()).isEqualTo(value);
    }

    @Test
    void anotherLoginNeedsWhatHasChangedOnly() {
        server.answer("GET /api/v1/login", 200, "{\"provider\": false}");

        assertThat(place.withInput("pass\n").run("login").out()).startsWith("logged in at " + server.url());
        assertThat(server.last().headers()).containsEntry("authorization", "Basic YWRtaW46cGFzcw==");
    }

    @Test
    void valueThatBeginsWithAHyphenComesAfterTwo() {
        place.run("set", "--target", "acme", GOLD + "/pdb", "--", "-5");

        assertThat(server.last().body()).isEqualTo("-5");
    }

    @Test
    void waitThatRanOutIsNoVerdict() {
        server.answer(data("DELETE", "", GOLD), 202, """
            {"transaction": 7, "changed": true, "targets": [{"target": "acme", "revision": 2, "status": "pending"}]}\
            """);

        CommandRun run = place.run("delete", "--target", "acme", GOLD, "--wait", "1");

        assertThat(run.code()).isEqualTo(3);
        assertThat(run.out()).contains("acme: revision 2, pending");
        assertThat(run.err()).startsWith("trimtab: the change is committed; not every backend has answered yet");
        assertThat(server.last().headers()).containsEntry("prefer", "wait=1");
    }

    @Test
    void changeThatMayStillBeUndoneIsNoVerdict() {
        server.answer(data("DELETE", "", GOLD) + "&undo-if-refused=true", 202, "{\"transaction\": 7}");

        CommandRun run = place.run("delete", "--target", "acme", GOLD, "--undo-if-refused");

        assertThat(run.code()).as(run.err()).isEqualTo(3);
    }

    @Test
    void backupLeavesTheFilesOfOthersAlone() throws IOException {
        server.answer("GET /api/v1/backup", 200, "half a ZIP file");
        Files.writeString(folder.resolve("x.part"), "mine");

        CommandRun run = place.run("backup", folder.resolve("x").toString());

        assertThat(run.code()).isEqualTo(3);
        assertThat(folder.resolve("x.part")).hasContent("mine");
        assertThat(folder).isDirectoryNotContaining("glob:**.*-*.part");
    }

    @Test
    void instancesSayHowManyMoreThereAre() {
        server.answer(
                "GET /api/v1/workflow-instances?limit=1",
                200,
                "{\"total\": 3, \"instances\": [{\"id\": \"count-1\"}]}");

        assertThat(place.run("workflows", "instances", "--limit", "1").out())
                .contains("count-1")
                .endsWith("2 more; --limit shows up to 1000\n");
    }

    @Test
    void aDryRunOfAWorkflowSucceedsOnlyIfItWouldBeCompleted() {
        String request = "POST /api/v1/workflows/count/instances?dry-run=true";
        server.answerFirst(request, 200, "{\"status\": \"failed\", \"error\": {\"detail\": \"no site\"}}");
        server.answer(request, 200, "{\"status\": \"completed\"}");
        String[] words = {"workflows", "start", "count", "--dry-run"};

        assertThat(place.run(words)).isEqualTo(new CommandRun(1, "it would be failed: no site\n", ""));
        assertThat(place.run(words)).isEqualTo(new CommandRun(0, "it would be completed\n", ""));
    }

    @Test
    void failedInstancesAreCancelledUntilNoneIsLeft() {
        String request = "POST /api/v1/workflows/count/cancel-failed";
        server.answerFirst(request, 200, "{\"cancelled\": 1000, \"left\": 2}");
        server.answer(request, 200, "{\"cancelled\": 2, \"left\": 0}");

        assertThat(place.run("workflows", "cancel-failed", "count", "-m", "mended"))
                .isEqualTo(new CommandRun(0, "1002 cancelled\n", ""));
    }

    @Test
    void diffAsksForADryRunAndColoursOnlyWhereColoursMayBe() {
        server.answer(data("PUT", "dry-run=true&", GOLD + "/pdb"), 200, DIFFERENCE);
        String[] words = {"diff", "--target", "acme", GOLD + "/pdb", "100"};

        CommandRun plain = place.run(words);
        CommandRun coloured = place.withColours().run(words);

        assertThat(plain).isEqualTo(new CommandRun(0, """
            acme: revision 3
            - /traffic-class[traffic-class-id=gold]/pdb = 150
            + /traffic-class[traffic-class-id=gold]/pdb = 100
            """, ""));
        assertThat(coloured.out()).contains("\u001b[31m- /traffic-class", "\u001b[32m+ /traffic-class");
    }

    @Test
    void earlierRevisionIsRead() {
        server.answer(data("GET", "content=all&ordered=true&", GOLD) + "&revision=3", 200, "{\"arp\": 2}");

        assertThat(place.run("get", "-t", "acme", GOLD, "--revision", "3"))
                .isEqualTo(new CommandRun(0, "arp  2\n", ""));
    }

    @Test
    void revisionsAreComparedInColours() {
        server.answer("GET /api/v1/targets/acme/diff?device=true&from=3&read=true&to=5", 200, """
            {"target": "acme", "from": {"revision": 3, "model": "aether", "version": "2.0.0"},
             "to": {"revision": 5, "model": "aether", "version": "2.1.0"},
             "edits": [{"path": "/a", "before": 1, "after": 2}]}\
            """);

        assertThat(place.run("compare", "-t", "acme", "3", "5")).isEqualTo(new CommandRun(0, """
            acme: revision 3 (aether 2.0.0) to 5 (aether 2.1.0)
            - /a = 1
            + /a = 2
            """, ""));
        assertThat(place.withColours().run("compare", "-t", "acme", "3", "5").out())
                .contains("\u001b[31m- /a", "\u001b[32m+ /a");
    }

    @Test
    void blameShowsWhoSetALeafAndThatOthersAreOlder() {
        server.answer("GET /api/v1/targets/acme/blame?path=%2Fa", 200, """
            {"target": "acme", "revision": 5, "before": "2026-11-20T08:00:00.5Z",
             "transactions": [{"transaction": 7, "time": "2026-11-21T10:00:00Z", "principal": "ann", "comment": "faster"}],
             "leaves": [{"path": "/a/b", "value": 1, "transaction": 7}, {"path": "/a/c", "value": [2, 3]}]}\
            """);

        assertThat(place.run("blame", "-t", "acme", "/a")).isEqualTo(new CommandRun(0, """
            LEAF  VALUE  INDEX  TIME                         WHO  COMMENT
            /a/b  1      7      2026-11-21T10:00:00Z         ann  faster
            /a/c  2, 3          before 2026-11-20T08:00:00Z
            """, ""));
    }

    @Test
    void everyPlaceThatIsInTheWayOfAnUndoIsNamed() {
        server.answer("POST /api/v1/transactions/7/rollback", 409, """
            {"detail": "2 places have changed since transaction 7. Undo the later changes first",
             "conflicts": [{"target": "acme", "path": "/a"}, {"target": "beta", "path": "/"}]}\
            """);

        assertThat(place.run("rollback", "7")).isEqualTo(new CommandRun(1, "", """
            trimtab: 2 places have changed since transaction 7. Undo the later changes first
              acme: /a
              beta: /
            """));
    }

    @Test
    void driftIsShownWithBothValuesAndSettled() {
        server.answer("GET /api/v1/targets/acme/drift", 200, """
            {"known": true, "checked": "2026-12-17T10:00:00.5Z", "more": false,
             "edits": [{"path": "/mtu", "before": 9000, "after": 1500}, {"path": "/name", "after": "a"}]}\
            """)
                .answer("POST /api/v1/targets/acme/drift/adopt", 201, """
                    {"transaction": 7, "changed": true, "targets": [{"target": "acme", "revision": 5}]}\
                    """);

        assertThat(place.run("drift", "acme").out()).isEqualTo("""
            PATH   BACKEND HAS  INTENDED
            /mtu   9000         1500
            /name               a
            compared at 2026-12-17T10:00:00Z
            """);
        assertThat(place.run("drift", "acme", "--adopt", "-y").out()).startsWith("transaction 7 committed");
        assertThat(place.run("drift", "acme", "--adopt", "--correct").code()).isNotZero();
    }

    @Test
    void planOfACorrectionThatDeliversAWaitingChangeDoesNotSayNoDifference() {
        server.answer("POST /api/v1/targets/acme/drift/correct?dry-run=true", 202, """
            {"target": "acme", "drift": {"known": true, "checked": "2026-12-17T10:00:00Z", "edits": []}, "effects": [
              {"target": "acme", "backend": "default", "system": "", "kind": "delete", "path": "/", "text": "deletes the db"}]}""");

        assertThat(place.run("drift", "acme", "--correct", "--dry-run").out())
                .contains("delivers the changes that wait", "deletes the db")
                .doesNotContain("no difference");
    }

    @Test
    void planOfACorrectionNamesItsEffectsAndItsRefusal() {
        server.answer("POST /api/v1/targets/acme/drift/correct?backend=lab&dry-run=true", 202, """
            {"target": "acme", "refusal": "it deletes most", "deletes-most": true,
             "holds": [{"backend": "lab", "since": "the restore", "ends": true}],
             "drift": {"known": true, "checked": "2026-12-17T10:00:00Z",
              "edits": [{"path": "/mtu", "before": 1400, "default": 1500}]}}\
            """)
                .answer("POST /api/v1/targets/acme/drift/correct?delete-most=true", 202, "{\"target\": \"acme\"}");

        assertThat(place.run("drift", "acme", "--correct", "--backend", "lab", "--dry-run"))
                .isEqualTo(new CommandRun(1, """
                    PATH  BACKEND HAS  INTENDED
                    /mtu  1400         1500 (the default)
                    compared at 2026-12-17T10:00:00Z
                    nodes that the correction overwrites: 0; that it deletes: 1
                    it ends the hold of acme at lab, which began with the restore
                    it would be refused: it deletes most
                    """, ""));
        assertThat(place.run("drift", "acme", "--correct", "--delete-most").code())
                .isZero();
        assertThat(place.run("drift", "acme", "--delete-most").err()).contains("needs --correct");
    }

    @Test
    void dryRunFailsIfABackendWouldRefuseAndAnOverwriteDoesNot() {
        server.answer("POST /api/v1/transactions/7/rollback?dry-run=true&no-overwrite=true", 200, """
            {"changed": true, "targets": [], "previews": [
             {"target": "acme", "backend": "default", "system": "", "outcome": "refused", "text": "no room"}]}\
            """)
                .answer("POST /api/v1/transactions/8/rollback", 201, """
            {"changed": true, "transaction": 9, "targets": [
             {"target": "acme", "revision": 5, "status": "applied", "reason": "it has overwritten /mtu"}]}\
            """);

        var planned = place.run("undo", "7", "--no-overwrite", "--dry-run");
        var made = place.run("undo", "8", "--wait", "5");

        assertThat(planned.out()).contains("would refuse it", "no room");
        assertThat(planned.code()).isEqualTo(1);
        assertThat(made.out()).contains("applied: it has overwritten /mtu");
        assertThat(made.code()).isZero();
    }

    @Test
    void driftOfManyTargetsIsReadInPagesAndGrouped() {
        String differs =
                "{'target':'%s','outcome':'differs','drift':{'known':true,'edits':[{'path':'/mtu','before':9000,'after':1500}]}}";
        server.answer(
                        "GET /api/v1/drift?selector=a",
                        200,
                        ("{'total':3,'next':'r1','targets':[" + differs.formatted("r1") + "]}").replace('\'', '"'))
                .answer(
                        "GET /api/v1/drift?after=r1&selector=a",
                        200,
                        ("{'total':3,'targets':[" + differs.formatted("r2") + ",{'target':'r3','outcome':'unknown'}]}")
                                .replace('\'', '"'));

        var run = place.run("drift", "-l", "a");

        assertThat(run.out()).isEqualTo("""
            PATH  BACKEND HAS  INTENDED  TARGETS
            /mtu  9000         1500      2: r1, r2

            OUTCOME  REMARK                      TARGETS
            differs                              2: r1, r2
            unknown  see 'trimtab targets NAME'  1: r3
            """);
        assertThat(run.err()).contains("1 of 3 targets");
        assertThat(run.code()).isEqualTo(3);
        assertThat(place.run("drift", "r1", "-l", "a").err()).contains("but not both");
        assertThat(place.run("drift").code()).isEqualTo(2);
    }

    @Test
    void wavesStopAtAFailureAndCanBeContinued() {
        server.answer("POST /api/v1/import?limit=1&selector=a", 200, """
                {"total": 2, "next": "r1", "targets": [{"target": "r1", "outcome": "failed"}]}""");
        server.answer("POST /api/v1/import?after=r1&limit=1&selector=a", 200, """
                {"total": 2, "targets": [{"target": "r2", "outcome": "committed"}]}""");

        var stopped = place.run("import", "-l", "a", "--wave-size", "1");

        assertThat(stopped.err()).contains("continue with --after r1");
        assertThat(stopped.out()).contains("r1").doesNotContain("r2");
        assertThat(stopped.code()).isEqualTo(1);
        assertThat(place.run("import", "-l", "a", "--wave-size", "1", "--after", "r1")
                        .out())
                .contains("1: r2");
        assertThat(place.run("drift", "r1", "--wave-size", "1").err()).contains("need --selector");
        assertThat(place.run("drift", "-l", "a", "--wave-size", "0").err()).contains("1 to 500");
    }

    @Test
    void accountingListsWhatIsNotInEffectAndOnRequestWhatIsNotNeeded() {
        String remarks = """
            {"known": true, "remarks": [{"path": "/mbr", "status": "differs", "reason": "One meter.", "enforced": "no limit"},
             {"path": "/description", "status": "not-needed", "reason": "A label."}]}\
            """;
        server.answer("GET /api/v1/targets/acme/accounting?path=%2F", 200, remarks)
                .answer("GET /api/v1/targets/leaf/accounting?path=%2F", 200, "{\"known\": false, \"remarks\": []}");

        assertThat(place.run("accounting", "acme").out()).isEqualTo("""
            PATH  STATUS   REASON
            /mbr  differs  One meter. Enforced: no limit.
            """);
        assertThat(place.run("accounting", "acme", "--all").out()).contains("A label.");
        assertThat(place.run("accounting", "leaf").code()).isEqualTo(3);
    }

    @Test
    void oneTargetIsShownWithTheSystemsBehindItsAdapter() {
        server.answer("GET /api/v1/targets/acme?counts=true", 200, """
            {"name": "acme", "model": "aether", "version": "2.1.0", "revision": 12, "health": "degraded", "state": {"connection": "connected",
             "sync": "unreachable", "system": [{"name": "berlin", "status": "in-sync"},
             {"name": "paris", "status": "unreachable", "since": "2026-12-17T10:00:00Z", "reason": "no route"}]}}\
            """);

        assertThat(place.run("targets", "acme").out()).isEqualTo("""
            target      acme
            model       aether 2.1.0
            revision    12
            connection  connected
            health      degraded
            sync        unreachable

            SYSTEM  STATUS       SINCE                 REASON
            berlin  in-sync
            paris   unreachable  2026-12-17T10:00:00Z  no route
            """);
    }

    @Test
    void changeBySelectorIsOneOperationWhosePreviewIsGrouped() {
        String transactions = "POST /api/v1/transactions?dry-run=true";
        server.answer(transactions, 200, """
    {"changed": true, "targets": [], "groups": [
      {"edit": {"path": "/port[name=*]/mtu", "before": 1500}, "count": 8, "targets": ["a", "b"], "summary": "MTU removed"}]}\
    """);

        CommandRun run = place.run("delete", "-l", "region=north", "/port[name=*]/mtu", "--dry-run");

        assertThat(run).isEqualTo(new CommandRun(0, "MTU removed (a, b)\n- /port[name=*]/mtu = 1500\n", ""));
        assertThat(server.received(transactions).body())
                .isEqualTo(
                        "{\"operations\":[{\"operation\":\"delete\",\"selector\":\"region=north\",\"path\":\"/port[name=*]/mtu\"}]}");
        assertThat(place.run("delete", "-l", "region", "-t", "a", "/port").err())
                .contains("but not both");
    }

    @Test
    void targetsShowWhatTheServerObservesWhereTheCallerMaySeeIt() {
        server.answer("GET /api/v1/targets?counts=true&sort=name", 200, """
            {"targets": [
              {"name": "acme", "model": "aether", "version": "2.1.0", "url": "/aether/v2.1.x/acme", "revision": 3},
              {"name": "system", "model": "system", "version": "1.0.0", "url": "/system/v1.0.x/system", "revision": 1}]}\
            """);
        CommandRun hidden = place.run("targets");
        server.answer("GET /system/v1.0.x/system/system/targets/target?content=state", 200, """
            [{"name": "acme", "state": {"connection": "connected", "sync": "pending", "applied-revision": "2"}}]\
            """);
        CommandRun seen = place.run("targets");

        assertThat(hidden).isEqualTo(new CommandRun(0, """
            NAME    MODEL   VERSION  CONNECTION  SYNC  INTENDED  APPLIED  HEALTH
            acme    aether  2.1.0                      3
            system  system  1.0.0                      1
            """, ""));
        assertThat(seen.out()).contains("acme    aether  2.1.0    connected   pending  3         2\n");
    }

    @Test
    void oneTransactionIsShownWithItsEditsAndWhatBackendsAnswered() {
        server.answer("GET /api/v1/transactions/9", 200, """
            {"transaction": 9, "time": "2026-11-21T10:00:00Z", "principal": "admin", "comment": "",
             "targets": [{"target": "acme", "revision": 2, "status": "refused", "reason": "full",
               "edits": [{"path": "/a", "after": 1}]}]}\
            """);

        assertThat(place.run("transactions", "9").out()).isEqualTo("""
            transaction 9
            time        2026-11-21T10:00:00Z
            who         admin
            acme: revision 2, refused: full
            + /a = 1
            """);
    }

    @Test
    void modelIsAddedWithTheTextOfItsFiles() throws IOException {
        Path yang = Files.createDirectory(folder.resolve("yang"));
        Files.writeString(yang.resolve("lamp@2026-01-01.yang"), "module lamp { import types { prefix t; } }");
        Files.writeString(yang.resolve("types.yang"), "module types {}");
        Files.writeString(yang.resolve("README"), "no YANG");
        server.answer("PUT /api/v1/models/lamp/1.0.0?comment=light", 201, """
            {"transaction": 7, "changed": true, "targets": [{"target": "system", "revision": 2}]}\
            """);

        CommandRun run = addLamp(
                yang.toString(),
                "--implement",
                "lamp",
                "--title",
                "Lamps",
                "--prefer",
                "lamp",
                "--process",
                "plugins.example:9400",
                "--comment",
                "light");

        assertThat(run).isEqualTo(new CommandRun(0, "transaction 7 committed\n  system: revision 2\n", ""));
        assertThat(server.last().body()).isEqualTo("""
            {"source":[\
            {"file-name":"lamp@2026-01-01.yang","text":"module lamp { import types { prefix t; } }","implemented":true},\
            {"file-name":"types.yang","text":"module types {}","implemented":false}],\
            "title":"Lamps","preferred-module":["lamp"],"process":{"address":"plugins.example","port":9400}}\
            """);
    }

    private CommandRun addLamp(String folderOfYang, String... more) {
        var words = new ArrayList<>(List.of("models", "add", folderOfYang, "--name", "lamp", "--version", "1.0.0"));
        words.addAll(List.of(more));
        return place.run(words.toArray(String[]::new));
    }

    @Test
    void featuresAreChosenByModule() throws IOException {
        Path yang = Files.createDirectories(folder.resolve("yang"));
        Files.writeString(yang.resolve("lamp.yang"), "module lamp { include part; }");
        Files.writeString(yang.resolve("part.yang"), "submodule part { belongs-to lamp { prefix l; } }");
        Files.writeString(yang.resolve("other.yang"), "module other {}");

        addLamp(yang.toString(), "--features", "lamp:dim,colour", "--features", "*:");

        assertThat(new ObjectMapper().readTree(server.last().body()).path("features"))
                .hasToString("[{\"module\":\"lamp\",\"enabled\":[\"colour\",\"dim\"]},{\"module\":\"other\"}]");
        assertThat(addLamp(yang.toString(), "--features", "dim").err()).contains("neither MODULE:FEATURE");
        assertThat(addLamp(yang.toString(), "--features", "lmap:dim").err()).contains("which the model lacks");
    }

    @Test
    void modelIsReadFromFoldersInFoldersAndItsModulesAreChosenByPattern() throws IOException {
        Path deep = Files.createDirectories(folder.resolve("yang/a/b"));
        Files.writeString(folder.resolve("yang/lamp.yang"), "module lamp { import other { prefix o; } }");
        Files.writeString(deep.resolve("unneeded.yang"), "module unneeded {}");
        Files.writeString(deep.resolve("lamp-types@2026-01-01.yang"), "module lamp-types {}");
        Files.writeString(deep.resolve("other.yang"), "module other {}");

        addLamp(folder.resolve("yang").toString(), "--implement", "lamp*");

        JsonNode sources = new ObjectMapper().readTree(server.last().body()).path("source");
        assertThat(sources.findValuesAsText("file-name"))
                .containsExactly("lamp-types@2026-01-01.yang", "lamp.yang", "other.yang");
        assertThat(sources.findValuesAsText("implemented")).containsExactly("true", "true", "false");

        Files.writeString(deep.resolve("lamp.yang"), "module lamp {}");
        assertThat(addLamp(folder.resolve("yang").toString()).err())
                .containsSubsequence("yang/lamp.yang is used, not", "a/b/lamp.yang");
    }

    @Test
    void modelWithoutItsFilesIsNotSent() throws IOException {
        Path yang = Files.createDirectory(folder.resolve("yang"));

        assertThat(addLamp(yang.toString())).satisfies(run -> {
            assertThat(run.code()).isEqualTo(2);
            assertThat(run.err()).contains("there is no .yang file");
        });
        Files.writeString(yang.resolve("lamp.yang"), "module lamp {}");
        assertThat(addLamp(yang.toString(), "--implement", "x").err()).contains("no file is of module x");
        assertThat(addLamp("README").code()).isEqualTo(2);
        assertThat(server.lines()).noneMatch(line -> line.startsWith("PUT"));
    }

    @Test
    void modelsAreListedShownAndRemoved() {
        String lamp = """
            {"name": "lamp", "version": "1.0.0", "title": "Lamps", "state": {"origin": "added", "plugin": "away"}}\
            """;
        server.answer("GET /api/v1/models", 200, "{\"models\": [" + lamp + "]}")
                .answer("GET /api/v1/models/lamp/1.0.0", 200, lamp)
                .answer("DELETE /api/v1/models/lamp/1.0.0", 200, """
                    {"transaction": 8, "changed": true, "targets": [{"target": "system", "revision": 3}]}\
                    """);

        assertThat(place.run("models").out())
                .isEqualTo(place.run("models", "list").out())
                .contains("added", "away");
        assertThat(place.run("models", "show", "lamp", "1.0.0").out()).contains("title", "Lamps", "away");
        assertThat(place.run("models", "remove", "lamp", "1.0.0").out()).startsWith("transaction 8 committed");
    }

    @Test
    void pickListsTheValuesOfALeaf() {
        server.answer(
                "GET /api/v1/targets/acme/pick-list?limit=2&path=%2Fsite%5Bsite-id%3Da%5D%2Fcolour&prefix=w", 200, """
                {"values": [{"value": "warm", "text": "2700 K"}, {"value": "white"}], "more": true}\
                """);

        CommandRun run = place.run("pick", "acme", "/site[site-id=a]/colour", "--prefix", "w", "--limit", "2");

        assertThat(run)
                .isEqualTo(new CommandRun(
                        0, "VALUE  MEANING\nwarm   2700 K\nwhite\nTo see more values, use --prefix or --limit.\n", ""));
    }
}
