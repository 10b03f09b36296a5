package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.util.Locale;

/** The policies of the command {@code rrm_policy_ratio_set}. One policy is the shares of one slice, and replaces those before it. */
final class Policies {
    static final ObjectKind KIND = new ObjectKind(1, "radio shares", false);
    static final String MIN = "min_prb_policy_ratio";
    static final String MAX = "max_prb_policy_ratio";
    static final String DEDICATED = "dedicated_ratio";

    private Policies() {}

    /** A base station knows a slice by these three. */
    static String name(String plmn, int sst, int sd) {
        return String.format(Locale.ROOT, "%s-%02x-%06x", plmn, sst, sd);
    }

    /** A policy without shares, for the slice of this {@link #name}. */
    static ObjectNode of(String name) {
        String[] parts = name.split("-", 3);
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("resourceType", "PRB");
        policy.putArray("rRMPolicyMemberList")
                .addObject()
                .put("plmn", parts[0])
                .put("sst", Integer.parseInt(parts[1], 16))
                .put("sd", Integer.parseInt(parts[2], 16));
        return policy;
    }

    /** No command deletes a policy; this one reserves nothing and limits nothing. */
    static ObjectNode neutral(String name) {
        return of(name).put(MIN, 0).put(MAX, 100).put(DEDICATED, 0);
    }
}
