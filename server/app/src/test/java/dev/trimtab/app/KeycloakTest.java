package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.oidc.OpenIdConnect;
import dev.trimtab.app.RunningServer.Answer;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.testing.Needs;
import io.grpc.Status.Code;
import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People of an LDAP server sign in through a real Keycloak, with the realm of deploy/keycloak. Olga is an administrator, Paul is not. */
@Tag("thorough")
@Needs("keycloak")
class KeycloakTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
    private static final Pattern HIDDEN =
            Pattern.compile("<input type=\"hidden\" name=\"([^\"]+)\"(?: id=\"[^\"]*\")? value=\"([^\"]*)\"");

    private static Process keycloak;
    private static RunningServer server;
    private static String here;
    private static String provider;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        here = "http://127.0.0.1:" + freePort();
        int port = freePort();
        provider = "http://127.0.0.1:" + port;
        keycloak = new ProcessBuilder(ROOT.resolve("test/tools/keycloak.sh").toString(), Integer.toString(port), here)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String issuer = keycloak.inputReader().readLine().replace("issuer ", "");
        Path secret = Files.writeString(folder.resolve("secret"), "secret\n");
        server = new RunningServer(
                folder,
                Map.of(
                        "rest-port",
                        here.substring(here.lastIndexOf(':') + 1),
                        "oidc-issuer",
                        issuer,
                        "oidc-client-secret",
                        secret.toString()));
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.close();
        }
        if (keycloak != null) {
            keycloak.destroy();
            keycloak.waitFor(10, TimeUnit.SECONDS);
        }
    }

    /** A browser with its cookies, and no scripts. */
    private static final class Browser implements AutoCloseable {
        private final HttpClient http = HttpClient.newBuilder()
                .cookieHandler(new CookieManager(null, Browser::accept))
                .followRedirects(Redirect.NORMAL)
                .build();

        /** Browsers send secure cookies to this machine without TLS, too. */
        private static boolean accept(URI from, HttpCookie cookie) {
            cookie.setSecure(false);
            return true;
        }

        HttpResponse<String> open(String address) throws Exception {
            return http.send(HttpRequest.newBuilder(URI.create(address)).build(), BodyHandlers.ofString());
        }

        /** Fills in the form of a page and sends it. */
        HttpResponse<String> submit(HttpResponse<String> page, Map<String, String> fields) throws Exception {
            Matcher form = FORM.matcher(page.body());
            assertThat(form.find()).as(page.body()).isTrue();
            StringBuilder body = new StringBuilder(form(fields));
            Matcher hidden = HIDDEN.matcher(page.body());
            while (hidden.find()) {
                body.append('&').append(form(Map.of(hidden.group(1), hidden.group(2))));
            }
            URI action = page.uri().resolve(form.group(1).replace("&amp;", "&"));
            return http.send(post(action, body.toString()), BodyHandlers.ofString());
        }

        HttpResponse<String> signIn(HttpResponse<String> page, String name, String password) throws Exception {
            return submit(page, Map.of("username", name, "password", password));
        }

        HttpResponse<String> allow(HttpResponse<String> consent) throws Exception {
            return open(consent.body().replaceFirst("(?s).*href=\"([^\"]+)\">Allow<.*", "$1"));
        }

        @Override
        public void close() {
            http.close();
        }
    }

    private static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static HttpRequest post(URI address, String form) {
        return HttpRequest.newBuilder(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form))
                .build();
    }

    @Test
    void personOfTheDirectorySignsInWithABrowserAndHasTheRightsOfTheirGroups() throws Exception {
        try (var olga = new Browser();
                var paul = new Browser()) {
            var page = olga.signIn(olga.open(here + "/api/v1/oidc/login?to=/targets"), "olga", "aglo");
            paul.signIn(paul.open(here + "/api/v1/oidc/login"), "paul", "luap");

            assertThat(page.uri()).hasToString(here + "/portal/targets");
            assertThat(JSON.readValue(olga.open(here + "/api/v1/me").body(), ObjectNode.class)
                            .remove(List.of("features", "refusedSettings")))
                    .isEqualTo(JSON.readTree("{\"name\": \"olga\", \"groups\": [\"administrator\", \"staff\"]}"));
            assertThat(olga.open(here + "/api/v1/targets/system").statusCode()).isEqualTo(200);
            assertThat(paul.open(here + "/api/v1/targets/system").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void signInThatAnotherBrowserBeganIsRefused() throws Exception {
        try (var olga = new Browser();
                var other = new Browser()) {
            var page = olga.open(here + "/api/v1/oidc/login");
            var state = page.uri().getQuery().replaceFirst(".*state=([^&]+).*", "$1");

            var answer = other.open(here + "/api/v1/oidc/callback?code=x&state=" + state);

            assertThat(answer.uri()).hasToString(here + "/portal/login?failed=refused");
            assertThat(other.open(here + "/api/v1/me").statusCode()).isEqualTo(401);
        }
    }

    @Test
    void loginIsConfirmedOnAnotherDevice() throws Exception {
        JsonNode begun = server.sendWith("", "POST", "/api/v1/oidc/device", "").body();
        String request = "{'request': '" + begun.path("request").asText() + "'}";
        assertThat(server.sendWith("", "POST", "/api/v1/oidc/token", request).status())
                .isEqualTo(202);

        try (var browser = new Browser()) {
            var consent =
                    browser.signIn(browser.open(begun.path("complete-address").asText()), "olga", "aglo");
            browser.submit(consent, Map.of("accept", "Yes"));
        }

        Answer answer = await().pollInterval(
                        Duration.ofSeconds(begun.path("interval").asLong()))
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> server.sendWith("", "POST", "/api/v1/oidc/token", request),
                        given -> given.status() == 200);
        assertThat(answer.body().path("name").asText()).isEqualTo("olga");
        String token = answer.body().path("token").asText();
        assertThat(GnmiProbe.get(server.gnmiPort(), token)).isEqualTo(Code.OK);
    }

    @Test
    void commandLogsInThroughTheBrowserAndItsCodeIsValidOnce(@TempDir Path folder) throws Exception {
        var command = new ProcessBuilder(ROOT.resolve("trimtab").toString(), "login", "--browser", "--server", here);
        command.environment()
                .put("TRIMTAB_SESSION", folder.resolve("session.json").toString());
        Process login = command.start();
        try (var browser = new Browser()) {
            String address = login.errorReader()
                    .lines()
                    .filter(line -> line.startsWith("http"))
                    .findFirst()
                    .orElseThrow();

            assertThat(browser.allow(browser.signIn(browser.open(address), "olga", "aglo"))
                            .body())
                    .startsWith("You are logged in");
            assertThat(login.waitFor()).isZero();
            assertThat(login.inputReader().readLine()).endsWith("as olga");
            assertThat(rest(JSON.readTree(folder.resolve("session.json").toFile())
                            .findPath("token")
                            .asText()))
                    .isEqualTo(200);
        } finally {
            login.destroy();
        }
        assertThat(redeemTwice()).containsExactly(200, 401);
    }

    /** Plays the command, with the verifier and the challenge of RFC 7636, appendix B. */
    private static List<Integer> redeemTwice() throws Exception {
        HttpServer command = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        command.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        command.start();
        try (var browser = new Browser()) {
            var page =
                    browser.open(here + "/api/v1/oidc/login?challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&port="
                            + command.getAddress().getPort());
            String code = browser.allow(browser.signIn(page, "olga", "aglo"))
                    .uri()
                    .getQuery()
                    .replace("code=", "");
            String request = "{'request': '" + code + "', 'verifier': 'dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk'}";
            return Stream.generate(() -> server.sendWith("", "POST", "/api/v1/oidc/token", request)
                            .status())
                    .limit(2)
                    .toList();
        } finally {
            command.stop(0);
        }
    }

    @Test
    void accessTokensOfKeycloakAreAcceptedAtBothEdgesIfTheyAreForThisServer() throws Exception {
        addClient("script", true);
        addClient("other", false);
        String olga = accessToken("trimtab", "script", "olga", "aglo");
        String paul = accessToken("trimtab", "script", "paul", "luap");
        String elsewhere = accessToken("trimtab", "other", "olga", "aglo");
        String otherIssuer = accessToken("master", "admin-cli", "admin", "admin");

        assertThat(rest(olga)).isEqualTo(200);
        assertThat(GnmiProbe.get(server.gnmiPort(), olga)).isEqualTo(Code.OK);
        assertThat(rest(paul)).isEqualTo(404);
        assertThat(GnmiProbe.get(server.gnmiPort(), paul)).isEqualTo(Code.NOT_FOUND);
        for (String wrong : new String[] {elsewhere, otherIssuer, olga.substring(0, olga.length() - 8) + "AAAAAAAA"}) {
            assertThat(rest(wrong)).isEqualTo(401);
            assertThat(GnmiProbe.get(server.gnmiPort(), wrong)).isEqualTo(Code.UNAUTHENTICATED);
        }
    }

    @Test
    void clientCredentialsAreOfAProgramAndTheirIdTokenOpensNothing() throws Exception {
        addClient("pipeline", true);
        addClient("wiki", false);
        JsonNode own = tokens("trimtab", "pipeline", "grant_type=client_credentials");
        JsonNode other = tokens("trimtab", "wiki", "grant_type=client_credentials");
        String token = own.required("access_token").asText();

        assertThat(server.sendWith("Bearer " + token, "GET", "/api/v1/me", "")
                        .body()
                        .path("name")
                        .asText())
                .isEqualTo("service-account-pipeline");
        assertThat(GnmiProbe.get(server.gnmiPort(), token)).isEqualTo(Code.NOT_FOUND);
        assertThat(rest(own.required("id_token").asText())).isEqualTo(401);
        assertThat(rest(other.required("access_token").asText())).isEqualTo(401);
        assertThat(isPerson(token)).isFalse();
        assertThat(isPerson(accessToken("trimtab", "pipeline", "olga", "aglo")))
                .as("a script with a password")
                .isFalse();
        try (var browser = new Browser()) {
            String back = form(Map.of("redirect_uri", here + "/api/v1/live"));
            var page = browser.open(provider
                    + "/realms/trimtab/protocol/openid-connect/auth?response_type=code&scope=openid&client_id=pipeline&"
                    + back);
            String code =
                    browser.signIn(page, "olga", "aglo").uri().getRawQuery().replaceFirst(".*(code=[^&]+).*", "$1");
            JsonNode olga = tokens("trimtab", "pipeline", "grant_type=authorization_code&" + code + "&" + back);
            assertThat(isPerson(olga.required("access_token").asText())).isTrue();
        }
    }

    /** With the manual's {@code oidc-person-claim}. */
    private static boolean isPerson(String token) {
        var config = ServerConfig.parse(
                Map.of("oidc-issuer", provider + "/realms/trimtab", "oidc-person-claim", "auth_time"));
        return OpenIdConnect.connect(config.oidc().orElseThrow(), OutboundProxy.NONE, InstantSource.system())
                .on(ConfigStore.inMemory())
                .verifiers()
                .getLast()
                .verify(new Credentials.Bearer(token))
                .orElseThrow()
                .principal()
                .isPerson();
    }

    private static int rest(String token) {
        return server.sendWith("Bearer " + token, "GET", "/api/v1/targets/system", "")
                .status();
    }

    /** A client with which a test gets tokens; with the claims of Trimtab's own if they are for Trimtab. */
    private static void addClient(String name, boolean isForTrimtab) throws Exception {
        ObjectNode client = JSON.createObjectNode()
                .put("clientId", name)
                .put("secret", "secret")
                .put("serviceAccountsEnabled", true)
                .put("directAccessGrantsEnabled", true);
        client.putArray("redirectUris").add(here + "/api/v1/live");
        if (isForTrimtab) {
            JsonNode realm = JSON.readTree(
                    ROOT.resolve("deploy/keycloak/trimtab-realm.json").toFile());
            client.set("protocolMappers", realm.at("/clients/0/protocolMappers"));
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(provider + "/admin/realms/trimtab/clients"))
                .header("Authorization", "Bearer " + accessToken("master", "admin-cli", "admin", "admin"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(client.toString()))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(201);
        }
    }

    private static String accessToken(String realm, String client, String name, String password) throws Exception {
        String grant = form(Map.of("grant_type", "password", "username", name, "password", password));
        return tokens(realm, client, grant).required("access_token").asText();
    }

    private static JsonNode tokens(String realm, String client, String grant) throws Exception {
        URI address = URI.create(provider + "/realms/" + realm + "/protocol/openid-connect/token");
        String form = grant + "&scope=openid&client_secret=secret&client_id=" + client;
        try (HttpClient http = HttpClient.newHttpClient()) {
            String answer =
                    http.send(post(address, form), BodyHandlers.ofString()).body();
            return JSON.readTree(answer);
        }
    }
}
