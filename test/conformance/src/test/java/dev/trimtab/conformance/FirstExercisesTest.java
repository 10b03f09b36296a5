package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Resources;
import dev.trimtab.core.read.StatePlaces;
import dev.trimtab.core.vendor.StandardPlaces;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.core.vendor.VendorMisfits;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.json.FittingReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModuleInfo;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SecuredDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.Value;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.Encoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first exercises at a vendor's router, with that vendor's own YANG. The device is a simulator, so it does not judge as the vendor would. */
@Tag("corpora")
class FirstExercisesTest {
    private static final Path DEVICES =
            Path.of(System.getProperty("trimtab.corpora", "corpora")).resolve("devices");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The simulator checks all rules of its model, so it must not have those that the vendors' devices ignore. */
    private static final Pattern WAIVED =
            Pattern.compile("(must|when) \"(?=[^{;]*(?:community-set != ''|oc-if:state/oc-if:type))[^{;]*\\{");

    @TempDir
    private static Path folder;

    private static AcmeServer server;
    private static Clients clients;

    @BeforeAll
    static void start() {
        assumeTrue(Files.isDirectory(DEVICES), "there is no corpus of devices");
        server = AcmeServer.startEmpty(folder.resolve("server"));
        clients = server.clients();
    }

    @AfterAll
    static void stop() {
        if (Files.isDirectory(DEVICES)) {
            clients.close();
            server.close();
        }
    }

    private static List<Path> files(String vendor) throws IOException {
        try (Stream<Path> all = Files.walk(DEVICES.resolve(vendor).resolve("yang"))) {
            return all.filter(file -> file.toString().endsWith(".yang")).toList();
        }
    }

    private static String module(Path file) {
        return file.getFileName().toString().replaceFirst("(@.*)?\\.yang$", "");
    }

    /** It has the native modules, and all features but those that remove usual nodes. */
    private static LoadedModel srLinux() throws IOException {
        Vendor vendor = Vendors.named("sr-linux");
        Vendor.Features features = Objects.requireNonNull(vendor.features());
        List<YangSource> sources = new ArrayList<>();
        Set<String> enabled = Set.of();
        for (Path file : files("sr-linux")) {
            String text = Files.readString(file);
            if (!file.toString().contains("/openconfig/") && !module(file).startsWith("srl_nokia-tools-")) {
                sources.add(new YangSource(
                        file.getFileName().toString(), text, module(file).startsWith("srl_nokia-")));
            }
            if (module(file).equals(features.module())) {
                enabled = Pattern.compile("(?m)^ *feature ([\\w.-]+)")
                        .matcher(text)
                        .results()
                        .map(one -> one.group(1))
                        .filter(name -> !Set.of("fpcx", "platform-imgmt", "platform-vsrl", "system-fips-mode")
                                .contains(name))
                        .collect(Collectors.toSet());
            }
        }
        Set<Quirk> quirks = Stream.concat(vendor.quirks().stream(), Stream.of(Quirk.LENIENT))
                .collect(Collectors.toSet());
        return LoadedModel.load(new ModelDescription(
                new ModelId("srl", "1.0.0"),
                "",
                sources,
                Map.of(features.module(), enabled),
                Set.of(),
                Set.of(),
                quirks));
    }

    /** The share of the recorded leaves of state that are at the places of the health. */
    private static double streamedShare(LoadedModel model) throws IOException {
        List<SchemaNode> leaves = new ArrayList<>();
        try (var recorded = Files.newDirectoryStream(DEVICES.resolve("sr-linux/recorded"), "state-*.json")) {
            for (Path file : recorded) {
                SchemaNode top = switch (file.getFileName().toString()) {
                    case "state-lldp.json" ->
                        model.root()
                                .descendant(dev.trimtab.model.Path.parse("/system/lldp"))
                                .orElseThrow();
                    case "state-platform.json" ->
                        Objects.requireNonNull(model.root().child("platform"));
                    default -> model.root();
                };
                addState(top, JSON.readTree(file.toFile()), leaves);
            }
        }
        List<dev.trimtab.model.Path> health = StandardPlaces.of(model);
        long streamed = leaves.stream()
                .filter(leaf -> StatePlaces.covers(health, leaf.path()))
                .count();
        System.err.printf(
                "%d of %d recorded leaves of state stream, at %d paths%n", streamed, leaves.size(), health.size());
        return (double) streamed / leaves.size();
    }

