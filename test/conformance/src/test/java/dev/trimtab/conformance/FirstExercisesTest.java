package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SecuredDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.Encoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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

/** The first exercises at a vendor's router, with that vendor's own YANG. The device is a simulator, so it does not judge as the vendor would. */
@Tag("corpora")
class FirstExercisesTest {
    private static final Path DEVICES =
            Path.of(System.getProperty("trimtab.corpora", "corpora")).resolve("devices");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each line has a path and its value. A blank line ends a transaction. */
    private static final String SR_LINUX = """
            /interface[name=ethernet-1/9] {'admin-state':'enable','description':'uplink'}

            /interface[name=ethernet-1/9]/subinterface[index=0] {'ipv4':{'admin-state':'enable','address':[{'ip-prefix':'192.0.2.1/31'}]}}
            /network-instance[name=default]/interface[name=ethernet-1/9.0] {}

            /interface[name=ethernet-1/10] {'vlan-tagging':true,'subinterface':[{'index':10,'type':'bridged','vlan':{'encap':{'single-tagged':{'vlan-id':10}}}}]}
            /network-instance[name=blue] {'type':'mac-vrf','interface':[{'name':'ethernet-1/10.10'}]}

            /interface[name=lag7] {'lag':{'lag-type':'lacp','member-speed':'25G','lacp':{'interval':'FAST'}}}
            /interface[name=ethernet-1/11] {'ethernet':{'aggregate-id':'lag7'}}

            /routing-policy/prefix-set[name=own] {'prefix':[{'ip-prefix':'10.0.0.0/24','mask-length-range':'32..32'}]}
            /routing-policy/policy[name=own] {'statement':[{'name':'10','match':{'prefix':{'prefix-set':'own'}},'action':{'policy-result':'accept'}}]}

            /network-instance[name=default]/protocols/bgp/group[group-name=spines] {'peer-as':65100,'export-policy':['own']}
            /network-instance[name=default]/protocols/bgp/neighbor[peer-address=192.0.2.0] {'peer-group':'spines'}

            /acl/acl-filter[name=ping][type=ipv4] {'entry':[{'sequence-id':10,'match':{'ipv4':{'protocol':'icmp'}},'action':{'drop':{}}}]}

            /system/ntp {'admin-state':'enable','network-instance':'mgmt','server':[{'address':'192.0.2.123'}]}

            /tunnel-interface[name=vxlan1] {'vxlan-interface':[{'index':1,'type':'bridged','ingress':{'vni':1}}]}
            /network-instance[name=blue] {'vxlan-interface':[{'name':'vxlan1.1'}],'protocols':{'bgp-vpn':{'bgp-instance':[{'id':1}]},'bgp-evpn':{'bgp-instance':[{'id':1,'admin-state':'enable','vxlan-interface':'vxlan1.1','evi':111}]}}}
            """;

    private static final String EOS = """
            /interfaces/interface[name=Ethernet9] {'config':{'name':'Ethernet9','type':'iana-if-type:ethernetCsmacd','description':'uplink'}}
            /interfaces/interface[name=Ethernet9]/subinterfaces/subinterface[index=0] {'config':{'index':0},'ipv4':{'addresses':{'address':[{'ip':'192.0.2.1','config':{'ip':'192.0.2.1','prefix-length':31}}]}}}

            /interfaces/interface[name=Port-Channel7] {'config':{'name':'Port-Channel7','type':'iana-if-type:ieee8023adLag'},'aggregation':{'config':{'lag-type':'LACP'}}}
            /interfaces/interface[name=Ethernet9]/ethernet/config/aggregate-id 'Port-Channel7'

            /interfaces/interface[name=Vlan10] {'config':{'name':'Vlan10','type':'iana-if-type:l3ipvlan'},'routed-vlan':{'config':{'vlan':'Vlan10'}}}

            /routing-policy/defined-sets/prefix-sets/prefix-set[name=own] {'config':{'name':'own'},'prefixes':{'prefix':[{'ip-prefix':'10.0.0.0/24','masklength-range':'32..32','config':{'ip-prefix':'10.0.0.0/24','masklength-range':'32..32'}}]}}

            /system/ntp/servers/server[address=192.0.2.123] {'config':{'address':'192.0.2.123'}}
            """;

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

