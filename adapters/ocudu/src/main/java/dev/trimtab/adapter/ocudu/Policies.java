package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.util.Locale;
import java.util.stream.Stream;

/** The policies of the command {@code rrm_policy_ratio_set}. One policy is the shares of one slice, and replaces those before it. */
final class Policies {
    static final ObjectKind KIND = new ObjectKind(1, "radio shares", false);
    static final String MIN = "min_prb_policy_ratio";
    static final String MAX = "max_prb_policy_ratio";
    static final int WHOLE = 100;

    private Policies() {}

    /** A base station knows a slice by these three. */
    static String name(String plmn, int sst, int sd) {
        return String.format(Locale.ROOT, "%s-%02x-%06x", plmn, sst, sd);
    }

    /** A policy for the slice of this {@link #name}. It has both shares: a base station sets them together. */
    static ObjectNode of(String name, int min, int max) {
        String[] parts = name.split("-", 3);
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("resourceType", "PRB");
        policy.putArray("rRMPolicyMemberList")
                .addObject()
                .put("plmn", parts[0])
                .put("sst", Integer.parseInt(parts[1], 16))
                .put("sd", Integer.parseInt(parts[2], 16));
        return policy.put(MIN, min).put(MAX, max);
    }

    /** No command deletes a policy; this one reserves nothing and limits nothing. */
    static ObjectNode neutral(String name) {
        return of(name, 0, WHOLE);
    }

    /** The sum of the minimum shares. */
    static int reserved(Stream<? extends JsonNode> policies) {
        return policies.mapToInt(policy -> policy.path(MIN).asInt()).sum();
    }
}
