package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.RefusedException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Logs somebody in who confirms it in a browser, on any machine. */
public record DeviceLogin(ApiClient api, PrintWriter screen, Consumer<Duration> sleep) {
    /** What the interval grows by when the provider says {@code slow_down}. Source: RFC 8628, section 3.5. */
    private static final Duration SLOWER = Duration.ofSeconds(5);

    /** The server or the provider is busy, while a person may be confirming. */
    private static final Set<Integer> LATER = Set.of(429, 503);

    DeviceLogin(ApiClient api, PrintWriter screen) {
        this(api, screen, DeviceLogin::pause);
    }

    /** The token and the name; empty if the server has no identity provider, or that is down. */
    public Optional<JsonNode> logIn() {
        boolean hasProvider = api.send(ApiRequest.get("/api/v1/login"))
                .body()
                .path("provider")
                .asBoolean();
        return hasProvider ? begin().map(this::awaitConfirmation) : Optional.empty();
    }

    private Optional<JsonNode> begin() {
        try {
            return Optional.of(
                    api.send(new ApiRequest("POST", "/api/v1/oidc/device")).body());
        } catch (RefusedException e) {
            if (e.problem().status() != 503) {
                throw e;
            }
            screen.println(
                    "The identity provider does not answer. Users of the server itself can log in with their password.");
            screen.flush();
            return Optional.empty();
        }
    }

    /** Says what to do and waits until it is done. */
    private JsonNode awaitConfirmation(JsonNode begun) {
        screen.println("Open " + Plain.of(begun.path("complete-address")));
        screen.println("in a browser, and check that it shows the code " + Plain.of(begun.path("code")));
        screen.flush();
        var confirmed = new ApiRequest("POST", "/api/v1/oidc/token")
                .body(Json.object().put("request", begun.path("request").asText()));
        Duration pause = Duration.ofSeconds(Math.max(1, begun.path("interval").asLong()));
        while (true) {
            sleep.accept(pause);
            try {
                Answer answer = api.send(confirmed);
                if (answer.status() == 200) {
                    return answer.body();
                }
                if (answer.body().path("slow-down").asBoolean()) {
                    pause = pause.plus(SLOWER);
                }
            } catch (RefusedException e) {
                if (!LATER.contains(e.problem().status())) {
                    throw e; // the person refused, or too much time has passed
                }
            }
        }
    }

    private static void pause(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswerException("interrupted before the login was confirmed", e);
        }
    }
}
