package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SecuredDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code import} from an address and a login. The server lists only this test's own repositories. */
@Needs(onPath = "git")
class FirstImportTest {
    private static final String TYPES =
            "module box-types { namespace urn:types; prefix t; typedef size { type uint16; } }";
    private static final String OTHER =
            "module other { namespace urn:other; prefix o; container other { leaf a { type string; } } }";
    private static final String ARISTA = "module arista-box { namespace urn:arista; prefix a; revision %s; }";

    @TempDir
    private static Path folder;

    private static YangForge forge;
    private static AcmeServer server;
    private static Clients clients;
    private static Program trimtab;
    private static SimulatedDevice inside;
    private static Path yang;

    @SuppressWarnings("NullAway.Init")
    private SecuredDevice device;

    private static String nokiaConf(String revision) {
        return """
            module nokia-conf { namespace urn:conf; prefix c; import openconfig-box { prefix b; } revision %s;
              augment /b:ports/b:port { leaf speed { type uint16; } } }""".formatted(revision);
    }

    private static String box(String version) {
        return """
                module openconfig-box { namespace urn:box; prefix b; import box-types { prefix t; } revision 2020-01-01;
                  extension openconfig-version { argument semver; } b:openconfig-version "%s";
                  container ports { list port { key name; leaf name { type string; } leaf mtu { type t:size; } } } }""".formatted(version);
    }

