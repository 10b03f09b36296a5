package dev.trimtab.feature.approvals;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.feature.approvals.policy.AdmissionPolicy;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules and the policy of {@code /system/approvals}. The requests that they lead to belong to the core. See ADR 79. */
public record ApprovalsFeature(Kernel kernel, ChangeRequests changeRequests, People people, AdmissionPolicy policy)
        implements Feature {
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
        List<AdmissionCheck> own = List.of(
                new RuleValidation(
                        rules,
                        kernel.models(),
                        group -> !people.members(Set.of(group)).isEmpty()),
                new ApprovalCheck(rules, kernel.targets(), kernel.authorizer(), changeRequests));
        return Stream.concat(own.stream(), policy.checks().stream()).toList();
    }

    @Override
    public List<Controller> controllers() {
        return policy.controllers();
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(policy.alarms());
    }

    @Override
    public boolean usesLabel(String name) {
        return policy.usesLabel(name);
    }
}