    /** It has the native modules, and all features but the rare ones. */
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
                        .filter(name -> !features.rare().contains(name))
                        .collect(Collectors.toSet());
            }
        }
        Set<Quirk> quirks = Stream.concat(vendor.quirks().stream().map(Quirk::parse), Stream.of(Quirk.LENIENT))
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

    @Test
    void srLinuxIsImportedWithoutAnOptionAndTakesTheFirstExercises() throws IOException {
        var running = (ObjectNode)
                JSON.readTree(DEVICES.resolve("sr-linux/recorded/running.json").toFile())
                        .get(0);
        running.findParents("_annotate").forEach(node -> ((ObjectNode) node).remove("_annotate"));
        LoadedModel model = srLinux();
        assertHintsFit(Vendors.named("sr-linux"), model);
        try (SimulatedDevice inside = SimulatedDevice.start(model, 0);
                var device = new SecuredDevice(inside)) {
            inside.configure("leaf", "/", running.toString());
            var announced = CapabilityResponse.newBuilder().addSupportedEncodings(Encoding.JSON_IETF);
            files("sr-linux")
                    .forEach(file -> announced.addSupportedModelsBuilder().setName("urn:x:" + module(file)));
            device.announce(announced.build());
            Program trimtab = Program.trimtab()
                    .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
            trimtab.runWithInput(server.password() + "\n", "login", "--server", server.restUrl(), "--user", "admin");

            Program.Outcome imported = trimtab.runWithInput(
                    "secret\n",
                    "import leaf --address 127.0.0.1 --port %d --username noc --fingerprint %s --set target-name=leaf --yang %s"
                            .formatted(device.port(), device.fingerprint(), DEVICES.resolve("sr-linux/yang"))
                            .split(" ", -1));

            assertThat(imported.exit()).as(imported.text()).isZero();
            assertThat(imported.text())
                    .contains("modules: native", "--openconfig")
                    .doesNotContain("break");
            assertThat(ok("GET", "/api/v1/targets/leaf/data?path=/system&content=config", "")
                            .toString())
                    .contains("dns", "snmp", "logging");
            assertThat(ok("GET", "/api/v1/targets/leaf", "").toString()).doesNotContain("does not have it");
            ok(
                    "DELETE",
                    "/api/v1/targets/system/data?path=/system/targets/target%5Bname=leaf%5D/connection/observe-only",
                    "");
            ok(
                    "PUT",
                    "/api/v1/targets/system/data?path=/system/targets/target%5Bname=leaf%5D/connection/save",
                    "\"never\"");
            String before = inside.configuration("leaf").orElseThrow();

            List<String> transactions = exercise("leaf", SR_LINUX);

            assertThat(inside.configuration("leaf").orElseThrow()).contains("192.0.2.123", "vxlan1.1", "lag7");
            assertThat(refusal("leaf", "/interface[name=ethernet-1/9]/swap-src-dst-mac true"))
                    .contains("MAC SWAP");
            transactions.reversed().forEach(one -> ok("POST", "/api/v1/transactions/" + one + "/rollback", ""));
            assertThat(inside.configuration("leaf").orElseThrow())
                    .hasSameSizeAs(before)
                    .doesNotContain("lag7", "vxlan1");
        }
    }

    @Test
    void eosGetsTheStandardModulesThatItsFolderLacks() throws IOException {
        ObjectNode build = JSON.createObjectNode().put("profile", "eos").put("zip", zip(DEVICES.resolve("eos/yang")));
        Pattern.compile("module=([\\w.-]+)")
                .matcher(Files.readString(DEVICES.resolve("eos/recorded/capabilities.yaml")))
                .results()
                .forEach(one -> build.withArrayProperty("modules").addObject().put("name", one.group(1)));

        JsonNode built = ok("POST", "/api/v1/gnmi/model", build.toString());
        ok("PUT", "/api/v1/models/eos/1.0.0", built.path("model").toString());
        ok("POST", "/api/v1/targets", "{\"name\":\"spine\",\"model\":\"eos\",\"version\":\"1.0.0\"}");

        assertThat(exercise("spine", EOS)).hasSize(5);
        assertThat(refusal("spine", "/interfaces/interface[name=Vlan10]/config/type 'iana-if-type:l3ipvlam'"))
                .contains("l3ipvlam");
    }

    /** Each list, leaf and value that a vendor's hints name is in its model. */
    private static void assertHintsFit(Vendor vendor, LoadedModel model) {
        for (JsonNode hint : vendor.hints()) {
            hint.path("configured-by").forEach(list -> node(model, list.asText(), ""));
            for (JsonNode list : hint.path("lists")) {
                hint.path("health")
                        .forEach(rule -> assertThat(node(
                                                model,
                                                list.asText(),
                                                rule.path("leaf").asText())
                                        .type()
                                        .parse(rule.path("value").asText()))
                                .isNotNull());
                hint.path("transitions").fieldNames().forEachRemaining(leaf -> node(model, list.asText(), leaf));
                node(model, list.asText(), hint.path("since").asText());
                node(model, list.asText(), hint.at("/count/leaf").asText());
            }
        }
        vendor.lldp()
                .forEach((list, hint) ->
                        hint.forEach(member -> (member.isArray() ? member.valueStream() : Stream.of(member))
                                .forEach(leaf -> node(model, list, leaf.asText()))));
    }

    private static SchemaNode node(LoadedModel model, String list, String leaf) {
        String path = leaf.isEmpty() ? list : leaf.startsWith("/") ? leaf : list + "/" + leaf;
        return model.root()
                .descendant(dev.trimtab.model.Path.parse(path))
                .orElseThrow(() -> new AssertionError("the model has no " + path));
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
    private static List<String> exercise(String target, String exercises) {
        return Stream.of(exercises.split("\n\n", -1))
                .map(lines -> ok("POST", "/api/v1/transactions", operations(target, lines))
                        .path("transaction")
                        .asText())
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
