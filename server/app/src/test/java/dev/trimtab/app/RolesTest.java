package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.app.RunningServer.Answer;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.SubscriptionList;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Roles, bindings and labels of the server's configuration, by the policy that the server comes with. */
class RolesTest {
    private static final String SYSTEM = "/api/v1/targets/system/data?path=/system";
    private static final String SITE = "/aether/v2.1.x/%s/site/%s";

    private static RunningServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new RunningServer(folder, Map.of());
        server.addUser("anna", "'enterprise-administrator@acme'");
        server.addUser("olga", "");
        server.addUser("paul", "'staff'");
        server.addUser("carl", "");
        server.addUser("ines", "");
        for (String target : List.of("acme", "umbrella")) {
            ok(
                    "PUT",
                    "/system/v1.0.x/system/system/targets/target/" + target,
                    "{'model': 'aether', 'version': '2.1.0'}");
            ok("PUT", SITE.formatted(target, "berlin"), "{'display-name': 'wesker at " + target + "'}");
            ok("PUT", SITE.formatted(target, "rome"), "{'display-name': 'wesker at " + target + "'}");
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode ok(String method, String path, String body) {
        Answer answer = server.send(method, path, body);
        assertThat(answer.status())
                .as(method + " " + path + " " + answer.body())
                .isBetween(200, 299);
        return answer.body();
    }

    private static int status(String user, String method, String path, String body) {
        return server.sendAs(user, method, path, body).status();
    }

    @Test
    void rolesGoWithTheirTargetSoThatNobodyInheritsItsName() {
        String target = "/system/v1.0.x/system/system/targets/target/initech";
        String entry = "{'model': 'aether', 'version': '2.1.0'}";
        ok("PUT", target, entry);
        server.addUser("milton", "'reader@initech', 'reader@acme'");
        server.addUser("bill", "");
        ok(
                "PUT",
                SYSTEM + "/bindings/binding[name=both]",
                "{'role': 'reader', 'user': ['bill'], 'target': ['initech', 'umbrella']}");
        ok(
                "PUT",
                SYSTEM + "/bindings/binding[name=one]",
                "{'role': 'operator', 'user': ['bill'], 'target': ['initech']}");

        Answer refused = server.send("DELETE", target, "");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().path("effects").toString())
                .contains("milton", "binding[name=both]", "binding[name=one]");
        assertThat(status("milton", "GET", "/api/v1/targets/initech", "")).isEqualTo(200);

        ok("DELETE", target + "?allow-effects=delete", "");
        ok("PUT", target, entry);

        assertThat(status("milton", "GET", "/api/v1/targets/initech", "")).isEqualTo(404);
        assertThat(status("bill", "GET", "/api/v1/targets/initech", "")).isEqualTo(404);
        assertThat(status("milton", "GET", "/api/v1/targets/acme", "")).isEqualTo(200);
        assertThat(status("bill", "GET", "/api/v1/targets/umbrella", "")).isEqualTo(200);
        ok("DELETE", target, "");
        ok("DELETE", SYSTEM + "/bindings/binding[name=both]", "");
    }

    @Test
    void bindingCountsAtOnceForOneSiteOfTheTargetsWithALabel() {
        String berlin = SITE.formatted("acme", "berlin");
        String change = "{'display-name': 'changed'}";
        ok("PATCH", SYSTEM + "/targets/target[name=acme]", "{'label': [{'name': 'region', 'value': 'eu'}]}");
        ok("PATCH", SYSTEM + "/roles", """
                {'role': [{'name': 'site-admin', 'permission': [{'name': 'all', 'action': ['read', 'write'],
                  'label': ['region=eu'], 'allow': ['/site[site-id=berlin]']}]}]}""");
        assertThat(status("olga", "GET", berlin, "")).isEqualTo(404);

        ok(
                "PATCH",
                SYSTEM + "/bindings",
                "{'binding': [{'name': 'olga', 'role': 'site-admin', 'user': ['olga'], 'all-targets': [null]}]}");

        assertThat(status("olga", "PATCH", berlin, change)).isEqualTo(200);
        assertThat(status("olga", "GET", SITE.formatted("acme", "rome"), "")).isEqualTo(404);
        assertThat(status("olga", "PATCH", SITE.formatted("acme", "rome"), change))
                .isEqualTo(403);
        assertThat(status("olga", "PATCH", SITE.formatted("acme", "absent"), change))
                .as("the same as for a site that is there")
                .isEqualTo(403);
        assertThat(status("olga", "GET", SITE.formatted("umbrella", "berlin"), ""))
                .isEqualTo(404);

        ok("DELETE", SYSTEM + "/bindings/binding[name=olga]", "");
        assertThat(status("olga", "GET", berlin, "")).isEqualTo(404);
    }

