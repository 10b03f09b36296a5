package dev.trimtab.typed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** Connects a generated client, and explains its failures. */
public final class Connections {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Longer than the longest wait for backends. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(6);

    private Connections() {}

    /** From TRIMTAB_SERVER (one URL), TRIMTAB_TOKEN and, optionally, TRIMTAB_CA_FILE. */
    public static ApiClient fromEnvironment() throws ApiException {
        String server =
                variable("TRIMTAB_SERVER", "https?://[\\w.:/\\[\\]-]+", "one URL, such as https://trimtab.example.org");
        String token = variable("TRIMTAB_TOKEN", "[!-~]+", "the token of a service account");
        String authorities = System.getenv().getOrDefault("TRIMTAB_CA_FILE", "");
        HttpClient.Builder http = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
        if (!authorities.isEmpty()) {
            http.sslContext(trusting(Path.of(authorities)));
        }
        return new ApiClient(http, ApiClient.createDefaultObjectMapper(), server.replaceAll("/+$", ""))
                .setReadTimeout(READ_TIMEOUT)
                .setRequestInterceptor(request -> request.setHeader("Authorization", "Bearer " + token));
    }

    /** One sentence for people. */
    public static String explain(ApiException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof SSLException) {
            return "the server's certificate is not trusted or is for another name, or the server has no TLS:"
                    + " check TRIMTAB_SERVER and TRIMTAB_CA_FILE";
        }
        if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return "no server answers at TRIMTAB_SERVER, and nothing is changed";
        }
        if (cause instanceof HttpTimeoutException) {
            return "the server has not answered in time, so the outcome is not known";
        }
        if (cause != null) {
            return "there is no valid HTTP answer, so the outcome is not known:"
                    + " check the scheme and port of TRIMTAB_SERVER, and that the server still runs";
        }
        if (failure.getResponseHeaders() == null) {
            return failure.getMessage();
        }
        return (failure.getCode() == 401 ? "the server does not accept TRIMTAB_TOKEN: " : "") + detail(failure);
    }

    private static String detail(ApiException refusal) {
        String foreign = "the answer with status " + refusal.getCode() + " is not from Trimtab: check TRIMTAB_SERVER";
        try {
            return new ObjectMapper()
                    .readTree(String.valueOf(refusal.getResponseBody()))
                    .path("detail")
                    .asText(foreign);
        } catch (JsonProcessingException e) {
            return foreign;
        }
    }

    private static String variable(String name, String pattern, String meaning) throws ApiException {
        String value = System.getenv().getOrDefault(name, "").strip();
        if (!value.matches(pattern)) {
            throw new ApiException("set " + name + " to " + meaning);
        }
        return value;
    }

    private static SSLContext trusting(Path file) throws ApiException {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls;
        } catch (IOException | GeneralSecurityException e) {
            throw new ApiException("TRIMTAB_CA_FILE is no readable PEM file of certificates: " + file);
        }
    }
}
