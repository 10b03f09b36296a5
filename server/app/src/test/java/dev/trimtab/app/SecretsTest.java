package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.app.RunningServer.Answer;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.testing.LiveFolder;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaves that a model marks as secret, for an operator who may change them and may not read them, and for the administrator. */
class SecretsTest {
    private static final String DOORS = """
            module doors {
              yang-version 1.1; namespace "urn:doors"; prefix d;
              import trimtab-extensions { prefix tt; }
              import ietf-netconf-acm { prefix nacm; }
              list door {
                key name;
                leaf name { type string; }
                leaf floor { type uint8; }
                leaf code { type string { length "4..20"; } tt:secret; }
                leaf pin { type uint32 { range "1000..9999"; } tt:secret; }
                leaf-list spare { type string; tt:secret; }
                container key { nacm:default-deny-all; leaf private { type binary; } leaf kind { type string; } }
                leaf master { type leafref { path "/safe/name"; } tt:secret; }
              }
              list safe { key name; unique serial; leaf name { type string; } leaf serial { type string; } }
            }""";
    private static final String ACM = """
            module ietf-netconf-acm {
              yang-version 1.1; namespace "urn:ietf:params:xml:ns:yang:ietf-netconf-acm"; prefix nacm;
              extension default-deny-all;
            }""";
    private static final String DATA = "/api/v1/targets/house/data?path=/door";
    private static final String FRONT = DATA + "[name=front]";
    private static final String WHOLE = """
            {'name':'front','floor':1,'code':'swordfish','pin':4711,'spare':['tuna','marlin'],'key':{'private':'c2Vzc2FtZQ==','kind':'rsa'}}""";
    private static final String MASKED = """
            {"name":"front","floor":1,"code":"(secret)","pin":"(secret)","spare":["(secret)"],"key":{"private":"(secret)","kind":"(secret)"}}""";
    private static final String[] VALUES = {"swordfish", "4711", "marlin", "tuna", "c2Vzc2FtZQ", "rsa", "barracuda"};

    @TempDir
    private static Path folder;

    private static RunningServer server;
    private static ManagedChannel channel;

    @BeforeAll
    static void start() throws IOException {
        server = new RunningServer(folder, Map.of());
        server.addUser("olga", "'operator'");
        ObjectNode model = new ObjectMapper().createObjectNode().put("title", "Doors");
        ArrayNode sources = model.putArray("source");
        sources.addObject()
                .put("file-name", "doors.yang")
                .put("implemented", true)
                .put("text", DOORS);
        sources.addObject()
                .put("file-name", "ietf-netconf-acm.yang")
                .put("implemented", false)
                .put("text", ACM);
        ok("admin", "PUT", "/api/v1/models/doors/1.0.0", model.toString());
        ok("admin", "POST", "/api/v1/targets", "{'name': 'house', 'model': 'doors', 'version': '1.0.0'}");
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
    }

    @AfterAll
    static void stop() {
        channel.shutdownNow();
        server.close();
    }

    @BeforeEach
    void lock() {
        ok("admin", "PUT", FRONT, WHOLE);
    }

    private static Answer ok(String user, String method, String path, String body) {
        Answer answer = server.sendAs(user, method, path, body);
        assertThat(answer.status())
                .as(method + " " + path + " " + answer.body())
                .isBetween(200, 299);
        return answer;
    }

    private static String seen(String user, String path) {
        return ok(user, "GET", path, "").body().toString();
    }

    @Test
    void onlyAnAdministratorWaivesARuleAndItsViolationsShowNoSecret() {
        String waiver =
                "/api/v1/targets/system/data?path=/system/models/model[name=doors][version=1.0.0]/waiver[rule=leafref:/door/master]";
        assertThat(server.sendAs("olga", "PUT", waiver, "{'reason':'no safes'}").status())
                .isIn(403, 404);
        ok("admin", "PUT", waiver, "{'reason':'no safes'}");
        ok("olga", "PUT", FRONT, "{'name':'front','master':'barracuda'}");
        ok("admin", "DELETE", waiver, "");

        assertThat(ok("olga", "GET", "/api/v1/targets/house/violations?path=/door", "")
                        .body()
                        .toString())
                .contains("/door[name=front]/master", "leafref:/door/master")
                .doesNotContain(VALUES);
    }

