package dev.trimtab.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.TlsFiles;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a server with TLS that asks for a certificate; one self-signed certificate serves both sides. */
class TlsFilesTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    private static Path folder;

    private static Path certificate;
    private static Path key;
    private static HttpsServer server;

    @BeforeAll
    static void start() throws Exception {
        Path store = folder.resolve("store.p12");
        String arguments =
                "-genkeypair -keyalg EC -alias a -dname CN=a -ext SAN=IP:127.0.0.1 -storepass changeit -keystore "
                        + store;
        assertThat(new ProcessBuilder(("%s/bin/keytool " + arguments)
                                .formatted(System.getProperty("java.home"))
                                .split(" "))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor())
                .isZero();
        KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD);
        certificate = pem("CERTIFICATE", keys.getCertificate("a").getEncoded());
        key = pem("PRIVATE KEY", keys.getKey("a", PASSWORD).getEncoded());
        server = server();
    }

    private static Path pem(String label, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(
                folder.resolve(label.replace(' ', '-') + ".pem"),
                "-----BEGIN %s-----%n%s%n-----END %1$s-----%n".formatted(label, text));
    }

    private static HttpsServer server() throws IOException {
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(new TlsFiles(certificate, certificate, key).context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                var tls = getSSLContext().getDefaultSSLParameters();
                tls.setNeedClientAuth(true);
                parameters.setSSLParameters(tls);
            }
        });
        https.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        https.start();
        return https;
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static Answer ask(TlsFiles files) {
        URI address = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
        try (var api = new ApiClient(address, "", files)) {
            return api.send(ApiRequest.get("/"));
        }
    }

    @Test
    void serverOfAnAuthorityOfTheirOwnIsReachedWithACertificate() {
        assertThat(ask(new TlsFiles(certificate, certificate, key)).status()).isEqualTo(204);
    }

    @Test
    void serverThatNobodyTrustsIsNotReached() {
        assertThatExceptionOfType(NoAnswerException.class)
                .isThrownBy(() -> ask(TlsFiles.NONE))
                .withMessageStartingWith("no secure connection");
    }

    @Test
    void clientWithoutACertificateIsNotLetIn() {
        assertThatExceptionOfType(NoAnswerException.class).isThrownBy(() -> ask(new TlsFiles(certificate, null, null)));
    }

    @Test
    void filesWithSomethingElseAreNamed() throws GeneralSecurityException {
        assertThatExceptionOfType(WrongInputException.class)
                .isThrownBy(() -> new TlsFiles(key, null, null).context())
                .withMessageContaining("PRIVATE-KEY.pem has something other");
        assertThatExceptionOfType(WrongInputException.class)
                .isThrownBy(() -> new TlsFiles(certificate, certificate, certificate).context())
                .withMessageContaining("CERTIFICATE.pem has no private key");
        assertThatExceptionOfType(WrongInputException.class)
                .isThrownBy(() -> new TlsFiles(folder.resolve("none"), null, null).context())
                .withMessageContaining("none");
    }
}