    @BeforeAll
    static void start() throws IOException {
        forge = new YangForge(folder.resolve("forge"));
        byte[] noise = new byte[2 << 20];
        new Random(1).nextBytes(noise);
        String large = Base64.getEncoder().encodeToString(noise);
        for (String version : List.of("1.0.0", "2.0.0", "3.0.0")) {
            forge.release(
                    "openconfig/public",
                    "v" + version,
                    Map.of(
                            "models/openconfig-box.yang",
                            box(version),
                            "types/box-types.yang",
                            TYPES,
                            "models/other.yang",
                            OTHER,
                            "manual.pdf",
                            large));
        }
        forge.git("openconfig/public", "config", "uploadpack.allowFilter", "true");
        forge.release(
                "aristanetworks/yang",
                "all",
                Map.of(
                        "EOS-4.9/arista-box.yang", ARISTA.formatted("2021-01-01"),
                        "EOS-4.10/arista-box.yang", ARISTA.formatted("2021-01-01"),
                        "EOS-4.11/arista-box.yang", ARISTA.formatted("2022-01-01")));
        Map<String, String> nokia = new HashMap<>();
        Map.of("24.3", "2024-03-01", "24.30", "2024-10-01", "25.3", "2025-03-01")
                .forEach((release, revision) -> {
                    nokia.put("latest_sros_" + release + "/nokia-conf.yang", nokiaConf(revision));
                    nokia.put("latest_sros_" + release + "/openconfig-box.yang", box("2.0.0"));
                    nokia.put("latest_sros_" + release + "/box-types.yang", TYPES);
                });
        forge.release("nokia/7x50_YangModels", "all", nokia);
        forge.release("large", "v1", Map.of("openconfig-box.yang", large));
        String listed = Stream.of(
                        "openconfig/public", "aristanetworks/yang", "nokia/7x50_YangModels", "large", "moved/large")
                .map(forge::url)
                .collect(Collectors.joining(", "));
        server = AcmeServer.startEmpty(
                folder.resolve("server"),
                Map.of(
                        "yang-repositories",
                        listed,
                        "yang-repository-authorities",
                        forge.authority().toString(),
                        "yang-download-mebibytes",
                        "1"));
        clients = server.clients();
        trimtab = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
        succeeds(trimtab.runWithInput(
                server.password() + "\n", "login", "--server", server.restUrl(), "--user", "admin"));
        inside = SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(
                        new ModelId("box", "1.0.0"),
                        "",
                        List.of(
                                new YangSource("openconfig-box.yang", box("2.0.0"), true),
                                new YangSource("box-types.yang", TYPES, false)))),
                0);
        Stream.of("r1", "r2").forEach(name -> inside.configure(name, "/ports/port[name=eth0]", "{\"mtu\": 1400}"));
        yang = forge.path("openconfig/public");
    }

    @BeforeEach
    void startDevice() throws IOException {
        device = new SecuredDevice(inside);
    }

    @AfterEach
    void removeAll() {
        stored().forEach(path -> assertThat(clients.rest("DELETE", "/api/v1/targets/system/data?path=" + path, "", "")
                        .status())
                .isLessThan(300));
        device.close();
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
        inside.close();
        forge.close();
    }

    /** The paths of all targets, credentials and added models. */
    private static List<String> stored() {
        JsonNode system = clients.rest("GET", "/api/v1/targets/system/data?content=config&path=/system", "", "")
                .body();
        return Stream.of("target", "credential", "model")
                .flatMap(list -> system.at("/" + list + "s/" + list)
                        .valueStream()
                        .map(one -> "/system/" + list + "s/" + list + "%5Bname="
                                + one.path("name").asText() + "%5D"
                                + (list.equals("model") ? "%5Bversion=1.0.0%5D" : "")))
                .toList();
    }

    private static String succeeds(Program.Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private static Program.Outcome run(String input, String words) {
        return trimtab.runWithInput(input, words.split(" ", -1));
    }

    private Program.Outcome imports(String input, String words) {
        return run(input, "import " + words + " --address 127.0.0.1 --port " + device.port());
    }

    private Program.Outcome logsIn(String words) {
        return imports("secret\n", words + " --username noc --fingerprint " + device.fingerprint());
    }

    private static JsonNode connection(String target) {
        return clients.rest("GET", "/api/v1/targets/" + target, "", "").body().path("connection");
    }

    /** Each module is a name and a version. */
    private void announce(Encoding encoding, String... modules) {
        var answer = CapabilityResponse.newBuilder().addSupportedEncodings(encoding);
        for (String module : modules) {
            answer.addSupportedModelsBuilder().setName(module.split(" ", -1)[0]).setVersion(module.split(" ", -1)[1]);
        }
        device.announce(answer.build());
    }

    @Test
    void addressAndLoginLeadToAnObservedRouterAndTheNextOneSharesItsModel() {
        int sets = inside.sets();
        announce(Encoding.JSON_IETF, "openconfig-box 2.0.0");

        String first = succeeds(imports("y\nsecret\ny\n", "r1 --username noc"));

        assertThat(first)
                .contains(
                        "O=Example Networks",
                        device.fingerprint(),
                        "profile standard, encoding json-ietf",
                        "model r1/1.0.0 added")
                .contains("Download its YANG from " + forge.url("openconfig/public"), "tag v2.0.0", "it is observed")
                .doesNotContain("warning", "secret");
        assertThat(succeeds(run("", "get -t r1 /ports"))).contains("1400");
        assertThat(succeeds(run("", "targets r1")))
                .containsPattern("profile +standard")
                .containsPattern("encoding +json-ietf");
        assertThat(connection("r1").path("observe-only").asBoolean()).isTrue();
        assertThat(succeeds(run("", "get -t system /system/models -o json")))
                .contains("box-types")
                .doesNotContain("other.yang");

        int requests = forge.requests.get();
        assertThat(succeeds(imports("", "r2 --credentials r1")))
                .contains("model r1/1.0.0 fits")
                .doesNotContain("other revisions");
        assertThat(forge.requests).hasValue(requests);
        assertThat(inside.sets()).isEqualTo(sets);
    }

    @Test
    void nothingIsSentStoredOrDownloadedWithoutConsent() {
        int requests = forge.requests.get();

        var declined = imports("secret\n", "r1 --username noc");
        assertThat(declined.err()).contains(device.fingerprint(), "was not accepted");
        assertThat(declined.exit()).isEqualTo(1);
        assertThat(imports("secret\n", "r1 --username noc --fingerprint " + "ab".repeat(32))
                        .err())
                .contains("another fingerprint");
        assertThat(device.passwords()).isZero();
        assertThat(imports("y\nwrong\n", "r1 --username noc").err()).contains("refuses the login");
        assertThat(logsIn("r1").err()).contains("nothing was downloaded", "--download");

        assertThat(forge.requests).hasValue(requests);
        assertThat(stored()).isEmpty();
    }

    @Test
    void pinIsForOneAddressAndAddingOneNeedsThePasswordAgain() throws IOException {
        succeeds(logsIn("r1 --download --credentials site"));
        try (var second = new SecuredDevice(inside)) {
            String there = "import r2 --credentials site --address 127.0.0.1 --port " + second.port();
            String pin = "credentials set site --tls-host 127.0.0.1:" + second.port() + " --fingerprint "
                    + second.fingerprint();

            assertThat(run("", there).err()).contains("or a pin for this address");
            assertThat(run("", "import r2 --credentials site --address localhost --port " + device.port())
                            .err())
                    .contains("or a pin");
            assertThat(run("secret\n", there + " --username noc").err()).contains("the credentials site exist");
            assertThat(run("", pin).err()).contains("enter the login again");
            assertThat(second.passwords()).isZero();

            assertThat(succeeds(run("noc\nsecret\n", pin + " --ask username --ask password")))
                    .contains(
                            "certificates kept: [127.0.0.1]:" + device.port(),
                            "certificates added: [127.0.0.1]:" + second.port());
            succeeds(run("", there));
            assertThat(succeeds(run(
                            "noc\nsecret\n",
                            "credentials set site --ask username --ask password --forget-host 127.0.0.1:"
                                    + second.port())))
                    .contains("certificates dropped: [127.0.0.1]:" + second.port());
        }
    }

    @Test
    void anotherCertificateAtAPinnedAddressGetsNoPassword() throws IOException {
        Path pins = Files.writeString(folder.resolve("pins"), "[127.0.0.1]:" + device.port() + " " + "ab".repeat(32));
        succeeds(run("noc\nsecret\n", "credentials set lab --ask username --ask password known_certificates=" + pins));

        assertThat(imports("", "r1 --credentials lab").err())
                .contains(
                        "another certificate than the pinned one",
                        "credentials set lab --ask username --ask password --tls-host 127.0.0.1:" + device.port());
        assertThat(device.passwords()).isZero();
        String wrong = "{\"files\": {\"known_certificates\": \"router1 abc\"}}";
        assertThat(clients.rest("PUT", "/system/v1.0.x/system/system/credentials/credential/bad", wrong, "")
                        .body()
                        .toString())
                .contains("has a line that is not");
    }

    private void trustAuthority(String credentials) throws Exception {
        Path ca = Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(device.authority().getEncoded()) + "\n-----END CERTIFICATE-----\n");
        succeeds(
                run("noc\nsecret\n", "credentials set " + credentials + " --ask username --ask password ca.crt=" + ca));
    }

    @Test
    void onlyACertificateThatIsItselfTheAuthorityNeedsNoName() throws Exception {
        trustAuthority("exact");
        succeeds(imports("", "r1 --credentials exact --download"));

        device.close();
        device = new SecuredDevice(inside, "router.example");
        trustAuthority("signed");
        assertThat(imports("n\n", "r2").err()).containsPattern("names +router.example");
        assertThat(imports("", "r2 --credentials exact").exit()).isEqualTo(1);
        assertThat(imports("", "r2 --credentials signed").err()).contains("a certificate for another name");
        assertThat(device.passwords()).isZero();
        succeeds(imports("", "r2 --credentials signed --set tls-name=router.example"));

        String pin = "credentials set signed --ask username --ask password --tls-host 127.0.0.1:" + device.port();
        assertThat(run("noc\nsecret\ny\n", pin).err()).contains("would lose ca.crt.", "nothing was stored");
    }

    /** A folder with the shapes of SR Linux: a second family, tools, features and its own reading of XPath. */
    private static void writeNokiaModules(Path own) throws IOException {
        Map<String, String> bodies = Map.of(
                "srl_nokia-features",
                "feature bridged; feature small;",
                "srl_nokia-tools-ports",
                "container ports { leaf clear { type empty; } }",
                "srl_nokia-ports",
                """
                import srl_nokia-features { prefix f; }
                container ports { list port { key name; leaf name { type string; } leaf mtu { type uint16; }
                  leaf type { if-feature f:bridged; type string; } leaf ntp { if-feature "not f:small"; type string; } } }""",
                "srl_nokia-ip",
                """
                import srl_nokia-ports { prefix p; }
                augment /p:ports/p:port { leaf ip { type string; must "../type != 'bridged'"; } }""");
        for (var module : bodies.entrySet()) {
            Files.writeString(
                    own.resolve(module.getKey() + ".yang"),
                    "module %1$s { yang-version 1.1; namespace urn:%1$s; prefix n; %2$s }"
                            .formatted(module.getKey(), module.getValue()));
        }
        Files.writeString(own.resolve("openconfig-box.yang"), box("2.0.0"));
        Files.writeString(own.resolve("box-types.yang"), TYPES);
    }

    private void announceNokiaModules() {
        announce(
                Encoding.JSON_IETF,
                Stream.of("features", "tools-ports", "ports", "ip")
                        .map(name -> "urn:srl_nokia:srl_nokia-" + name + " ")
                        .collect(Collectors.joining(",", "", ",openconfig-box 2.0.0"))
                        .split(",", -1));
    }

    private static int status(String path, String value) {
        return clients.rest("PUT", "/api/v1/targets/native/data?path=/ports/port%5Bname=e1%5D" + path, value, "")
                .status();
    }

    @Test
    void vendorsModelHasOneFamilyWithTheFeaturesOfTheDeviceAndTheQuirksOfItsYang(@TempDir Path own) throws IOException {
        writeNokiaModules(own);
        announceNokiaModules();
        device.listFeatures("{\"srl_nokia-system:features\":[\"bridged\",\"newer\"]}");
        JsonNode advice = clients.rest("POST", "/api/v1/targets/r1/connection-test?protocol=gnmi", trial(), "")
                .body()
                .path("advice");
        assertThat(advice.at("/connection/origin").textValue()).as("%s", advice).isEmpty();
        assertThat(advice.path("modules").findValuesAsText("name"))
                .containsExactly("srl_nokia-features", "srl_nokia-ip", "srl_nokia-ports");

        var build = JsonNodeFactory.instance
                .objectNode()
                .put("profile", "sr-linux")
                .put("zip", FirstExercisesTest.zip(own));
        JsonNode built = clients.rest(
                        "POST",
                        "/api/v1/gnmi/model",
                        build.set("modules", advice.path("modules")).toString(),
                        "")
                .body();
        clients.rest("PUT", "/api/v1/models/native/1.0.0", built.path("model").toString(), "");
        clients.rest("POST", "/api/v1/targets", "{\"name\":\"native\",\"model\":\"native\",\"version\":\"1.0.0\"}", "");

        assertThat(built.path("warnings")).isEmpty();
        assertThat(status("", "{\"name\":\"e1\",\"ntp\":\"on\",\"srl_nokia-ip:ip\":\"192.0.2.1\"}"))
                .isLessThan(300);
        assertThat(status("/type", "\"routed\"")).isLessThan(300);
        assertThat(status("/type", "\"bridged\"")).isEqualTo(422);
    }

    /** The operations that would add a target at the device. */
    private String trial() {
        succeeds(run(
                "noc\nsecret\n",
                "credentials set noc --ask username --ask password --tls-host 127.0.0.1:" + device.port()
                        + " --fingerprint " + device.fingerprint()));
        return """
                {"operations":[{"operation":"create","target":"system","path":"/system/targets/target[name=r1]",
                 "value":{"model":"aether","version":"2.1.0","connection":{"address":"127.0.0.1","port":%d,"credentials":"noc"}}}]}""".formatted(device.port());
    }

    @Test
    void importFailsIfTheDeviceRefusesTheReadOfItsFeatures(@TempDir Path own) throws IOException {
        writeNokiaModules(own);
        announceNokiaModules();

        var outcome = logsIn("r1 --yang " + own + " --set target-name=r1");

        assertThat(outcome.exit()).as(outcome.text()).isNotZero();
        assertThat(outcome.err()).contains("the device does not show its features at /system/features");
    }

    @Test
    void oneOptionTakesOpenConfigAndTheNextDeviceFollows(@TempDir Path own) throws IOException {
        writeNokiaModules(own);
        announceNokiaModules();

        assertThat(succeeds(logsIn("r1 --openconfig --yang " + own + " --set target-name=r1")))
                .contains("profile sr-linux", "modules: openconfig. OpenConfig describes only a part")
                .doesNotContain("srl_nokia");
        assertThat(succeeds(run("", "targets r1"))).doesNotContain("does not have it");
        assertThat(succeeds(logsIn("r2 --set target-name=r2"))).contains("modules: openconfig", "model r1/1.0.0 fits");
    }

    @Test
    void openConfigModelHasTheFeaturesOfTheDeviceAndADeviceWithOthersIsToldSo(@TempDir Path own) throws IOException {
        writeNokiaModules(own);
        Files.writeString(
                own.resolve("openconfig-box.yang"),
                box("2.0.0").replace("revision", "import srl_nokia-features { prefix f; } revision"));
        announceNokiaModules();
        device.listFeatures("[\"small\", \"newer\"]");
        assertThat(succeeds(logsIn("r1 --openconfig --yang " + own + " --set target-name=r1")))
                .doesNotContain("warning");

        device.listFeatures("[\"bridged\", \"newer\"]");
        assertThat(succeeds(logsIn("r2 --set target-name=r2")))
                .contains("model r1/1.0.0 fits", "other features than the device", ": bridged, small");
        assertThat(succeeds(logsIn("r0 --openconfig --yang " + own + " --set target-name=r2")))
                .contains("model r0/1.0.0 added");
        assertThat(succeeds(logsIn("r3 --set target-name=r2")))
                .contains("model r0/1.0.0 fits")
                .doesNotContain("warning");
    }

    @Test
    void deviceThatNamesItsReleaseGetsTheYangOfThatRelease() {
        announce(Encoding.JSON_IETF, "nokia-conf 24.3.R2-1");

        assertThat(succeeds(logsIn("r1 --download --set target-name=r1")))
                .contains("folder latest_sros_24.3")
                .doesNotContain("warning");
        assertThat(succeeds(logsIn("r2 --set target-name=r2 --yang " + forge.path("nokia/7x50_YangModels"))))
                .contains("model r1/1.0.0 has these modules already")
                .doesNotContain("warning");
        assertThat(succeeds(logsIn("r3 --set target-name=r2")))
                .contains("check that the model is of the release 24.3.R2-1")
                .doesNotContain("other revisions");

        announce(Encoding.JSON_IETF, "nokia-conf 26.3.R1");
        assertThat(succeeds(logsIn("r4 --set target-name=r2 --yang " + forge.url("nokia/7x50_YangModels"))))
                .contains("folder latest_sros_25.3", "check that the YANG is of the release 26.3.R1");
    }

    @Test
    void moduleWithTwoVersionsHasTheFirstAndALaterRegistryIsNoDifference(@TempDir Path own) throws IOException {
        Files.writeString(
                own.resolve("openconfig-box.yang"),
                box("2.0.0").replace("container", "b:openconfig-version \"1.0.0\"; container"));
        Files.writeString(own.resolve("box-types.yang"), TYPES);
        announce(Encoding.JSON_IETF, "openconfig-box 2.0.0", "iana-if-type 2014-05-08");

        assertThat(succeeds(logsIn("r1 --yang " + own))).doesNotContain("warning");
        assertThat(succeeds(logsIn("r2"))).contains("model r1/1.0.0 fits").doesNotContain("warning");
    }

    @Test
    void folderNamesWhatIsMissingOrDiffersAndAnEqualModelIsNotAddedTwice() {
        announce(Encoding.JSON, "urn:box:openconfig-box 2.0.0", "absent 2020-01-01");

        assertThat(succeeds(logsIn("r1 --yang " + yang)))
                .contains(
                        "encoding json",
                        "lack modules of the device: absent",
                        "openconfig-box (3.0.0, the device has 2.0.0)");
        assertThat(connection("r1").path("encoding").asText()).isEqualTo("json");
        assertThat(succeeds(logsIn("r2 --yang " + yang))).contains("model r1/1.0.0 has these modules already");
    }

    @Test
    void commandLineReadsARepositoryThatTheServerDoesNotList() {
        int requests = forge.requests.get();

        assertThat(logsIn("r1 --yang " + yang.toUri() + " --yang-ref v9").err()).contains("git cannot read");
        assertThat(logsIn("r1 --yang " + yang.toUri() + " --yang-folder types").err())
                .contains("no file is of a module");
        assertThat(succeeds(logsIn("r1 --yang " + yang.toUri() + " --yang-ref v2.0.0")))
                .doesNotContain("warning");
        assertThat(forge.requests).hasValue(requests);
    }

    @Test
    void moduleThatAnAnnouncedOneAugmentsIsTakenWithItsIdentitiesAndStillFits(@TempDir Path own) throws IOException {
        Files.writeString(own.resolve("openconfig-box.yang"), box("2.0.0"));
        Files.writeString(own.resolve("box-types.yang"), TYPES);
        Files.writeString(own.resolve("addon.yang"), """
                module addon { namespace urn:addon; prefix a; import openconfig-box { prefix b; } identity kind;
                  augment /b:ports/b:port { leaf kind { type identityref { base kind; } } } }""");
        Files.writeString(
                own.resolve("iana-kinds.yang"),
                "module iana-kinds { namespace urn:kinds; prefix k; import addon { prefix a; } identity fibre { base a:kind; } }");
        announce(Encoding.JSON_IETF, "addon 1");

        succeeds(logsIn("r1 --yang " + own));

        assertThat(succeeds(run("", "models show r1 1.0.0"))).contains("openconfig-box", "iana-kinds");
        assertThat(succeeds(logsIn("r2"))).contains("model r1/1.0.0 fits");
    }

    @Test
    void modelWithModulesThatTheDeviceLacksDoesNotFit() {
        succeeds(run("", "models add --name more --version 1.0.0 " + yang));

        assertThat(logsIn("r1").err()).contains("no model on this server fits");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aristanetworks/yang | "profile": "eos"   | 200 | default branch, folder EOS-4.10
            aristanetworks/yang | "folder": "EOS-4.11" | 200 | arista-box (2022-01-01, the device has 2021-01-01)
            aristanetworks/yang | "folder": "EOS-5"  | 409 | has no .yang file in EOS-5
            openconfig/public   | "ref": "v9"        | 409 | has no tag or branch v9
            large               | "ref": "v1"        | 409 | exceeds its limit of 1 MiB
            moved/large         | "ref": "v1"        | 409 | 302
            unlisted            | "ref": "v1"        | 403 | does not list this repository
            large               | "zip": ""          | 400 | either zip or repository
            """)
    void serverFetchesOnlyListedRepositoriesWithinItsLimit(String project, String more, int status, String said) {
        Clients.Answer answer = clients.rest("POST", "/api/v1/gnmi/model", """
                {"modules": [{"name": "arista-box", "version": "2021-01-01"}], "repository": "%s", %s}""".formatted(forge.url(project), more), "");

        assertThat(answer.body().toString()).contains(said);
        assertThat(answer.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Cisco-IOS-XE-native 1      | profile ios-xe   | https://github.com/YangModels/yang, which the server's setting
            urn:x:srl_nokia-system 1   | profile sr-linux | nokia/srlinux-yang-models, which the server's setting
            unheard-of 1               | profile standard | name a folder, a zip or a Git repository
            """)
    void profileAndRepositoryFollowFromCapabilities(String module, String profile, String advice) {
        announce(Encoding.JSON_IETF, module);

        assertThat(logsIn("r1").text()).contains(profile, advice);
    }

    @Test
    void failedImportRemovesOnlyWhatItAddedAndCanBeRepeated() {
        assertThat(logsIn("r1 --download --path /absent").err())
                .contains("target r1 removed again", "model r1/1.0.0 removed again", "credentials r1 removed again");
        assertThat(stored()).isEmpty();

        succeeds(logsIn("r1 --download"));
        List<String> before = stored();
        assertThat(logsIn("r1 --download").err()).contains("exists already");
        assertThat(imports("", "r1 --model r1/1.0.0").err()).contains("exists already");
        announce(Encoding.JSON, "arista-box 1");
        assertThat(imports("", "r2 --model r1/1.0.0 --credentials r1 --path /absent")
                        .err())
                .contains("Capabilities suggest --profile eos --set encoding=json", "target r2 removed again");
        assertThat(stored()).isEqualTo(before);

        String plain = "import r2 --address 127.0.0.1:" + inside.port();
        assertThat(run("", plain).err()).contains("does not speak TLS", "--no-tls");
        succeeds(run("", plain + " --no-tls --model r1/1.0.0 --dry-run"));
        assertThat(stored()).isEqualTo(before);
        succeeds(run("", plain + " --no-tls --model r1/1.0.0 --set drift-interval=60 --set read-back=false"));
        assertThat(connection("r2").path("drift-interval").asInt()).isEqualTo(60);
        assertThat(connection("r2").path("observe-only").asBoolean()).isFalse();
    }

    @Test
    void netconfDeviceNeedsOnlyAnAddressAndALoginToo() throws IOException {
        try (var router = new dev.trimtab.fixtures.netconf.SimulatedDevice(Vendor.STANDARD, Map.of("other", OTHER))) {
            router.configure("<other><a>kept</a></other>");
            String words = " --netconf --username netconf --address 127.0.0.1 --port " + router.port();

            assertThat(run("y\nwrong\n", "import r1" + words).err()).contains("refuses the login");
            assertThat(stored()).isEmpty();
            assertThat(succeeds(run("y\nsecret\n", "import r1" + words)))
                    .contains("shows the host key", "model r1/1.0.0 added");
            assertThat(succeeds(run("y\nsecret\n", "import r2" + words)))
                    .contains("model r1/1.0.0 has these modules already");

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> run("", "get -t r1 /other/a").out().contains("kept"));
            assertThat(router.operations()).doesNotContain("edit-config");
        }
    }
}
