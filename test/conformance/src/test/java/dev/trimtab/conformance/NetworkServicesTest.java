package dev.trimtab.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples {@code l3vpn} and {@code baseline}, with lemming as the provider's router and netconfd as the customer's. */
@Tag("thorough")
@Tag("corpora")
@Needs({"lemming", "netconfd"})
@SuppressWarnings("NullAway.Init")
class NetworkServicesTest {
    private static final Path CORPORA = Path.of(System.getProperty("trimtab.corpora", "corpora"));
    private static final Path EXAMPLES = Program.HOME.resolve("examples/services");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SYSTEM = "/system/v1.0.x/system/system";

    @TempDir
    private static Path folder;

    private static LemmingDevice pe;
    private static Netconfd ce;
    private static Ncclient atCe;
    private static ServerProcess server;
    private static Clients clients;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        assumeTrue(Files.isDirectory(CORPORA.resolve("openconfig")), () -> "there are no public models at " + CORPORA);
        Path models = folder.resolve("models");
        succeeds(new Program(List.of(EXAMPLES.resolve("device-models.sh").toString()), Map.of())
                .run(
                        CORPORA.resolve("openconfig").toString(),
                        CORPORA.resolve("ietf").toString(),
                        models.toString()));
        pe = new LemmingDevice(Program.installed("lemming"), folder);
        ce = startNetconfd(models.resolve("ietf"));
        atCe = ce.client();
        server = Program.startServer(folder.resolve("server"));
        clients = new Clients(server);
        addModel(models.resolve("openconfig"));
        addModel(models.resolve("ietf"));
        send(
                "PUT",
                SYSTEM + "/credentials/credential/ce/files",
                ce.credentials(ce.port()).toString());
        addDevice("pe1", "openconfig", "'port':" + pe.port() + ",'tls':false");
        addDevice("ce1", "ietf", "'port':" + ce.port() + ",'protocol':'netconf','credentials':'ce'");
        write(
                "pe1",
                "/interfaces/interface[name=eth1]",
                "{'config':{'name':'eth1','type':'iana-if-type:ethernetCsmacd'}}");
        write("pe1", "/network-instances/network-instance[name=default]", """
                {'config':{'name':'default','type':'DEFAULT_INSTANCE'},'protocols':{'protocol':[
                 {'identifier':'BGP','name':'BGP','config':{'identifier':'BGP','name':'BGP'},'bgp':{'global':{'config':{'as':65000}}}}]}}""");
        write("ce1", "/system/hostname", "'ce1'");

