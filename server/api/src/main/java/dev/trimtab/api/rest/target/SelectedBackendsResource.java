package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Dtos;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.contract.targets.BackendOutcomeDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendImports;
import dev.trimtab.southbound.service.BackendService;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Compares, corrects, adopts and imports the backends of all targets that a selector matches. A request does one page of them, so that
 * its caller sees the progress. Each target has its own outcome and its own transaction.
 */
public record SelectedBackendsResource(
        ReadService reads, BackendService backends, DriftResource drift, Changes changes) {
    private static final int PAGE = 100;
    private static final int PAGE_MAX = 500;
    private static final int EDITS_MAX = 1000;
    private static final int COMPARED_AT_ONCE = 50;

    /** So many imports run at once, since each has a whole configuration on the heap. */
    private static final int IMPORTED_AT_ONCE = 8;

    public BackendOutcomesDto compare(Call<?> call) {
        Principal principal = call.principal();
        return page(call, false, COMPARED_AT_ONCE, target -> {
            DriftDto found = drift.compare(principal, target);
            String outcome = !found.edits().isEmpty()
                    ? "differs"
                    : found.known() && found.unknownOrEmpty().isEmpty() ? "same" : "unknown";
            return new BackendOutcomeDto(target.value(), outcome).withDrift(found);
        });
    }

    public BackendOutcomesDto correct(Call<?> call) {
        Principal principal = call.principal();
        BackendCorrections.Request request = DriftResource.correction(call, true);
        boolean isDryRun = call.query().truth("dry-run", false);
        return page(
                call,
                true,
                COMPARED_AT_ONCE,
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

    public BackendOutcomesDto adopt(Call<?> call) {
        Principal principal = call.principal();
        WriteOptions options = changes.options(call);
        return page(
                call,
                true,
                COMPARED_AT_ONCE,
                target -> commit(principal, target, backends.imports().adoption(principal, target, false), options));
    }

    public BackendOutcomesDto importAll(Call<?> call) {
        Principal principal = call.principal();
        WriteOptions options = changes.options(call);
        String backend = call.query().text("backend", "");
        List<Path> paths = ImportResource.paths(call);
        return page(
                call,
                true,
                IMPORTED_AT_ONCE,
                target -> backends.imports()
                        .importing(
                                principal,
                                target,
                                backend,
                                paths,
                                options.dryRun(),
                                change -> commit(principal, target, change, options)));
    }

    private BackendOutcomeDto commit(
            Principal principal, TargetId target, BackendImports.Takeover change, WriteOptions given) {
        var options = new WriteOptions(
                given.comment(),
                "",
                given.dryRun(),
                given.requestsApproval(),
                given.proposes(),
                Optional.empty(),
                false,
                false,
                given.consent(),
                null,
                () -> false);
        CommitResult result = changes.takeOver(principal, change, options);
        String outcome = result.targets().isEmpty() ? "unchanged" : options.dryRun() ? "would-change" : "committed";
        return new BackendOutcomeDto(target.value(), outcome)
                .withTransaction(Dtos.nullIfZero(result.index()))
                .withMessage(Dtos.nullIfEmpty(change.remark()))
                .withEdits(
                        options.dryRun()
                                ? TransactionJson.edits(result.targets().values().stream()
                                        .flatMap(one -> one.edits().stream())
                                        .limit(EDITS_MAX)
                                        .toList())
                                : null);
    }

    /** @param isChange whether a missing right on any target refuses the first page */
    private BackendOutcomesDto page(
            Call<?> call, boolean isChange, int atOnce, Function<TargetId, BackendOutcomeDto> work) {
        String after = call.query().text("after", "");
        long limit = call.query().number("limit", 1, PAGE_MAX, PAGE);
        List<TargetId> all = reads.select(call.principal(), call.query().requiredSelector()).stream()
                .filter(backends::drives)
                .toList();
        if (all.isEmpty()) {
            throw new Failure.FailedPrecondition("none of the selected targets has a backend").asException();
        }
        if (isChange && after.isEmpty()) {
            all.forEach(target -> reads.readToChangeAll(call.principal(), target));
        }
        List<TargetId> left = all.stream()
                .filter(target -> target.value().compareTo(after) > 0)
                .toList();
        List<BackendOutcomeDto> page = left.stream()
                .limit(limit)
                .gather(Gatherers.mapConcurrent(atOnce, target -> outcome(target, work)))
                .toList();
        return new BackendOutcomesDto(page, all.size())
                .withNext(page.size() < left.size() ? page.getLast().target() : null);
    }

    private static BackendOutcomeDto outcome(TargetId target, Function<TargetId, BackendOutcomeDto> work) {
        try {
            return work.apply(target);
        } catch (FailureException e) {
            boolean waits = e.failure() instanceof Failure.ApprovalRequired required
                    && !required.request().isEmpty();
            return new BackendOutcomeDto(target.value(), waits ? "awaits-approval" : "failed")
                    .withMessage(Problems.of(e.failure()).detail());
        }
    }
}
