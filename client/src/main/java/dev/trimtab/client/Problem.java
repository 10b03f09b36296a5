package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Why the server refused a request (RFC 9457).
 *
 * @param title its kind; empty when the server did not say
 * @param detail sentence for a person; empty when the server did not say
 * @param violations every rule that the change would break
 * @param refusals targets whose backend refused, each with the reason
 * @param conflicts every place that is in the way, where there are several
 * @param document all that the server said, for programs; a missing node when that was no JSON object
 */
public record Problem(
        int status,
        String title,
        String detail,
        List<Violation> violations,
        List<Refusal> refusals,
        List<Conflict> conflicts,
        JsonNode document) {
    private static final int UNAUTHENTICATED = 401;
    private static final int CONFLICT = 409;
    private static final int UNAVAILABLE = 503;
    private static final int OUTCOME_UNKNOWN = 504;

    /**
     * One rule that is broken.
     *
     * @param target empty when the request was for one target only
     * @param value empty when there is none, such as for a missing node
     */
    public record Violation(String target, String path, String value, String rule, String message) {}

    /** A backend has refused the change, for this reason. */
    public record Refusal(String target, String reason) {}

    /** This place conflicts with the change. */
    public record Conflict(String target, String path) {}

    public Problem {
        conflicts = List.copyOf(conflicts);
        violations = List.copyOf(violations);
        refusals = List.copyOf(refusals);
    }

    static Problem read(int status, JsonNode body) {
        List<Violation> violations = new ArrayList<>();
        for (JsonNode each : body.path("violations")) {
            violations.add(new Violation(
                    text(each, "target"),
                    text(each, "path"),
                    text(each, "value"),
                    text(each, "rule"),
                    text(each, "message")));
        }
        List<Refusal> refusals = new ArrayList<>();
        for (JsonNode each : body.path("targets")) {
            if (each.has("reason") && !text(each, "status").equals("applied")) {
                refusals.add(new Refusal(text(each, "target"), text(each, "reason")));
            }
        }
        List<Conflict> conflicts = new ArrayList<>();
        for (JsonNode each : body.path("conflicts")) {
            conflicts.add(new Conflict(text(each, "target"), text(each, "path")));
        }
        return new Problem(
                status,
                text(body, "title"),
                text(body, "detail"),
                violations,
                refusals,
                conflicts,
                body.isObject() ? body : MissingNode.getInstance());
    }

    private static String text(JsonNode json, String name) {
        return json.path(name).asText("");
    }

    public boolean unauthenticated() {
        return status == UNAUTHENTICATED;
    }

    /** Whether another change came first. */
    public boolean conflict() {
        return status == CONFLICT;
    }

    /** Whether the server could not decide, or does not know what became of it. */
    public boolean undecided() {
        return status == UNAVAILABLE || status == OUTCOME_UNKNOWN;
    }
}
