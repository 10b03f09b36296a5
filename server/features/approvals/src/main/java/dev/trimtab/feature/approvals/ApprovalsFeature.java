package dev.trimtab.feature.approvals;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.List;
import java.util.Set;

/** The rules of {@code /system/approvals}. The requests that they lead to belong to the core. See ADR 79. */
public record ApprovalsFeature(Kernel kernel, ChangeRequests changeRequests, People people) implements Feature {
    @Override
    public String name() {
        return "approvals";
    }

    @Override
    public List<String> settings() {
        return List.of("approvals");
    }

    @Override
    public List<AdmissionCheck> checks() {
        SystemSection<List<ApprovalRule>> rules = ApprovalRule.section(kernel.targets());
        return List.of(
                new RuleValidation(
                        rules,
                        kernel.models(),
                        group -> !people.members(Set.of(group)).isEmpty()),
                new ApprovalCheck(rules, kernel.targets(), kernel.authorizer(), changeRequests));
    }
}
