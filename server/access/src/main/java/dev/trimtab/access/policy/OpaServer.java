package dev.trimtab.access.policy;

import com.bisnode.opa.client.OpaConfiguration;
import com.bisnode.opa.client.query.OpaQueryApi;
import com.bisnode.opa.client.query.OpaQueryClient;
import com.bisnode.opa.client.query.QueryForDocumentRequest;
import com.bisnode.opa.client.rest.OpaRestClient;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Throwables;
import dev.failsafe.CircuitBreaker;
import dev.failsafe.CircuitBreakerOpenException;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.Timeout;
import dev.failsafe.TimeoutExceededException;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks an Open Policy Agent server about rights, and about changes. Thread-safe.
 *
 * <p>After five failures in a row it is left alone for some seconds, so that requests are refused at once and do not wait for it.
 */
public final class OpaServer implements PolicyEngine {
    private static final String DECISION = "trimtab/authz/decision";

    /** Without that parameter, a rule in which a function fails would just not apply. */
    private static final String ADMISSION = "/v1/data/trimtab/admission/decision?strict-builtin-errors=true";

    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final int FAILURES = 5;
    private static final Duration LEFT_ALONE = Duration.ofSeconds(3);
    /** A server that logs its decisions adds their ids to its answers. */
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final HttpClient http;
    private final OpaRestClient client;
    private final OpaQueryApi server;
    private final FailsafeExecutor<JsonNode> guard;

    public OpaServer(OpaSettings settings) {
        http = HttpClients.create(settings.timeout(), settings.tls());
        client = client(settings, http);
        server = new OpaQueryClient(client);
        Timeout<JsonNode> limit =
                Timeout.<JsonNode>builder(settings.timeout()).withInterrupt().build();
        CircuitBreaker<JsonNode> breaker = CircuitBreaker.<JsonNode>builder()
                .withFailureThreshold(FAILURES)
                .withDelay(LEFT_ALONE)
                .build();
        guard = Failsafe.with(breaker, limit);
    }

    private static OpaRestClient client(OpaSettings settings, HttpClient http) {
        return new OpaRestClient(new OpaConfiguration(settings.url().toString()), http, JSON) {
            @Override
            public HttpRequest.Builder getBasicRequestBuilder(String endpoint) {
                HttpRequest.Builder request = super.getBasicRequestBuilder(endpoint);
                settings.token()
                        .ifPresent(file -> request.header(
                                "Authorization",
                                "Bearer " + CredentialFile.read(file).token()));
                return request;
            }
        };
    }

    @Override
    public PolicyDecision decide(String question) {
        return PolicyAnswer.read(guard.get(
                () -> server.queryForDocument(new QueryForDocumentRequest(tree(question), DECISION), JsonNode.class)));
    }

    /** Throws unless the server answers a question about rights. */
    public void probe() {
        var _ = decide(PolicyQuestion.of(
                AccessRules.NONE, new Principal("server", Set.of(), "configuration"), Action.READ, TargetId.SYSTEM));
    }

    /**
     * Evaluates the admission policy, and throws if the server does not answer.
     *
     * @return the server's answer. It has {@code result} if there are rules, and {@code errors} if one of them has failed
     */
    public JsonNode judge(JsonNode input) {
        return guard.get(() -> {
            HttpResponse<byte[]> answer = http.send(
                    client.getBasicRequestBuilder(ADMISSION)
                            .header("Content-Type", "application/json")
                            .POST(client.getJsonBodyPublisher(Map.of("input", input)))
                            .build(),
                    BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX));
            JsonNode body = JSON.readTree(answer.body());
            // A rule that fails on one tenant's value must not open the breaker for all.
            if (answer.statusCode() != 200 && !(answer.statusCode() == 500 && body.has("errors"))) {
                throw new IOException("the answer has the status " + answer.statusCode());
            }
            return body;
        });
    }

    /** Words a failure of {@link #probe} or {@link #judge}. */
    public static String cause(RuntimeException failure) {
        return Throwables.getCausalChain(failure).stream()
                .flatMap(one -> Stream.ofNullable(
                        switch (one) {
                            case TimeoutExceededException _, HttpTimeoutException _ -> "it does not answer in time";
                            case SocketException _, CircuitBreakerOpenException _ -> "it cannot be reached";
                            default -> null;
                        }))
                .findFirst()
                .orElseGet(() -> String.valueOf(Throwables.getRootCause(failure).getMessage()));
    }

    private static JsonNode tree(String question) throws JsonProcessingException {
        return JSON.readTree(question);
    }
}