    private static void addState(SchemaNode node, JsonNode json, List<SchemaNode> leaves) {
        if (json.isArray()) {
            json.forEach(one -> addState(node, one, leaves));
        } else if (json.isObject()) {
            json.forEachEntry((name, value) ->
                    Stream.ofNullable(node.child(name)).forEach(child -> addState(child, value, leaves)));
        } else if (!node.config()) {
            leaves.add(node);
        }
    }

    /** The recorded state, without the configuration that the recording has in between. */
    private static ObjectNode recordedState(LoadedModel model) throws IOException {
        ObjectNode all = JSON.createObjectNode();
        for (String name : List.of("interfaces", "network-instances", "lldp", "platform")) {
            ObjectNode place = switch (name) {
                case "lldp" -> all.withObject("/srl_nokia-system:system/srl_nokia-lldp:lldp");
                case "platform" -> all.withObject("/srl_nokia-platform:platform");
                default -> all;
            };
            JSON.readTree(DEVICES.resolve("sr-linux/recorded/state-" + name + ".json")
                            .toFile())
                    .forEach(answer -> place.setAll((ObjectNode) answer));
        }
        var json = new Value.Json(JSON.writeValueAsBytes(all), true);
        return (ObjectNode) JSON.readTree(JsonWriter.write(
                model.root(),
                Objects.requireNonNull(FittingReader.read(model, dev.trimtab.model.Path.ROOT, json)
                        .node()),
                new JsonWriter.Options(true, false, Content.STATE, 0),
                Visibility.ALL));
    }

    @Test
    void srLinuxIsImportedWithoutAnOptionAndTakesTheFirstExercises() throws IOException {
        var running = (ObjectNode)
                JSON.readTree(DEVICES.resolve("sr-linux/recorded/running.json").toFile())
                        .get(0);
        running.findParents("_annotate").forEach(node -> ((ObjectNode) node).remove("_annotate"));
        LoadedModel model = srLinux();
        assertThat(VendorMisfits.of(Vendors.named("sr-linux"), model)).isEmpty();
        assertThat(streamedShare(model))
                .as("of the recorded state, with no reader")
                .isBetween(0.01, 0.1);
        ObjectNode state = recordedState(model);
        try (SimulatedDevice inside = SimulatedDevice.start(model, (_, _) -> state);
                var device = new SecuredDevice(inside)) {
            inside.configure("leaf", "/", running.toString());
            var announced = CapabilityResponse.newBuilder().addSupportedEncodings(Encoding.JSON_IETF);
            files("sr-linux")
                    .forEach(file -> announced.addSupportedModelsBuilder().setName("urn:x:" + module(file)));
            device.announce(announced.build());
            device.listFeatures(
                    JSON.writeValueAsString(model.description().features().get("srl_nokia-features")));

            assertThat(imports("leaf", "sr-linux", device, ""))
                    .contains("modules: native", "--openconfig", "watched: ports", "LLDP")
                    .doesNotContain("break");
            assertThat(ok("GET", "/api/v1/targets/leaf/data?path=/system&content=config", "")
                            .toString())
                    .contains("dns", "snmp", "logging");
            assertThat(ok("GET", "/api/v1/targets/leaf", "").toString()).doesNotContain("does not have it");
            String table = trimtab().run("targets", "test", "leaf").text();
            TestedDevices.assertWork(
                    table,
                    "login",
                    "configuration",
                    "model",
                    "state",
                    "subscription",
                    "verify",
                    "lldp",
                    "serial-number");
            String before = inside.configuration("leaf").orElseThrow();

            List<String> transactions = exercise("leaf", "sr-linux");

            assertThat(inside.configuration("leaf").orElseThrow()).contains("192.0.2.123", "vxlan1.1", "lag7");
            assertThat(refusal("leaf", "/interface[name=ethernet-1/9]/swap-src-dst-mac true"))
                    .contains("MAC SWAP");
            transactions.reversed().forEach(one -> ok("POST", "/api/v1/transactions/" + one + "/rollback", ""));
            assertThat(inside.configuration("leaf").orElseThrow())
                    .hasSameSizeAs(before)
                    .doesNotContain("lag7", "vxlan1");
        }
    }