        Program trimtab = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session").toString()));
        succeeds(trimtab.runWithInput(server.password() + "\n", "login", "--server", clients.url(), "--user", "admin"));
        for (String service : List.of("l3vpn", "baseline")) {
            succeeds(trimtab.run(
                    "services",
                    "add",
                    EXAMPLES.resolve(service).toString(),
                    "--role",
                    "operator",
                    "--shared-label",
                    "site=berlin"));
            succeeds(trimtab.run("services", "offer", service, "--enterprise", "acme", "--label", "ports=pe1:eth1"));
        }
    }

    /** It has the other modules itself, and cannot read the ACL's conditions on identities and features. */
    private static Netconfd startNetconfd(Path modules) throws IOException, InterruptedException {
        Path own = Files.createDirectories(folder.resolve("ce"));
        try (Stream<Path> files = Files.list(modules)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("ietf-(access-control-list|packet-fields|ethertypes)@.*")) {
                    Files.writeString(
                            own.resolve(file.getFileName()),
                            Files.readString(file).replaceAll("(when \"derived-from|if-feature\\s)[^;]*;", ""));
                }
            }
        }
        return new Netconfd(
                Program.HOME,
                own,
                Stream.of("iana-if-type", "ietf-interfaces", "ietf-ip", "ietf-system", "ietf-access-control-list")
                        .map(module -> "--module=" + module)
                        .toArray(String[]::new));
    }

    private static void addModel(Path bundle) throws IOException {
        JsonNode manifest = JSON.readTree(bundle.resolve("model.json").toFile());
        List<String> implemented =
                manifest.path("implement").valueStream().map(JsonNode::asText).toList();
        ObjectNode model = JSON.createObjectNode();
        try (Stream<Path> files = Files.list(bundle)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".yang"))
                    .sorted()
                    .toList()) {
                String name = file.getFileName().toString();
                model.withArrayProperty("source")
                        .addObject()
                        .put("file-name", name)
                        .put("text", Files.readString(file))
                        .put("implemented", implemented.contains(name.replaceFirst("[@.].*", "")));
            }
        }
        send("PUT", "/api/v1/models/" + manifest.path("name").asText() + "/1.0.0", model.toString());
    }

    private static void addDevice(String name, String model, String connection) {
        write(
                "system",
                "/system/targets/target[name=" + name + "]",
                "{'model':'%s','version':'1.0.0','label':[{'name':'site','value':'berlin'}],'connection':{'address':'127.0.0.1','drift':'correct','drift-events':'off',%s}}"
                        .formatted(model, connection));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {clients, server, atCe, ce, pe}) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void vpnIsCreatedChangedAndRemoved() throws IOException {
        String shops = "/l3vpn[name=shops]";
        String tills = "{'name':'tills','source':'10.1.0.0/24'}";
        String all = "{'name':'all','source':'0.0.0.0/0','action':'deny'}";
        write("acme-l3vpn", shops, """
                {'customer-as':64512,'endpoint':[{'name':'berlin','pe':'pe1','pe-port':'eth1','ce':'ce1','ce-port':'wan'}],
                 'rule':[%s,%s]}""".formatted(tills, all));
        assertThat(pe.configuration("/network-instances/network-instance[name=acme-shops]"))
                .contains("65000:100", "10.64.0.2", "64512");
        assertThat(pe.configuration("/interfaces")).contains("10.64.0.1");
        assertThat(peEntry(10)).contains("tills", "ACCEPT");
        assertThat(atCe.read("running", "//ipv4/address/ip")).containsExactly("10.64.0.2");
        assertThat(atCe.read("running", "//ace/name")).containsExactly("_link-berlin", "tills", "all");

        write(
                "acme-l3vpn",
                shops + "/rule",
                "[{'name':'wifi','source':'10.1.0.128/25','action':'deny'},%s,%s]".formatted(tills, all));
        assertThat(peEntry(10)).contains("wifi", "DROP");
        assertThat(peEntry(30)).contains("0.0.0.0/0", "DROP");
        assertThat(atCe.read("running", "//ace/name")).containsExactly("_link-berlin", "wifi", "tills", "all");

        send("DELETE", data("acme-l3vpn", shops), "");
        assertThat(pe.configuration("/network-instances") + pe.configuration("/acl") + pe.configuration("/interfaces"))
                .contains("65000", "eth1")
                .doesNotContain("acme-shops", "10.64.0.");
        assertThat(atCe.read("running", "//acl | //interfaces/interface")).isEmpty();
    }

    private static String peEntry(int number) {
        return pe.configuration(
                "/acl/acl-sets/acl-set[name=acme-shops-berlin][type=ACL_IPV4]/acl-entries/acl-entry[sequence-id="
                        + number + "]");
    }

    @Test
    void baselineReplacesTheServersOfOthersUntilItGoes() throws IOException {
        String berlin = "/baseline[site=berlin]";
        String order =
                "{'ntp':['192.0.2.1'],'dns':['192.0.2.54','192.0.2.53'],'search':['b.example','a.example'],'syslog':['192.0.2.14']}";
        pe.configure(
                "/system/ntp/servers/server[address=198.51.100.1]",
                json("{'address':'198.51.100.1','config':{'address':'198.51.100.1'}}"));
        atCe.run("""
                <edit-config><target><candidate/></target><config><system xmlns="urn:ietf:params:xml:ns:yang:ietf-system">
                <ntp><server><name>old</name><udp><address>198.51.100.1</address></udp></server></ntp>
                <dns-resolver><search>old.example</search></dns-resolver></system></config></edit-config>""", "<commit/>");

        JsonNode preview = send("PUT", data("acme-baseline", berlin) + "&dry-run=true", json(order));
        assertThat(preview.path("previews").toString())
                .contains("server[address=198.51.100.1]", "server[name=old]", "old.example");

        write("acme-baseline", berlin, order);
        assertThat(pe.configuration("/system"))
                .contains("192.0.2.1", "192.0.2.14", "192.0.2.53")
                .doesNotContain("198.51.100.1");
        assertThat(atCe.read("running", "//ntp/server/name")).containsExactly("192.0.2.1");
        assertThat(atCe.read("running", "//dns-resolver/server/name")).containsExactly("192.0.2.54", "192.0.2.53");
        assertThat(atCe.read("running", "//dns-resolver/search")).containsExactly("b.example", "a.example");

        write("acme-baseline", berlin + "/dns", "['192.0.2.55','192.0.2.54']");
        assertThat(pe.configuration("/system")).contains("192.0.2.55").doesNotContain("192.0.2.53");
        assertThat(atCe.read("running", "//dns-resolver/server/name")).containsExactly("192.0.2.55", "192.0.2.54");

        pe.configure(
                "/system/ntp/servers/server[address=198.51.100.2]",
                json("{'address':'198.51.100.2','config':{'address':'198.51.100.2'}}"));
        assertThat(send("GET", "/api/v1/targets/pe1/drift", "").path("edits").findValuesAsText("path"))
                .containsExactly("/system/ntp/servers/server[address=198.51.100.2]");
        send("POST", "/api/v1/targets/pe1/drift/correct", "");
        await().until(() -> !pe.configuration("/system").contains("198.51.100.2"));

        send("DELETE", data("acme-baseline", berlin), "");
        assertThat(pe.configuration("/system")).contains("198.51.100.1").doesNotContain("192.0.2.");
        assertThat(atCe.read("running", "//ntp/server/name | //dns-resolver/search | //dns-resolver/server"))
                .containsExactlyInAnyOrder("old", "old.example");
    }

    private static void succeeds(Program.Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String data(String target, String path) {
        return "/api/v1/targets/" + target + "/data?path=" + URLEncoder.encode(path, UTF_8);
    }

    private static void write(String target, String path, String value) {
        send("PUT", data(target, path), json(value));
    }

    /** A change has to be applied, as it was sent. */
    private static JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, method.equals("GET") ? "" : "wait=30");
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 299);
        assertThat(answer.body().findValuesAsText("status"))
                .as("%s", answer.body())
                .doesNotContain("pending", "unreachable", "refused", "differs");
        return answer.body();
    }
}
