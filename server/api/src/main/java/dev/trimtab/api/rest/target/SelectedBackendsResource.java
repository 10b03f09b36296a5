package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.targets.BackendOutcomeDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendService;

/** Compares and corrects the backends of all targets that a selector matches. */
public record SelectedBackendsResource(SelectedTargets selected, BackendService backends, DriftResource drift) {

    public BackendOutcomesDto compare(Call<?> call) {
        Principal principal = call.principal();
        return selected.page(call, false, SelectedTargets.COMPARED_AT_ONCE, target -> {
            DriftDto found = drift.compare(principal, target);
            String outcome = !found.edits().isEmpty() || found.moreOr(false)
                    ? "differs"
                    : found.known() && found.unknownOrEmpty().isEmpty() ? "same" : "unknown";
            return new BackendOutcomeDto(target.value(), outcome).withDrift(found);
        });
    }

    public BackendOutcomesDto correct(Call<?> call) {
        Principal principal = call.principal();
        BackendCorrections.Request request = DriftResource.correction(call, true);
        boolean isDryRun = call.query().truth("dry-run", false);
        return selected.page(
                call,
                true,
                SelectedTargets.COMPARED_AT_ONCE,
                target -> isDryRun ? plan(principal, target, request) : correct(principal, target, request));
    }

    /** A target with a backend that is skipped has failed, also if its other backends are corrected. */
    private BackendOutcomeDto correct(Principal principal, TargetId target, BackendCorrections.Request request) {
        BackendCorrections.Requested done = backends.corrections().correct(principal, target, request);
        String skipped = BackendCorrections.skipped(target, done.holds());
        return new BackendOutcomeDto(target.value(), skipped.isEmpty() ? "correcting" : "failed")
                .withMessage(Dtos.nullIfEmpty(skipped))
                .withCorrection(done.holds().isEmpty() ? null : DriftResource.dto(target, done));
    }

    private BackendOutcomeDto plan(Principal principal, TargetId target, BackendCorrections.Request request) {
        BackendCorrections.Plan plan = backends.corrections().plan(principal, target, request);
        String obstacle = plan.refusal().isEmpty() ? BackendCorrections.skipped(target, plan.holds()) : plan.refusal();
        String outcome;
        if (!obstacle.isEmpty()) {
            outcome = "failed";
        } else if (plan.drift().stream().anyMatch(one -> one.checked().isEmpty())) {
            outcome = "unknown";
        } else {
            boolean isIdle = plan.drift().stream().allMatch(one -> one.edits().isEmpty());
            outcome = isIdle && plan.holds().isEmpty() ? "unchanged" : "would-change";
        }
        return new BackendOutcomeDto(target.value(), outcome)
                .withMessage(Dtos.nullIfEmpty(obstacle))
                .withCorrection(DriftResource.dto(target, request, plan));
    }
}
