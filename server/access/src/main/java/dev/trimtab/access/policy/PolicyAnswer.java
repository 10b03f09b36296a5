package dev.trimtab.access.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Grant;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PathRule.Effect;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads the policy's decision document. Anything but its exact form is a failure, never a permission. */
final class PolicyAnswer {
    private PolicyAnswer() {}

    /** @throws IllegalArgumentException for any other document */
    static PolicyDecision read(JsonNode answer) {
        JsonNode grants = answer.path("grants");
        if (!grants.isArray()) {
            throw wrong(answer);
        }
        Set<Grant> all = new LinkedHashSet<>(); // two permissions of a role may grant the same
        for (JsonNode grant : grants) {
            all.add(new Grant(text(grant, "role"), text(grant, "through"), rules(grant.path("rules"))));
        }
        return PolicyDecision.of(List.copyOf(all));
    }

    private static List<PathRule> rules(JsonNode rules) {
        if (!rules.isArray()) {
            throw wrong(rules);
        }
        List<PathRule> all = new ArrayList<>(rules.size());
        for (JsonNode rule : rules) {
            Effect effect = switch (text(rule, "effect")) {
                case "allow" -> Effect.ALLOW;
                case "deny" -> Effect.DENY;
                default -> throw wrong(rule);
            };
            all.add(new PathRule(effect, Path.parse(text(rule, "path"))));
        }
        return all;
    }

    private static String text(JsonNode object, String member) {
        if (!object.path(member).isTextual()) {
            throw wrong(object);
        }
        return object.path(member).textValue();
    }

    private static IllegalArgumentException wrong(Object part) {
        return new IllegalArgumentException("the policy's answer has not the form of a decision: " + part);
    }
}
