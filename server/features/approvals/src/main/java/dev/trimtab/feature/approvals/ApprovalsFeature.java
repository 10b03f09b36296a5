package dev.trimtab.feature.approvals;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.feed.SystemSection;
import java.util.List;

/** The rules of {@code /system/approvals}. The requests that they lead to belong to the core. See ADR 79. */
public record ApprovalsFeature(Platform platform) implements Feature {
    @Override
    public List<AdmissionCheck> checks() {
        SystemSection<List<ApprovalRule>> rules = ApprovalRule.section(platform.targets());
        return List.of(
                new RuleValidation(rules, platform.models()),
                new ApprovalCheck(rules, platform.targets(), platform.authorizer(), platform.changeRequests()));
    }
}