    /** Only the YANG of EOS is in the corpus. For the others, put a release's files into {@code devices/VENDOR/yang}. */
    @ParameterizedTest
    @ValueSource(strings = {"eos", "ios-xr", "ios-xe", "nx-os", "junos", "sr-os", "sonic"})
    void firstExercisesAreSentAndUndone(String name) throws IOException {
        Path yang = DEVICES.resolve(name).resolve("yang");
        assumeTrue(Files.isDirectory(yang), "the corpus has no YANG of " + name);
        Vendor vendor = Vendors.named(name);
        Path hello = DEVICES.resolve(name).resolve(name.equals("eos") ? "recorded/capabilities.yaml" : "hello.xml");
        List<String> modules = Files.exists(hello)
                ? Pattern.compile("module=([\\w.-]+)")
                        .matcher(Files.readString(hello))
                        .results()
                        .map(one -> one.group(1))
                        .toList()
                : files(name).stream().map(FirstExercisesTest::module).toList();
        LoadedModel model = built(vendor, modules);
        assertThat(VendorMisfits.of(vendor, model)).isEmpty();
        try (SimulatedDevice inside = SimulatedDevice.start(model, 0);
                var device = new SecuredDevice(inside)) {
            List<String> lines = script(name).lines().toList();
            String[] start = lines.getFirst().replace('\'', '"').split(" ", 3);
            inside.configure(name, start[1], start[2]);
            var announced = CapabilityResponse.newBuilder().addSupportedEncodings(Encoding.JSON_IETF);
            modules.forEach(module -> announced.addSupportedModelsBuilder().setName(module));
            device.announce(announced.build());

            imports(
                    name,
                    name,
                    device,
                    "--set origin= --set module-names=none --set wrap-values=false --set get-type=config");
            String before = inside.configuration(name).orElseThrow();
            List<String> transactions = exercise(name, name);

            if (name.equals("eos")) {
                assertThat(ok(
                                        "GET",
                                        "/api/v1/targets/eos/data?path=/interfaces/interface%5Bname=Ethernet9%5D/subinterfaces/subinterface%5Bindex=0%5D/ipv4/config/enabled",
                                        "")
                                .toString())
                        .contains("true");
            }
            assertThat(refusal(name, lines.getLast().substring("wrong: ".length())))
                    .contains("violations");
            // The device has little besides the exercises, so an undo may delete most of it.
            transactions
                    .reversed()
                    .forEach(one -> ok("POST", "/api/v1/transactions/" + one + "/rollback?allow-effects=delete", ""));
            assertThat(JSON.readTree(inside.configuration(name).orElseThrow())).isEqualTo(JSON.readTree(before));
        }
        if (name.equals("eos")) {
            assertThat(model.modules()).extracting(ModuleInfo::version).contains("3.7.1");
            assertRecordedEosBreaksNoRule();
        }
    }

    private static void assertRecordedEosBreaksNoRule() throws IOException {
        String recorded = Files.readString(DEVICES.resolve("eos/recorded/get-config.xml"));
        try (var router = new dev.trimtab.fixtures.netconf.SimulatedDevice(
                dev.trimtab.fixtures.netconf.Vendor.STANDARD,
                Map.of("any", "module any { namespace urn:any; prefix a; container any; }"))) {
            router.answer(
                    "get-config", recorded.substring(recorded.indexOf("<data"), recorded.lastIndexOf("</rpc-reply")));
            Program.Outcome imported = trimtab()
                    .runWithInput(
                            "y\nsecret\n",
                            ("import recorded --model eos/1.0.0 --observe-only --netconf --username netconf --address 127.0.0.1 --port "
                                            + router.port())
                                    .split(" ", -1));
            assertThat(imported.exit()).as(imported.text()).isZero();
            assertThat(imported.text().lines()).hasSizeLessThan(24);
            assertThat(ok("GET", "/api/v1/targets/recorded/data?content=config", "")
                            .toString())
                    .contains("172.20.20.17")
                    .doesNotContain("\"neighbor\"", "\"BGP\"");
            assertThat(trimtab().runWithInput("", "violations", "recorded").text())
                    .contains("no violations");
            String table = trimtab().run("targets", "test", "recorded").text();
            TestedDevices.assertWork(table, "login", "configuration", "model");
            manage("recorded");
            String as =
                    "/network-instances/network-instance[name=default]/protocols/protocol[identifier=BGP][name=BGP]/bgp/global/config/as";
            await().untilAsserted(() -> assertThat(trimtab()
                            .runWithInput("", "set", "-t", "recorded", as, "65001", "--import", "--dry-run")
                            .text())
                    .contains("as = 65001", "is imported first"));
        }
    }

