package dev.trimtab.feature.approvals.policy;

import com.google.common.collect.Sets;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;

/** Whoever selects a target believes that it is judged, so it must exist, and the server must have an OPA to ask. */
record PolicySettingsCheck(SystemSection<JudgedTargets> section, boolean hasOpa) implements AdmissionCheck {
    private static final Path POLICY = Path.parse("/system/approvals/policy");

    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        JudgedTargets before = section.in(write.system());
        JudgedTargets after = section.in(write.systemAfter());
        List<Violation> violations = new ArrayList<>();
        if (!hasOpa && !after.isEmpty() && !after.equals(before)) {
            violations.add(new Violation(
                    POLICY,
                    "policy",
                    null,
                    "the admission policy needs an Open Policy Agent server; start Trimtab with the setting opa-url",
                    "opa-url-missing"));
        }
        for (String name :
                Sets.difference(after.policy().targets(), before.policy().targets())) {
            if (!exists(name, write)) {
                violations.add(new Violation(
                        POLICY.child("target"), "policy", name, "there is no target " + name, "rule-without-effect"));
            }
        }
        return Verdict.ofSettings(violations);
    }

    private static boolean exists(String name, Write write) {
        try {
            return write.model(new TargetId(name)).isPresent();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
