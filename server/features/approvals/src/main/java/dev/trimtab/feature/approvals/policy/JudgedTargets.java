package dev.trimtab.feature.approvals.policy;

import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.catalog.RoleSettings;
import dev.trimtab.model.TargetId;
import java.util.Map;

/** {@code /system/approvals/policy}. */
record JudgedTargets(RoleSettings.Selector policy) {
    static SystemSection<JudgedTargets> section(Targets targets) {
        return SystemSection.of(targets, "approvals", JudgedTargets.class);
    }

    boolean isEmpty() {
        return !policy.allTargets()
                && policy.targets().isEmpty()
                && policy.labels().isEmpty();
    }

    boolean includes(TargetId target, Map<String, String> labels) {
        return policy.targets().contains(target.value())
                || (policy.allTargets() && !target.equals(TargetId.SYSTEM))
                || labels.entrySet().stream()
                        .anyMatch(label -> policy.labels().contains(label.getKey() + "=" + label.getValue()));
    }

    boolean usesLabel(String name) {
        return policy.labels().stream().anyMatch(label -> label.startsWith(name + "="));
    }
}
