package dev.trimtab.feature.rollouts.health;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.core.target.Selector;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of the comparison: {@code gate/health} of a policy, or {@code verify} of a request.
 *
 * @param watch a selector; empty for none
 * @param maxLoss in percent, of the entries that come and go
 */
public record HealthGate(Duration settle, String watch, List<String> expected, int maxLoss) {
    public static final String LOGIN = "login";
    public static final String WRITE = "write";

    /** The name of the loss of the change itself at a device. */
    static final String DRIFT = "drift";

    /** The name of a changed value that is not in effect. */
    static final String STATE = "state";

    /** The name of a fall to no routes. */
    static final String ROUTES = "routes";

    /** The losses that a user expects by name, beside alarms and compliance rules. */
    public static final List<String> NAMES = List.of(LOGIN, WRITE, DRIFT, STATE, ROUTES);

    private static final int SETTLE_SECONDS = 30;
    private static final int SETTLE_SECONDS_MAX = 3600;
    private static final int LOSS_PERCENT = 10;
    private static final int EXPECTED_MAX = 100;
    private static final int TEXT_MAX = 1024;
    private static final List<String> MEMBERS = List.of("settle", "watch", "expect-loss", "max-loss");

    /** Reads the settings, or refuses them as {@code Malformed}. */
    public static HealthGate of(JsonNode json) {
        if (!json.isObject() || !json.propertyStream().map(Map.Entry::getKey).allMatch(MEMBERS::contains)) {
            throw Json.malformed("'verify' is an object, which may have " + String.join(", ", MEMBERS));
        }
        JsonNode expected = json.path("expect-loss");
        if (!expected.isMissingNode() && (!expected.isArray() || expected.size() > EXPECTED_MAX)) {
            throw Json.malformed("'expect-loss' is a list of up to " + EXPECTED_MAX + " texts");
        }
        var gate = new HealthGate(
                Duration.ofSeconds(number(json, "settle", 1, SETTLE_SECONDS_MAX, SETTLE_SECONDS)),
                json.has("watch") ? text("watch", json.path("watch")) : "",
                expected.valueStream().map(one -> text("expect-loss", one)).toList(),
                number(json, "max-loss", 0, 100, LOSS_PERCENT));
        var _ = gate.expectedPaths();
        if (!gate.watch.isEmpty()) {
            var _ = Selector.parse(gate.watch);
        }
        return gate;
    }

    private static int number(JsonNode json, String name, int min, int max, int otherwise) {
        JsonNode value = json.path(name);
        if (!value.isMissingNode() && !(value.isInt() && value.asInt() >= min && value.asInt() <= max)) {
            throw Json.malformed("'" + name + "' is a number from " + min + " to " + max + ", not " + value);
        }
        return value.asInt(otherwise);
    }

    private static String text(String name, JsonNode value) {
        if (!value.isTextual() || value.asText().isBlank() || value.asText().length() > TEXT_MAX) {
            throw Json.malformed("'" + name + "' takes texts of 1 to " + TEXT_MAX + " characters");
        }
        return value.asText();
    }

    /** The expected losses that are places. Each stands for all below it, at any target. */
    List<Path> expectedPaths() {
        return expected.stream()
                .filter(one -> one.startsWith("/"))
                .map(one -> Query.path("expect-loss", one))
                .toList();
    }

    public boolean expectsLostLogin() {
        return expected.contains(LOGIN);
    }
}
