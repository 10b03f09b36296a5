package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.contract.targets.BackendOutcomeDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Does one page of the targets that a selector matches and that have a backend, so that a request's caller sees the progress. Each has its own outcome. */
public record SelectedTargets(ReadService reads, Predicate<TargetId> hasBackend) {
    static final int COMPARED_AT_ONCE = 50;

    private static final int PAGE = 100;
    private static final int PAGE_MAX = 500;

    /** Returns one page. With {@code isChange}, a missing right on any target refuses the first page. */
    BackendOutcomesDto page(Call<?> call, boolean isChange, int atOnce, Function<TargetId, BackendOutcomeDto> work) {
        String after = call.query().text("after", "");
        long limit = call.query().number("limit", 1, PAGE_MAX, PAGE);
        List<TargetId> all = reads.select(call.principal(), call.query().requiredSelector()).stream()
                .filter(hasBackend)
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