    @Test
    void secretIsMaskedForWhomMayNotReadSecretsWhateverItsType() {
        assertThat(seen("olga", FRONT)).isEqualTo(MASKED);
        assertThat(seen("admin", FRONT)).isEqualTo(WHOLE.replace('\'', '"'));
    }

    @Test
    void whoWritesTheMaskBackKeepsTheValue() {
        ok("olga", "PUT", FRONT, MASKED.replace("\"floor\":1", "\"floor\":2"));

        assertThat(seen("admin", FRONT)).isEqualTo(WHOLE.replace('\'', '"').replace("\"floor\":1", "\"floor\":2"));

        ok("olga", "PATCH", FRONT, "{'code': '(secret)', 'pin': 1234}");
        assertThat(seen("admin", FRONT)).contains("swordfish").contains("1234");
    }

    @Test
    void maskIsNoValueWhereThereIsNothingToKeep() {
        Answer answer = server.sendAs("olga", "PUT", DATA + "[name=back]", "{'code': '(secret)'}");

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().toString()).contains("/door[name=back]/code").contains("there is none");
    }

    @Test
    void changeOfASecretIsToldWithoutItsValues() {
        Answer changed = ok("olga", "PATCH", FRONT, "{'code': 'barracuda'}");
        String transaction = changed.body().path("transaction").asText();
        int revision = server.get("/api/v1/targets/house").path("revision").asInt();

        String edit = "\"path\":\"/door[name=front]/code\"";
        assertThat(seen("olga", "/api/v1/transactions/" + transaction)).contains(edit);
        assertThat(seen("olga", "/api/v1/targets/house/diff?from=" + (revision - 1)))
                .contains(edit);
        assertThat(seen("olga", "/api/v1/transactions?target=house&path=/door[name=front]/code&limit=1"))
                .contains("\"transaction\":" + transaction);
        assertThat(seen("admin", "/api/v1/transactions/" + transaction)).contains("swordfish", "barracuda");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/targets/house/data",
                "/api/v1/targets/house/data?path=/door[name=front]/code",
                "/api/v1/targets/house/data?path=/door[name=front]/key",
                "/api/v1/targets/house/data?path=/door[name=front]&fields=code,key",
                "/api/v1/targets/house/data?revision=1",
                "/api/v1/targets/house/diff?from=0",
                "/api/v1/targets/house/blame",
                "/api/v1/history",
                "/api/v1/history?target=house",
                "/api/v1/transactions?limit=500",
                "/api/v1/search?q=swordfish",
                "/api/v1/search?q=4711",
                "/doors/v1.0.x/house/door",
                "/api/v1/targets/house/drift",
            })
    void nothingThatAnOperatorReadsHasASecret(String path) {
        assertThat(seen("olga", path).replace("?q=swordfish", "").replaceAll("\\.\\d+Z", ""))
                .doesNotContain(VALUES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "filter=code%20=%20'swordfish'",
                "filter=pin%20%3E%204000",
                "filter=key/kind%20=%20'x'",
                "sort=code"
            })
    void nobodyFindsOutASecretByFilteringOrSorting(String query) {
        Answer answer = server.sendAs("olga", "GET", DATA + "&" + query, "");

        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(400);
        assertThat(answer.body().toString()).contains("is secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {'code': 'abc'}                  | abc
            {'pin': 99999}                   | 99999
            {'pin': 'barracuda'}             | barracuda
            {'spare': ['marlin', 'marlin']}  | marlin
            {'key': {'private': '*tuna*'}}   | tuna
            """)
    void violationDoesNotHaveTheValue(String body, String value) {
        Answer answer = server.sendAs("admin", "PATCH", FRONT, body);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().toString()).contains("/door[name=front]/").doesNotContain(value);
    }

    @Test
    void changeSetKeepsASecretWithoutShowingIt() {
        String set = ok("olga", "POST", "/api/v1/change-sets", "{}")
                .body()
                .path("id")
                .asText();
        String path = "/api/v1/change-sets/" + set;
        String code = "'target': 'house', 'path': '/door[name=front]/code'";
        ok(
                "olga",
                "POST",
                path + "/operations",
                "{'operations': [{'operation': 'update', " + code + ", 'value': 'barracuda'}]}");
        ok(
                "olga",
                "POST",
                path + "/operations",
                "{'operations': [{'operation': 'replace', 'target': 'house', 'path': "
                        + "'/door[name=front]', 'value': " + MASKED.replace("\"floor\":1", "\"floor\":3") + "}]}");

        assertThat(seen("olga", path)).contains("(secret)").doesNotContain(VALUES);
        assertThat(seen("olga", path + "/review"))
                .contains("/door[name=front]/code")
                .doesNotContain(VALUES);
        assertThat(seen("olga", FRONT + "&change-set=" + set)).doesNotContain(VALUES);

        ok("olga", "POST", path + "/commit", "{}");
        assertThat(seen("admin", FRONT)).contains("barracuda", "\"floor\":3", "4711");
    }

    @Test
    void changeOfASecretIsTakenOutOfAChangeSetAgain() {
        String set = ok("olga", "POST", "/api/v1/change-sets", "{}")
                .body()
                .path("id")
                .asText();
        String path = "/api/v1/change-sets/" + set;
        String code = "'target': 'house', 'path': '/door[name=front]/code'";
        ok(
                "olga",
                "POST",
                path + "/operations",
                "{'operations': [{'operation': 'update', " + code + ", 'value': 'barracuda'}]}");

        ok("olga", "DELETE", path + "/operations?target=house&path=/door[name=front]/code", "");

        assertThat(ok("olga", "GET", path + "/review", "").body().path("edits")).isEmpty();
    }

    /** The digits of a timestamp can spell the PIN. */
    private static String withoutTimes(String notifications) {
        return notifications.replaceAll("timestamp: \\d+", "");
    }

    private static gNMIGrpc.gNMIBlockingStub gnmi(String user) {
        return gNMIGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(OpenStream.authorization(user)));
    }

    private static dev.trimtab.proto.gnmi.Path path(String text) {
        return GnmiPaths.encode(dev.trimtab.model.Path.parse(text));
    }

    private static final dev.trimtab.proto.gnmi.Path HOUSE =
            dev.trimtab.proto.gnmi.Path.newBuilder().setTarget("house").build();

    @ParameterizedTest
    @ValueSource(strings = {"JSON", "JSON_IETF", "PROTO"})
    void gnmiMasksSecretsInEveryEncodingAndInStreams(Encoding encoding) {
        var get = GetRequest.newBuilder()
                .setPrefix(HOUSE)
                .addPath(path("/door[name=front]"))
                .addPath(path("/door[name=front]/pin"))
                .setEncoding(encoding);
        assertThat(withoutTimes(gnmi("olga").get(get.build()).toString()))
                .contains("(secret)")
                .doesNotContain(VALUES);
        assertThat(gnmi("admin").get(get.build()).toString()).contains("swordfish");

        OpenStream stream = OpenStream.open(channel, "olga", "house", encoding, "/door");
        assertThat(withoutTimes(stream.present())).contains("(secret)").doesNotContain(VALUES);

        ok("admin", "PATCH", FRONT, "{'code': 'barracuda', 'spare': ['tuna']}");

        assertThat(withoutTimes(stream.next())).contains("code", "(secret)").doesNotContain(VALUES);
    }

    @Test
    void gnmiTakesTheMaskAsTheValueThatIsThere() {
        var mask = TypedValue.newBuilder().setStringVal("(secret)");
        gnmi("olga")
                .set(SetRequest.newBuilder()
                        .setPrefix(HOUSE)
                        .addReplace(Update.newBuilder()
                                .setPath(path("/door[name=front]/pin"))
                                .setVal(mask))
                        .addUpdate(Update.newBuilder()
                                .setPath(path("/door[name=front]/spare"))
                                .setVal(mask))
                        .build());

        assertThat(seen("admin", FRONT)).isEqualTo(WHOLE.replace('\'', '"'));
    }

    @Test
    void neitherDataFolderNorBackupHasASecretThatCanBeRead() throws Exception {
        Path backup = folder.resolve("backup.zip");
        server.download("/api/v1/backup", backup);

        LiveFolder.texts(folder)
                .forEach((file, text) -> assertThat(text)
                        .as(file.toString())
                        .doesNotContain("swordfish", "marlin", "c2Vzc2FtZQ", "barracuda", "argon2"));
        assertThat(backup).isNotEmptyFile();
    }

    @Test
    void brokenReferenceDoesNotShowTheSecretThatRefers() {
        String safe = "/api/v1/targets/house/data?path=/safe[name=nautilus]";
        ok("admin", "PUT", safe, "{}");
        ok("admin", "PATCH", FRONT, "{'master': 'nautilus'}");

        Answer refused = server.sendAs("olga", "DELETE", safe, "");

        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body().path("violations") + " " + refused.body().path("detail"))
                .contains("/door[name=front]/master", "leafref")
                .doesNotContain("nautilus");
    }

    @Test
    void violationOfUniqueDoesNotNameAHiddenEntry() {
        String safe = "/api/v1/targets/house/data?path=/safe";
        ok("admin", "PUT", safe + "[name=attic]", "{'serial': '77'}");
        server.addUser("sam", "'safes'");
        server.addUser("wanda", "'safes', 'blind'");
        ok("admin", "PATCH", "/api/v1/targets/system/data?path=/system/roles", """
                {'role': [{'name': 'safes', 'permission': [
                   {'name': 'own', 'action': ['read', 'write'], 'target': ['house'], 'allow': ['/safe[name=cellar]']}]},
                 {'name': 'blind', 'permission': [{'name': 'all', 'action': ['write'], 'target': ['house'], 'allow': ['/']}]}]}""");

        for (String user : List.of("sam", "wanda")) {
            Answer refused = server.sendAs(user, "POST", "/api/v1/transactions", """
                    {'operations': [{'operation': 'update', 'target': 'house', 'path': '/safe[name=cellar]/serial', 'value': '77'}]}""");
            assertThat(refused.status()).isEqualTo(422);
            assertThat(refused.body().toString())
                    .contains("same serial as a path that you may not see")
                    .doesNotContain("attic");
        }
        assertThat(dryRun("wanda", safe + "[name=attic]/serial", "'77'"))
                .as("nor does a dry run confirm a hidden value")
                .isEqualTo(dryRun("wanda", safe + "[name=attic]/serial", "'78'"));
    }

    private static String dryRun(String user, String path, String body) {
        return ((ObjectNode) ok(user, "PUT", path + "&dry-run=true", body).body())
                .without("time")
                .toString();
    }

    @Test
    void dryRunIsTheSameForARightAndAWrongGuess() {
        assertThat(dryRun("olga", FRONT + "/code", "'swordfish'"))
                .isEqualTo(dryRun("olga", FRONT + "/code", "'barracuda'"))
                .contains("/door[name=front]/code");
        assertThat(dryRun("olga", FRONT + "/spare", "['tuna', 'marlin']"))
                .isEqualTo(dryRun("olga", FRONT + "/spare", "['cod']"));
        String upstairs = WHOLE.replace("'floor':1", "'floor':2");
        assertThat(dryRun("olga", FRONT, upstairs)).isEqualTo(dryRun("olga", FRONT, upstairs.replace("4711", "1234")));

        assertThat(dryRun("olga", FRONT, MASKED)).contains("\"changed\":false");
        assertThat(dryRun("admin", FRONT, WHOLE)).contains("\"changed\":false");
    }

    /** A change set of olga with one update. */
    private static String draft(String path, String value) {
        String set = "/api/v1/change-sets/"
                + ok("olga", "POST", "/api/v1/change-sets", "{}")
                        .body()
                        .path("id")
                        .asText();
        add(set, "update", path, value);
        return set;
    }

    private static void add(String set, String operation, String path, String value) {
        ok(
                "olga",
                "POST",
                set + "/operations",
                "{'operations': [{'operation': '%s', 'target': 'house', 'path': '%s', 'value': %s}]}"
                        .formatted(operation, path, value));
    }

    @Test
    void changeSetIsTheSameForARightAndAWrongGuess() {
        String right = draft("/door[name=front]", "{'code': 'swordfish'}");
        String wrong = draft("/door[name=front]", "{'code': 'barracuda'}");
        String restore = "/operations?target=house&path=/door[name=front]/code";

        assertThat(seen("olga", right + "/review")).isEqualTo(seen("olga", wrong + "/review"));
        assertThat(ok("olga", "DELETE", right + restore, "").body().path("changes"))
                .isEqualTo(ok("olga", "DELETE", wrong + restore, "").body().path("changes"));
    }

    @Test
    void secretThatWasChangedMeanwhileIsAConflictOfAChangeSet() {
        String set = draft("/door[name=front]/code", "'barracuda'");
        String other = draft("/door[name=front]/pin", "1234");
        ok("admin", "PATCH", FRONT, "{'code': 'marlin'}");

        Answer refused = server.sendAs("olga", "POST", set + "/commit", "{}");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().path("conflicts").toString())
                .contains("/door[name=front]/code")
                .doesNotContain(VALUES);
        ok("olga", "POST", other + "/commit", "{}");
        add(set, "replace", "/door[name=front]/code", "'(secret)'"); // as the portal takes mine
        ok("olga", "POST", set + "/commit", "{}");
        assertThat(seen("admin", FRONT)).contains("barracuda");
    }

    private static String tag(String path) {
        return ok("olga", "GET", path, "").headers().firstValue("ETag").orElseThrow();
    }

    @Test
    void secretThatWasChangedMeanwhileStopsAStaleIfMatch() {
        String olga = RunningServer.basic("olga", RunningServer.PASSWORD);
        String stale = tag(FRONT);
        ok("admin", "PATCH", FRONT, "{'code': 'marlin'}");

        Answer refused = server.sendWith(olga, "PATCH", FRONT, "{'code': 'barracuda'}", "If-Match", stale);

        assertThat(refused.status()).isEqualTo(412);
        assertThat(refused.body().path("conflicts").toString())
                .contains("before")
                .doesNotContain(VALUES);
        assertThat(server.sendWith(olga, "PATCH", FRONT, "{'code': 'barracuda'}", "If-Match", tag(FRONT))
                        .status())
                .isEqualTo(200);
        ok("olga", "PUT", DATA + "[name=side]", "{'code': 'barracuda'}");
        assertThat(tag(DATA + "[name=side]/code"))
                .as("the same secret elsewhere")
                .isNotEqualTo(tag(FRONT + "/code"));
    }

    @Test
    void markHidesEntriesFromAStreamThatIsOpenAndFromEveryQuery() {
        ok("admin", "PUT", "/api/v1/models/traps/1.0.0", """
     {"source": [{"file-name": "hosts.yang", "implemented": true, "text": "module hosts { namespace urn:t; prefix t; \
     list host { key id; leaf id { type string; } leaf used { type leafref { path ../community/name; } } \
     list community { key name; leaf name { type string; } } } }"}]}""");
        ok("admin", "POST", "/api/v1/targets", "{'name': 'agent', 'model': 'traps', 'version': '1.0.0'}");
        String agent = "/api/v1/targets/agent/";
        ok("admin", "PUT", agent + "data?path=/host[id=a]", "{'community': [{'name': 'hush-1'}]}");
        OpenStream stream = OpenStream.open(channel, "olga", "agent", Encoding.JSON_IETF, "/host");
        assertThat(stream.present()).contains("hush-1");

        ok("admin", "PUT", "/system/v1.0.x/system/system/models/model/traps/1.0.0/secret-path", "['/host/community']");
        ok("admin", "PUT", agent + "data?path=/host[id=a]", "{'used': 'hush-2', 'community': [{'name': 'hush-2'}]}");

        assertThat(stream.next()).contains("used").doesNotContain("hush");
        for (String query : List.of(
                "blame", "diff?from=1", "pick-list?path=/host[id=a]/used", "data?path=/host&fields=community")) {
            assertThat(seen("admin", agent + query)).as(query).contains("hush");
            assertThat(seen("olga", agent + query)).as(query).doesNotContain("hush");
        }
        assertThat(seen("olga", "/api/v1/transactions?target=agent&path=/host[id=a]/community[name=hush-2]"))
                .isEqualTo(seen("olga", "/api/v1/transactions?target=agent&path=/host[id=a]/community[name=guess]"));
    }
}
