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
import dev.failsafe.CircuitBreaker;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.Timeout;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.core.authz.PolicyDecision;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;

/**
 * Asks an Open Policy Agent server, which has the same policy.
 *
 * <p>After five failures in a row it is left alone for some seconds, so that requests are refused at once and do not wait for it.
 */
final class OpaServer implements PolicyEngine {
    private static final String DECISION = "trimtab/authz/decision";
    private static final int FAILURES = 5;
    private static final Duration LEFT_ALONE = Duration.ofSeconds(3);
    /** A server that logs its decisions adds their ids to its answers. */
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final OpaQueryApi server;
    private final FailsafeExecutor<JsonNode> guard;

    OpaServer(OpaSettings settings) {
        server = new OpaQueryClient(client(settings));
        Timeout<JsonNode> limit =
                Timeout.<JsonNode>builder(settings.timeout()).withInterrupt().build();
        CircuitBreaker<JsonNode> breaker = CircuitBreaker.<JsonNode>builder()
                .withFailureThreshold(FAILURES)
                .withDelay(LEFT_ALONE)
                .build();
        guard = Failsafe.with(breaker, limit);
    }

    private static OpaRestClient client(OpaSettings settings) {
        HttpClient http = HttpClients.create(settings.timeout(), settings.tls());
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

    private static JsonNode tree(String question) throws JsonProcessingException {
        return JSON.readTree(question);
    }
}