    private static Program trimtab() {
        return Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
    }

    /** The model that the server builds for such a device. */
    private static LoadedModel built(Vendor vendor, List<String> modules) throws IOException {
        ObjectNode build = JSON.createObjectNode()
                .put("profile", vendor.profile())
                .put("zip", zip(DEVICES.resolve(vendor.profile()).resolve("yang")));
        Vendor.Family family = vendor.familiesOf(modules).stream().findFirst().orElse(null);
        modules.stream()
                .filter(module -> vendor.takes(module, family))
                .forEach(
                        module -> build.withArrayProperty("modules").addObject().put("name", module));
        JsonNode entry = ok("POST", "/api/v1/gnmi/model", build.toString()).path("model");
        return LoadedModel.load(new ModelDescription(
                new ModelId("device", "1.0.0"),
                "",
                entry.path("source")
                        .valueStream()
                        .map(file -> new YangSource(
                                file.path("file-name").asText(),
                                WAIVED.matcher(file.path("text").asText()).replaceAll("$1 \"true()\" {"),
                                file.path("implemented").asBoolean()))
                        .toList(),
                Map.of(),
                Set.of(),
                entry.path("preferred-module")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.toSet()),
                entry.path("quirk")
                        .valueStream()
                        .map(one -> Quirk.parse(one.asText()))
                        .collect(Collectors.toSet())));
    }

    /** Imports a device, and allows changes. Returns the import's answer. */
    private static String imports(String target, String vendor, SecuredDevice device, String settings) {
        Program trimtab = trimtab();
        trimtab.runWithInput(server.password() + "\n", "login", "--server", server.restUrl(), "--user", "admin");
        Program.Outcome imported = trimtab.runWithInput(
                "secret\n",
                "import %s --address 127.0.0.1 --port %d --username noc --fingerprint %s --yang %s --set target-name=%1$s --set save=never %s"
                        .formatted(
                                target,
                                device.port(),
                                device.fingerprint(),
                                DEVICES.resolve(vendor).resolve("yang"),
                                settings)
                        .split(" +", 0));
        assertThat(imported.exit()).as(imported.text()).isZero();
        assertThat(imported.text().lines()).hasSizeLessThan(24);
        manage(target);
        return imported.text();
    }

    /** The target is held until its device has been compared. */
    private static void manage(String target) {
        assertThat(trimtab().runWithInput("", "targets", "manage", target).exit())
                .isZero();
        await().untilAsserted(() -> assertThat(ok("GET", "/api/v1/targets/" + target, "")
                        .at("/state/sync")
                        .asText())
                .isEqualTo("in-sync"));
    }

    /**
     * Each line has a path and its value, and a blank line ends a transaction. The line "start:" has what the device has at first, and the
     * line "wrong:" has a value to refuse.
     */
    private static String script(String vendor) {
        try {
            return Resources.toString(Resources.getResource("exercises/" + vendor + ".txt"), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the files of a folder as a zip in Base64. */
    static String zip(Path root) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes);
                Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** Returns the numbers of the transactions. */
    private static List<String> exercise(String target, String vendor) {
        return Stream.of(script(vendor).split("\n\n", -1))
                .filter(lines -> lines.startsWith("/"))
                .map(lines -> clients.rest("POST", "/api/v1/transactions", operations(target, lines), "wait=120"))
                .map(answer -> {
                    assertThat(answer.body().findValuesAsText("status"))
                            .as("%s", answer)
                            .containsOnly("applied");
                    return answer.body().path("transaction").asText();
                })
                .toList();
    }

    private static String refusal(String target, String line) {
        var answer = clients.rest("POST", "/api/v1/transactions", operations(target, line), "");
        assertThat(answer.status()).as("%s", answer).isBetween(400, 422);
        return answer.body().toString();
    }

    private static String operations(String target, String lines) {
        return lines.lines()
                .map(line -> line.replace('\'', '"').split(" ", 2))
                .map(parts -> "{\"target\":\"%s\",\"operation\":\"update\",\"path\":\"%s\",\"value\":%s}"
                        .formatted(target, parts[0], parts[1]))
                .collect(Collectors.joining(",", "{\"operations\":[", "]}"));
    }

    private static JsonNode ok(String method, String path, String body) {
        var answer = clients.rest(method, path, body, "wait=120");
        assertThat(answer.status()).as("%s: %s", path, answer).isIn(200, 201, 204);
        return answer.body();
    }
}
