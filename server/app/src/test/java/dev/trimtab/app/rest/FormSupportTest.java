package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.Tls;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.eclipse.jgit.api.Git;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What forms ask the server before anything is committed: connection tests, previews of dials, free values and nodes. */
@Tag("rare")
final class FormSupportTest {

    private static final String NONE = "{'operations': []}";
    private static final String SYSTEM = "/api/v1/targets/system/data?path=/system";
    private static final String ACCESS = "/system/targets/target[name=acme]/adapter-access";
    private static final String SERIES = """
            {"status": "success", "data": {"resultType": "vector", "result": [{"metric": {"enterprise": "acme"}, "value": [0, "7"]}]}}""";

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private RestFixture rest;
    private HttpServer other;
    private String host;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        rest = AllFeatures.rest(folder);
        other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                calls.add(path);
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(path.matches("/\\d+") ? Integer.parseInt(path.substring(1)) : 200, 0);
                exchange.getResponseBody()
                        .write((path.equals("/page") ? "<html>" : SERIES).getBytes(StandardCharsets.UTF_8));
            }
        });
        other.start();
        host = "127.0.0.1:" + other.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        other.stop(0);
        rest.close();
    }

    @Test
    void connectionTestCallsOnlyWhatTheListHasAndWantsJson() {
        assertThat(test("/200", NONE)).startsWith("not-tried").contains("adapter-access/host");
        assertThat(calls).isEmpty();

        assertThat(test("/200", allowing())).isEqualTo("ok " + host + " answers.");
        assertThat(test("/302", allowing())).endsWith("the status 302.");
        assertThat(test("/401", allowing())).startsWith("unclear").contains("wants a login");
        assertThat(test("/503", allowing())).startsWith("failed");
        assertThat(test("/page", allowing())).startsWith("unclear").contains("not with JSON");
        assertThat(calls).containsExactly("/200", "/302", "/401", "/503", "/page");
        assertThat(test("/200", NONE)).as("nothing was kept").startsWith("not-tried");
    }

    @Test
    void connectionTestSendsOnlyListedCredentialsAndNoneWithoutTls() {
        rest.put(SYSTEM + "/credentials/credential%5Bname=lab%5D/files", "{'token': 'sesame'}");

        assertThat(test("&protocol=kubernetes&credentials=lab", allowing())).contains("adapter-access/credentials");
        assertThat(test(
                        "&protocol=kubernetes&credentials=lab",
                        update(ACCESS, "{'host': ['" + host + "'], 'credentials': ['lab']}")))
                .startsWith("not-tried")
                .contains("needs https");
        assertThat(calls).isEmpty();
    }

    @Test
    void connectionTestLogsInWithCredentialsThatAreNotCommittedYet() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        String certificate = certificate(pair);
        var key = CertifiedKey.of(file(certificate), file(pem(new JcaPKCS8Generator(pair.getPrivate(), null))));
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(
                new HttpsConfigurator(Tls.DEFAULT.showing(key).context()));
        https.createContext("/", exchange -> {
            try (exchange) {
                boolean isKnown =
                        "Bearer sesame".equals(exchange.getRequestHeaders().getFirst("Authorization"));
                calls.add(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(isKnown ? 200 : 401, 0);
                exchange.getResponseBody()
                        .write("{\"kind\": \"APIVersions\", \"gitVersion\": \"v1\"}".getBytes(StandardCharsets.UTF_8));
            }
        });
        https.start();
        try {
            String at = "127.0.0.1:" + https.getAddress().getPort();
            String ca = "'ca.crt': " + new TextNode(certificate);

            String url = "&url=https://" + at;
            String kubeconfig = "'kubeconfig': "
                    + new TextNode("""
                    contexts: [{name: a, context: {cluster: a, user: a}}]
                    clusters: [{name: a, cluster: {server: "https://%s", certificate-authority-data: %s}}]
                    users: [{name: a, user: {token: sesame}}]
                    """.formatted(
                            at, Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.UTF_8))));

            assertThat(logIn(at, url, "'token': 'sesame'"))
                    .startsWith("not-tried")
                    .contains("its CA certificate");
            assertThat(logIn(host, "", kubeconfig)).startsWith("not-tried " + at + " is not allowed");
            assertThat(calls).isEmpty();
            assertThat(logIn(at, url, ca + ", 'token': 'sesame'"))
                    .startsWith("ok")
                    .endsWith("accepts the credentials.");
            assertThat(logIn(at, "", kubeconfig)).startsWith("ok").endsWith("accepts the credentials.");
            assertThat(logIn(at, url, ca + ", 'token': 'other'"))
                    .startsWith("failed")
                    .contains("401");
            assertThat(test("&protocol=kubernetes", allowing()))
                    .startsWith("failed")
                    .contains("is no Kubernetes API server");
        } finally {
            https.stop(0);
        }
    }

    private String logIn(String allowed, String url, String files) {
        String body = update("/system", """
                {'credentials': {'credential': [{'name': 'lab', 'files': {%s}}]},
                 'targets': {'target': [{'name': 'acme', 'adapter-access': {'host': ['%s'], 'credentials': ['lab']}}]}}""".formatted(files, allowed));
        return ask("acme", "protocol=kubernetes&credentials=lab" + url, body);
    }

    @Test
    void connectionTestReadsARepositoryThatIsListedOrConfigured(@TempDir Path folder) throws Exception {
        String query = "protocol=git&url=" + folder;
        String listed = update(ACCESS, "{'repository': ['" + folder + "']}");

        assertThat(ask("acme", query, listed)).startsWith("failed");
        try (Git git = Git.init()
                .setDirectory(folder.toFile())
                .setInitialBranch("work")
                .call()) {
            assertThat(ask("acme", query, listed)).startsWith("unclear");
            git.commit().setMessage("First").setSign(false).call();
        }
        assertThat(ask("acme", query, listed)).startsWith("ok");
        assertThat(ask("acme", query, NONE)).startsWith("not-tried").contains("adapter-access/repository");
        assertThat(ask("system", query, repository(folder.toString()))).startsWith("ok");
        assertThat(ask("system", query, NONE)).startsWith("not-tried");
    }

    @Test
    void connectionTestSendsARepositoryNoCredentialsOfAnother() {
        rest.put(SYSTEM + "/credentials/credential%5Bname=lab%5D/files", "{'token': 'sesame'}");
        String url = "https://" + host + "/a.git";
        String query = "protocol=git&credentials=lab&url=";

        assertThat(ask("system", query + url, repository(url)))
                .startsWith("not-tried")
                .contains("no repository");
        assertThat(ask("acme", query + url, update(ACCESS, "{'repository': ['" + url + "']}")))
                .startsWith("not-tried")
                .contains("adapter-access/credentials");
        assertThat(ask("acme", query + "http://" + host + "/a.git", NONE)).contains("only over HTTPS and SSH");
    }

    @Test
    void connectionTestAsksTheDeviceOfANewTarget() throws IOException {
        var refusal = new AtomicReference<Status>(Status.OK);
        var device = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new gNMIGrpc.gNMIImplBase() {
                    @Override
                    public void capabilities(CapabilityRequest request, StreamObserver<CapabilityResponse> answer) {
                        if (refusal.get().isOk()) {
                            answer.onNext(CapabilityResponse.getDefaultInstance());
                            answer.onCompleted();
                        } else {
                            answer.onError(refusal.get().asException());
                        }
                    }
                })
                .build()
                .start();
        try {
            assertThat(ask("new", "protocol=gnmi", device(device.getPort(), false)))
                    .startsWith("ok");
            assertThat(ask("new", "protocol=gnmi", device(device.getPort(), true)))
                    .startsWith("failed")
                    .contains("does not speak TLS");
            assertThat(ask("new", "protocol=gnmi&backend=other", device(device.getPort(), false)))
                    .startsWith("not-tried");
            assertThat(ask("new", "protocol=gnmi", NONE)).startsWith("not-tried");
            refusal.set(Status.UNAUTHENTICATED);
            assertThat(ask("new", "protocol=gnmi", device(device.getPort(), false)))
                    .startsWith("failed")
                    .contains("refuses the login");
        } finally {
            device.shutdownNow();
        }
    }

    private static String device(int port, boolean tls) {
        return update(
                "/system/targets/target[name=new]",
                "{'model': 'aether', 'version': '2.1.0', 'connection': {'address': '127.0.0.1', 'port': " + port
                        + ", 'tls': " + tls + "}}");
    }

    private static String repository(String url) {
        return update(
                "/system/git/repository[name=config]", "{'url': '" + url + "', 'target': ['acme'], 'write-back': {}}");
    }

    private static String certificate(KeyPair pair) throws Exception {
        var name = new X500Name("CN=test");
        Instant now = Instant.now();
        return pem(new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now.minusSeconds(60)),
                        Date.from(now.plusSeconds(86_400)),
                        name,
                        pair.getPublic())
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
    }

    private static String pem(Object object) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }

    private static CredentialFile file(String text) {
        return new CredentialFile("test", text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void connectionTestTakesOnlyPlainHttpAddresses() {
        for (String url : List.of(
                "",
                "http://" + host + "&credentials=lab",
                "http://" + host + "&protocol=gnmi",
                "http://" + host + "&protocol=other",
                "ftp://" + host,
                "http://user:secret@" + host,
                "http://" + host + "/" + "x".repeat(2048))) {
            assertThat(rest.post("/api/v1/targets/acme/connection-test?url=" + url, allowing())
                            .status())
                    .isEqualTo(400);
        }
        assertThat(calls).isEmpty();
    }

    @Test
    void changesThatNeedASecondPersonOpenNothing() {
        Answer rule = rest.put(
                SYSTEM + "/approvals/rule%5Bname=all%5D",
                "{'name': 'all', 'target': ['system'], 'approver-group': ['board']}");
        assertThat(rule.status()).as(rule.text()).isEqualTo(201);

        assertThat(test("/200", allowing())).startsWith("not-tried").contains("before others have accepted");
        assertThat(ask("new", "protocol=gnmi", device(other.getAddress().getPort(), false)))
                .startsWith("not-tried");
        String url = "http://" + host + "/a.git";
        String device = "{'address': '127.0.0.1', 'port': " + other.getAddress().getPort();
        assertThat(rest.post("/api/v1/netconf/host-key", device + "}").status()).isEqualTo(403);
        assertThat(rest.post("/api/v1/netconf/model", device + ", 'credentials': 'lab'}")
                        .status())
                .isEqualTo(403);
        assertThat(ask("system", "protocol=git&url=" + url, repository(url))).startsWith("not-tried");
        Answer invalid = rest.post(
                "/api/v1/targets/system/connection-test?protocol=git&url=" + url,
                update("/system/git/repository[name=config]", "{'url': '" + url + "'}"));
        assertThat(invalid.status()).as(invalid.text()).isEqualTo(422);
        assertThat(preview("/site/slice/measured/uplink").json().path("error").asText())
                .contains("before others have accepted");
        assertThat(calls).isEmpty();
    }

    @Test
    void previewShowsTheSeriesOfADialThatIsNotCommitted() {
        JsonNode preview = preview("/site/slice/measured/uplink").json();

        assertThat(preview.path("query").asText()).isEqualTo("up{enterprise!=\"\"}");
        assertThat(preview.at("/series/0/labels").asText()).isEqualTo("enterprise=acme");
        assertThat(preview.at("/series/0/value").asInt()).isEqualTo(7);
        assertThat(preview("/site/slice/sst").status()).isEqualTo(422);
        assertThat(rest.post("/api/v1/dials/absent/preview", NONE).status()).isEqualTo(404);
    }

    @Test
    void nodesAreFoundByWordsAndKind() {
        String nodes = "/api/v1/models/aether/2.1.0/nodes?";

        JsonNode found = rest.get(nodes + "kind=measurement&q=slice+uplink").json();

        assertThat(found.findValuesAsText("path")).containsExactly("/site/slice/measured/uplink");
        assertThat(found.at("/nodes/0/keys").toString()).isEqualTo("[\"/site/site-id\",\"/site/slice/slice-id\"]");
        assertThat(rest.get(nodes + "limit=1").json().path("more").asBoolean()).isTrue();
        for (String wrong : List.of("kind=other", "limit=1001", "q=" + "a+".repeat(11))) {
            assertThat(rest.get(nodes + wrong).status()).as(wrong).isEqualTo(400);
        }
    }

    @Test
    void triedValueIsOfALeaf() {
        String tried = "/api/v1/targets/acme/tried-value?path=/traffic-class%5Btraffic-class-id=x%5D";
        String body =
                "{'operations': [{'operation': 'update', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=x]/qci', 'value': 5}]}";

        assertThat(rest.post(tried + "/qci", body).json().path("value").asInt()).isEqualTo(5);
        assertThat(rest.post(tried, body).status()).isEqualTo(400);
        assertThat(rest.post(tried + "/qci", NONE).status()).isEqualTo(404);
    }

    private String test(String path, String body) {
        return ask("acme", "url=http://" + host + path, body);
    }

    private String ask(String target, String query, String body) {
        Answer answer = rest.post("/api/v1/targets/" + target + "/connection-test?" + query, body);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.json().path("outcome").asText() + " "
                + answer.json().path("message").asText();
    }

    private Answer preview(String leaf) {
        String dial = "{'name': 'one', 'model': 'aether', 'path': '" + leaf + "', 'query': 'up{$labels}'}";
        return rest.post(
                "/api/v1/dials/one/preview",
                update("/system/telemetry", "{'prometheus': {'url': 'http://" + host + "'}, 'dial': [" + dial + "]}"));
    }

    private String allowing() {
        return update(ACCESS, "{'host': ['" + host + "']}");
    }

    private static String update(String path, String value) {
        return "{'operations': [{'operation': 'update', 'target': 'system', 'path': '" + path + "', 'value': " + value
                + "}]}";
    }
}