    @Test
    void allowThatIsNoPathIsRefused() {
        Answer answer = server.send("PATCH", SYSTEM + "/roles", """
            {'role': [{'name': 'twice', 'permission': [{'name': 'p', 'action': ['read'], 'target': ['acme'],
              'allow': ['/site[site-id=a][site-id=b]']}]}]}""");

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().toString()).contains("a key twice");
    }

    @Test
    void loopOperatorNeedsBothTheGroupAndTheLoop() {
        String loop = SYSTEM + "/loops/loop[name=tuner]";
        String settings = "{'target': [%s], 'rule': [{'name': 'text', 'path': '/site/description'}]}";
        String rome = SITE.formatted("acme", "rome");
        server.addUser("tuner", "'loop-operator@acme'");
        ok("PUT", loop, settings.formatted("'umbrella'"));
        assertThat(status("tuner", "GET", rome, "")).isEqualTo(404);
        assertThat(status("tuner", "GET", SITE.formatted("umbrella", "rome"), ""))
                .isEqualTo(404);

        ok("PUT", loop, settings.formatted("'acme'"));
        assertThat(status("tuner", "PATCH", rome, "{'description': 'tuned'}")).isEqualTo(200);

        ok("DELETE", loop, "");
        assertThat(status("tuner", "PATCH", rome, "{'description': 'unguarded'}"))
                .isEqualTo(404);
    }

    @Test
    void rightsSayWhichRoleAllowsWhat() {
        ok("PATCH", SYSTEM + "/bindings", """
                {'binding': [{'name': 'staff reads acme', 'role': 'reader', 'group': ['staff'], 'target': ['acme']}]}""");

        JsonNode own = server.sendAs("paul", "GET", "/api/v1/rights?target=acme&path=/site", "")
                .body();
        JsonNode other = ok("GET", "/api/v1/rights?target=umbrella&path=/site&user=paul", "");

        assertThat(own.at("/rights/0").toString().replace('"', '\''))
                .isEqualTo(
                        "{'action':'read','access':'some','reasons':[{'role':'reader','through':'binding staff reads acme',"
                                + "'access':'some','rules':[{'effect':'deny','path':'/site/device/usage/imsi'},"
                                + "{'effect':'deny','path':'/site/usage/card-without-device/imsi'},"
                                + "{'effect':'deny','path':'/site/sim-card/imsi'},"
                                + "{'effect':'deny','path':'/site/sim-card/iccid'},"
                                + "{'effect':'deny','path':'/site/unknown-subscriber'},{'effect':'allow','path':'/'}]}]}");
        assertThat(own.at("/rights/1/access").asText()).isEqualTo("none");
        assertThat(other.at("/rights/0/access").asText()).isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /roles    | {'role': [{'name': 'reader'}]}                                                          | role-name-reserved
            /bindings | {'binding': [{'name': 'x', 'role': 'absent', 'target': ['acme']}]}                      | role-unknown
            /bindings | {'binding': [{'name': 'x', 'role': 'reader', 'user': ['olga']}]}                        | targets-unclear
            /roles    | {'role': [{'name': 'x', 'permission': [{'name': 'y', 'action': ['read']}]}]}            | targets-unclear
            /roles    | {'role': [{'name': 'x', 'permission': [{'name': 'y', 'allow': ['site']}]}]}             | A place is a path
            /roles    | {'role': [{'name': 'x', 'permission': [{'name': 'y', 'allow': ['/site[site-id=a']}]}]}  | A place is a path
            """)
    void roleThatMakesNoSenseIsRefused(String path, String body, String reason) {
        Answer answer = server.send("PATCH", SYSTEM + path, body);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().toString()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/targets",
                "/api/v1/targets",
                "/api/v1/transactions",
                "/api/v1/search?q=umbrella",
                "/api/v1/search?q=wesker",
                "/api/v1/change-sets",
                "/api/v1/targets/system/data",
                "/api/v1/targets/acme/data",
                "/api/v1/targets/acme/blame",
                "/api/v1/history",
                "/api/v1/targets/acme/diff?from=0",
            })
    void administratorOfAcmeReadsNothingOfUmbrella(String path) {
        Answer answer = server.sendAs("anna", "GET", path, "");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().toString()).contains("a").doesNotContain("umbrella");
    }

    /** The answers are those for a target that does not exist, but for its name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | /api/v1/targets/T                                                       | ''
            GET    | /api/v1/targets/T/data?path=/site                                       | ''
            GET    | /api/v1/targets/T/url?path=/site                                        | ''
            GET    | /api/v1/targets/T/diff?from=0                                           | ''
            GET    | /api/v1/targets/T/blame                                                 | ''
            GET    | /api/v1/targets/T/references?path=/site[site-id=berlin]                 | ''
            GET    | /api/v1/targets/T/pick-list?path=/site[site-id=berlin]/display-name     | ''
            GET    | /api/v1/search?q=wesker&target=T                                        | ''
            GET    | /aether/v2.1.x/T/site/berlin                                            | ''
            GET    | /aether/v2.1.x/T/site/berlin?revision=1                                 | ''
            PUT    | /aether/v2.1.x/T/site/berlin                                            | {}
            DELETE | /aether/v2.1.x/T/site/berlin                                            | ''
            POST   | /api/v1/transactions | {'operations': [{'operation': 'delete', 'target': 'T', 'path': '/site'}]}
            POST   | /api/v1/transactions | {'revisions': {'T': 99}, 'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/template'}]}
            POST   | /api/v1/migrations   | {'version': '2.1.0', 'targets': ['T']}
            """)
    void administratorOfAcmeCannotTellWhetherUmbrellaExists(String method, String path, String body) {
        Answer hidden = server.sendAs("anna", method, path.replace("T", "umbrella"), body.replace("T", "umbrella"));
        Answer absent = server.sendAs("anna", method, path.replace("T", "nowhere1"), body.replace("T", "nowhere1"));

        assertThat(hidden.status()).isEqualTo(absent.status()).isBetween(400, 499);
        assertThat(hidden.body().toString()).isEqualTo(absent.body().toString().replace("nowhere1", "umbrella"));
    }

    @Test
    void whoMayNotUndoATransactionIsNotToldWhatElseItChanged() {
        long both = ok("POST", "/api/v1/transactions", """
                        {'operations': [
                          {'operation': 'update', 'target': 'umbrella', 'path': '/site[site-id=rome]', 'value': {'display-name': 'both'}},
                          {'operation': 'update', 'target': 'acme', 'path': '/site[site-id=rome]', 'value': {'display-name': 'both'}}]}""").path("transaction").asLong();

        Answer refused = server.sendAs("anna", "POST", "/api/v1/transactions/" + both + "/rollback?dry-run", "");

        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.body().toString()).doesNotContain("umbrella");
    }

    @Test
    void refusalNamesNoPlaceThatTheCallerMayNotSee() {
        ok("PUT", "/aether/v2.1.x/acme/traffic-class/gold", "{'qci': 4}");
        ok("PUT", "/aether/v2.1.x/acme/application/payroll", """
                {'address': '10.0.0.0/24', 'endpoint': [{'endpoint-id': 'web', 'port-start': 80, 'traffic-class': 'gold'}]}""");
        ok("PATCH", SYSTEM + "/roles", """
                {'role': [{'name': 'classes', 'permission': [{'name': 'all', 'action': ['read', 'write'],
                  'target': ['acme'], 'allow': ['/traffic-class']}]}]}""");
        ok(
                "PATCH",
                SYSTEM + "/bindings",
                "{'binding': [{'name': 'carl', 'role': 'classes', 'user': ['carl'], 'all-targets': [null]}]}");

        Answer refused = server.sendAs("carl", "DELETE", "/aether/v2.1.x/acme/traffic-class/gold", "");
        String set = "/api/v1/change-sets/"
                + server.sendAs("carl", "POST", "/api/v1/change-sets", "")
                        .body()
                        .path("id")
                        .asText();
        server.sendAs(
                "carl",
                "POST",
                set + "/operations",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=gold]'}]}");
        Answer review = server.sendAs("carl", "GET", set + "/review", "");

        assertThat(refused.status()).isEqualTo(422);
        assertThat(review.body().path("violations")).hasSize(1);
        assertThat(refused.body() + " " + review.body())
                .contains("at a path that you may not see")
                .doesNotContain("payroll");
    }

    @Test
    void whoMayChangeEverythingButNotReadItIsNotShownWhatTheDeviceHas() {
        ok("PATCH", SYSTEM + "/roles", """
                {'role': [{'name': 'blind', 'permission': [
                  {'name': 'write', 'action': ['write'], 'target': ['acme'], 'allow': ['/']},
                  {'name': 'read', 'action': ['read'], 'target': ['acme'], 'allow': ['/site']}]}]}""");
        ok(
                "PATCH",
                SYSTEM + "/bindings",
                "{'binding': [{'name': 'ines', 'role': 'blind', 'user': ['ines'], 'all-targets': [null]}]}");

        assertThat(status("ines", "GET", "/api/v1/targets/acme/import", "")).isEqualTo(403);
    }

    @Test
    void openStreamShowsNothingAnyMoreOnceTheRightIsGone() throws Exception {
        server.addUser("sam", "'reader@acme'");
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
        try {
            OpenStream stream = OpenStream.open(channel, "sam", "*", Encoding.JSON_IETF, "/site");
            assertThat(stream.present()).doesNotContain("umbrella");
            ok("PATCH", SITE.formatted("umbrella", "rome"), "{'display-name': 'first'}");
            ok("PATCH", SITE.formatted("acme", "rome"), "{'display-name': 'second'}");
            assertThat(stream.next()).contains("second").doesNotContain("umbrella");

            ok("PATCH", "/api/v1/users/sam", "{'groups': ['reader@umbrella']}");
            ok("PATCH", SITE.formatted("acme", "rome"), "{'display-name': 'third'}");
            ok("PATCH", SITE.formatted("umbrella", "rome"), "{'display-name': 'fourth'}");

            assertThat(stream.next()).contains("umbrella").doesNotContain("third");
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    @Test
    void streamOfAlarmsHasOnlyThoseOfTheReadersTargets() throws Exception {
        server.addUser("alf", "'reader@lit','subscriber-data'");
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
        try {
            OpenStream stream = OpenStream.open(channel, "alf", "system", Encoding.JSON_IETF, "/system/alarms");
            assertThat(stream.present()).doesNotContain("alarm-text");
            for (String target : List.of("dark", "lit")) {
                ok(
                        "PUT",
                        SYSTEM + "/targets/target[name=" + target + "]",
                        "{'model': 'aether', 'version': '2.1.0', 'connection': {'address': '127.0.0.1', 'port': 1, 'tls': false}}");
                await().until(() -> ok("GET", "/api/v1/alarms?target=" + target, "")
                                .path("total")
                                .asInt()
                        == 1);
            }

            var heard = new StringBuilder();
            for (String next = ""; !next.contains("lit:/") && !next.equals("null"); heard.append(next)) {
                next = stream.next();
            }
            assertThat(heard)
                    .contains("The backend of lit cannot be reached")
                    .doesNotContain("dark", "number-of-alarms");
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
            List.of("dark", "lit")
                    .forEach(target -> ok("DELETE", "/api/v1/targets/" + target + "?allow-effects=delete", ""));
        }
    }

    @Test
    void pollShowsNothingAnyMoreOnceTheRightIsGone() throws Exception {
        server.addUser("pia", "'reader@acme'");
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
        try {
            OpenStream stream =
                    OpenStream.open(SubscriptionList.Mode.POLL, channel, "pia", "*", Encoding.JSON_IETF, "/site");
            assertThat(stream.present()).contains("acme");

            ok("PATCH", "/api/v1/users/pia", "{'groups': []}");
            stream.poll();

            assertThat(stream.present()).isEmpty();
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    /** Who reads one path of a target, and subscribes to two. */
    @Test
    void subscriptionToTwoPathsBringsChangesOfTheReadableOneOnly() throws Exception {
        server.addUser("bert", "'berlin-reader'");
        ok("PATCH", SYSTEM + "/roles", """
                {'role': [{'name': 'berlin-reader', 'permission': [{'name': 'all', 'action': ['read', 'subscribe'],
                  'target': ['acme'], 'allow': ['/site[site-id=berlin]'], 'deny': ['/site[site-id=berlin]/description']}]}]}""");
        ok(
                "PATCH",
                SYSTEM + "/bindings",
                "{'binding': [{'name': 'bert', 'role': 'berlin-reader', 'user': ['bert'], 'all-targets': [null]}]}");
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
        try {
            for (Encoding encoding : List.of(Encoding.PROTO, Encoding.JSON_IETF)) {
                OpenStream stream = OpenStream.open(
                        channel, "bert", "acme", encoding, "/site[site-id=rome]", "/site[site-id=berlin]", "/site");
                assertThat(stream.present()).contains("berlin").doesNotContain("rome");

                ok("PATCH", SITE.formatted("acme", "rome"), "{'display-name': 'forum " + encoding + "'}");
                ok("PATCH", SITE.formatted("acme", "berlin"), "{'description': 'hidden " + encoding + "'}");
                ok(
                        "PATCH",
                        "/aether/v2.1.x/acme",
                        "{'site': [{'site-id': 'rome', 'description': 'temple " + encoding
                                + "'}, {'site-id': 'berlin', 'display-name': 'tower " + encoding + "'}]}");

                assertThat(stream.next()).contains("tower").doesNotContain("rome", "forum", "temple", "hidden");
            }
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    /** A workflow is given what has changed, of whatever target. */
    @Test
    void whoMayReadLessThanAWorkflowDoesNotSeeWhatItWorksWith() {
        String definition = """
                document: {dsl: 1.0.0, namespace: test, name: note, version: 1.0.0}
                schedule:
                  on:
                    one: {with: {type: dev.trimtab.change, target: umbrella, path: /traffic-class}}
                do:
                  - keep: {set: {seen: '${ .after }'}}
                """;
        ok(
                "PUT",
                SYSTEM + "/workflows/workflow[name=note][version=1.0.0]",
                new ObjectMapper()
                        .createObjectNode()
                        .put("definition", definition.replace('\'', '"'))
                        .set("group", new ObjectMapper().createArrayNode().add("administrator"))
                        .toString());
        ok("PUT", "/aether/v2.1.x/umbrella/traffic-class/parasol", "{'qci': 4, 'description': 'wesker'}");

        JsonNode ended = await().until(
                        () -> ok("GET", "/api/v1/workflow-instances?workflow=note&status=completed", ""),
                        json -> json.path("total").asInt() == 1);
        String path =
                "/api/v1/workflow-instances/" + ended.at("/instances/0/id").asText();

        assertThat(ok("GET", path, "").toString()).contains("wesker");
        assertThat(status("reader", "GET", path, "")).isEqualTo(404);
        assertThat(server.sendAs("reader", "GET", "/api/v1/workflow-instances", "")
                        .body()
                        .path("instances"))
                .isEmpty();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void openStreamOfEventsTellsOfTargetsThatABindingGivesAndTakes() throws Exception {
        server.addUser("eve", "");
        String binding = SYSTEM + "/bindings/binding[name=eve]";
        ok("PUT", binding, "{'role': 'reader', 'user': ['eve'], 'target': ['acme']}");
        try (Stream<String> events = server.events("eve")) {
            Iterator<String> lines = events.iterator();
            dataOfNext("ready", lines);

            ok("PUT", binding, "{'role': 'reader', 'user': ['eve'], 'target': ['umbrella']}");

            assertThat(dataOfNext("target-gone", lines)).contains("acme");
            assertThat(dataOfNext("target", lines)).contains("umbrella");
        }
    }

    private static String dataOfNext(String event, Iterator<String> lines) {
        String line = lines.next();
        while (!line.equals("event: " + event)) {
            line = lines.next();
        }
        return lines.next();
    }

    @Test
    void whoManagesUsersGetsThePasswordOfANewOneWithoutTheRightToAudit() {
        server.addUser("hanna", "'helpdesk'");
        ok(
                "PUT",
                SYSTEM + "/roles/role[name=helpdesk]",
                "{'permission': [{'name': 'users', 'action': ['admin'], 'target': ['system'], 'allow': ['/']}]}");

        Answer added = server.sendAs("hanna", "POST", "/api/v1/users", "{'name': 'newcomer'}");

        assertThat(added.body().path("password").asText()).isNotEmpty();
    }

    @Test
    void newAccountDoesNotGetTheBindingsOfARemovedOne() {
        server.addUser("temp", "");
        ok("PATCH", SYSTEM + "/bindings", """
                {'binding': [{'name': 'both', 'role': 'reader', 'user': ['temp', 'stays'], 'target': ['acme']},
                             {'name': 'alone', 'role': 'operator', 'user': ['temp'], 'target': ['acme']}]}""");
        assertThat(status("temp", "GET", SITE.formatted("acme", "rome"), "")).isEqualTo(200);

        ok("DELETE", "/api/v1/users/temp", "");
        server.addUser("temp", "");

        assertThat(status("temp", "GET", SITE.formatted("acme", "rome"), "")).isEqualTo(404);
        assertThat(ok("GET", SYSTEM + "/bindings/binding[name=both]/user", "")).hasToString("[\"stays\"]");
        assertThat(ok("GET", "/api/v1/transactions?limit=1", "").toString()).contains("the account temp was removed");
    }

    @Test
    void newTargetHasNothingOfARemovedOneWithItsName() {
        String target = "/api/v1/targets/reused";
        String add = "{'name': 'reused', 'model': 'aether', 'version': '2.1.0', 'description': '%s'}";
        server.addUser("nina", "'enterprise-administrator@reused'");
        ok("POST", "/api/v1/targets", add.formatted("wesker"));
        long system = ok("GET", "/api/v1/targets/system", "").path("revision").asLong();
        ok("PUT", SITE.formatted("reused", "paris"), "{'display-name': 'wesker'}");
        long deleted = ok("DELETE", SITE.formatted("reused", "paris"), "")
                .path("transaction")
                .asLong();
        ok("PUT", SITE.formatted("reused", "lyon"), "{'display-name': 'wesker'}");
        ok("DELETE", target + "?allow-effects=delete", "");
        ok("POST", "/api/v1/targets", add.formatted("second"));
        ok("PATCH", "/api/v1/users/nina", "{'groups': ['enterprise-administrator@reused']}");
        ok("PUT", SITE.formatted("reused", "oslo"), "{'display-name': 'second'}");

        for (String path : List.of(
                target + "/diff?from=0",
                target + "/diff?from=4",
                "/api/v1/targets/system/data?revision=" + system,
                "/api/v1/targets/system/diff?from=" + system)) {
            Answer answer = server.sendAs("nina", "GET", path, "");
            assertThat(answer.status()).as(path).isEqualTo(200);
            assertThat(answer.body().toString()).as(path).doesNotContain("wesker");
        }
        for (String filter : List.of("", "?target=reused", "?target=system")) {
            assertThat(server.sendAs("nina", "GET", "/api/v1/transactions" + filter, "")
                            .body()
                            .path("transactions"))
                    .as("the addition, and one site")
                    .hasSize(filter.isEmpty() ? 2 : 1);
        }
        assertThat(status("nina", "GET", target + "/data?revision=1", "")).isEqualTo(404);
        assertThat(status("nina", "GET", target + "/diff?from=3", "")).isEqualTo(404);
        assertThat(status("nina", "GET", "/api/v1/transactions/" + deleted, "")).isEqualTo(404);
        assertThat(status("nina", "POST", "/api/v1/transactions/" + deleted + "/rollback", ""))
                .isEqualTo(404);
        assertThat(ok("GET", "/api/v1/transactions?target=reused", "").path("transactions"))
                .hasSize(1);
        assertThat(ok("GET", "/api/v1/transactions/" + deleted, "").toString())
                .as("for administrators")
                .contains("wesker");
        ok("DELETE", target + "?allow-effects=delete", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /                     | /site/sim-cards             | matches nothing
            /                     | /site[id=berlin]            | matches nothing
            /                     | /site/sim-card/imsi[a=b]    | matches nothing
            /                     | /system/roles               | matches nothing
            /                     | /site/site-id               | deny the entry
            /template             | /site/sim-card              | exception from no
            /site[site-id=rome]   | /site[site-id=berlin]/slice | exception from no
            /site/sim-card/imsi   | /site/sim-card              | exception from no
            """)
    void denyThatDeniesNothingIsRefused(String allow, String deny, String reason) {
        Answer answer = server.send("PUT", SYSTEM + "/roles/role[name=wrong]", """
                {'permission': [{'name': 'p', 'action': ['read'], 'all-targets': [null], 'allow': ['%s'], 'deny': ['%s']}]}""".formatted(allow, deny));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().path("detail").asText()).contains("permission[name=p]/deny", deny, reason);
    }

    @Test
    void denyThatAnotherPermissionUndoesIsRefusedAndOneThatIsStoredStopsNoOtherChange() {
        String role = SYSTEM + "/roles/role[name=careful]";
        String wide = "{'action': [%s], 'all-targets': [null], 'allow': ['/']}";
        ok("PUT", role + "/permission[name=site]", """
                {'action': ['read', 'write'], 'target': ['acme'], 'allow': ['/site[site-id=berlin]'], 'deny': ['/site/sim-card']}""");
        ok("PUT", role + "/permission[name=wide]", wide.formatted("'read'"));

        Answer undone = server.send("PUT", role + "/permission[name=wide]", wide.formatted("'read', 'write'"));

        assertThat(undone.status()).isEqualTo(422);
        assertThat(undone.body().toString()).contains("permissions add up");
        ok("PUT", role + "/permission[name=site]/allow", "['/template']");
        ok("PATCH", role, "{'description': 'Its deny has no effect now.'}");
    }

    @Test
    void commentOfAWideChangeIsOnlyForReadersOfAllItsTargets() {
        List<String> names = IntStream.range(10, 40).mapToObj(i -> "wide-" + i).toList();
        ok(
                "PATCH",
                SYSTEM + "/targets",
                names.stream()
                        .map("{'name': '%s', 'model': 'aether', 'version': '2.1.0'}"::formatted)
                        .collect(Collectors.joining(",", "{'target': [", "]}")));
        ok(
                "POST",
                "/api/v1/transactions?comment=merger",
                names.stream()
                        .map(
                                "{'operation': 'update', 'target': '%s', 'path': '/site[site-id=a]/display-name', 'value': 'x'}"
                                        ::formatted)
                        .collect(Collectors.joining(",", "{'operations': [", "]}")));
        Map<String, List<String>> readers =
                Map.of("of-one", names.subList(0, 1), "of-most", names.subList(0, 29), "of-each", names);
        readers.forEach((user, targets) -> server.addUser(
                user, targets.stream().map("'reader@%s'"::formatted).collect(Collectors.joining(","))));
        server.addUser("of-any", "'reader'");

        for (String url : List.of("/api/v1/history?target=wide-10", "/api/v1/targets/wide-10/blame")) {
            assertThat(Stream.of("of-one", "of-most", "of-each", "of-any")
                            .map(user -> server.sendAs(user, "GET", url, "")
                                    .body()
                                    .findPath("comment")
                                    .asText()))
                    .containsExactly("", "", "merger", "merger");
        }
    }
}
