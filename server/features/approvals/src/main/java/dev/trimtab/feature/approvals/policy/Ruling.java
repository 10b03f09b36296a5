package dev.trimtab.feature.approvals.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the policy says about the change of one target. */
record Ruling(List<Violation> denials, List<Write.Approval> approvals) {
    private static final int DENIALS_MAX = 100;
    private static final int APPROVALS_MAX = 20;
    private static final int MESSAGE_MAX = 500;
    private static final int NAME_MAX = 255;

    /**
     * Reads the decision of {@code admission.rego}.
     *
     * @throws IllegalArgumentException for anything but its exact form, which therefore never allows a change
     */
    static Ruling read(TargetId target, JsonNode decision) {
        List<Write.Approval> approvals = elements(decision, "needs_approval")
                .map(one -> new Write.Approval(target, text(one.path("rule"), NAME_MAX, "a rule"), groups(one)))
                .toList();
        if (approvals.size() > APPROVALS_MAX) {
            throw new IllegalArgumentException("'needs_approval' has more than " + APPROVALS_MAX + " elements");
        }
        return new Ruling(
                elements(decision, "deny")
                        .limit(DENIALS_MAX)
                        .map(Ruling::denial)
                        .toList(),
                approvals);
    }

    private static Stream<JsonNode> elements(JsonNode decision, String name) {
        if (!decision.path(name).isArray()) {
            throw new IllegalArgumentException("'" + name + "' is not a set; define it with '" + name + " contains'");
        }
        return decision.path(name).valueStream();
    }

    private static Violation denial(JsonNode one) {
        return new Violation(
                one.has("path") ? Path.parse(one.path("path").asText()) : Path.ROOT,
                "policy",
                null,
                text(one.isTextual() ? one : one.path("message"), MESSAGE_MAX, "a message"),
                "policy-denied");
    }

    private static Set<String> groups(JsonNode one) {
        JsonNode groups = one.path("groups");
        if (!groups.isArray() || groups.isEmpty() || groups.size() > APPROVALS_MAX) {
            throw new IllegalArgumentException(
                    "an element of 'needs_approval' must have 'groups', an array of 1 to " + APPROVALS_MAX + " names");
        }
        return groups.valueStream().map(name -> text(name, NAME_MAX, "a group")).collect(Collectors.toSet());
    }

    private static String text(JsonNode node, int max, String what) {
        if (!node.isTextual() || node.textValue().isBlank()) {
            throw new IllegalArgumentException("an element of 'deny' or 'needs_approval' lacks the text of " + what);
        }
        return Finding.printable(node.textValue(), max);
    }
}
