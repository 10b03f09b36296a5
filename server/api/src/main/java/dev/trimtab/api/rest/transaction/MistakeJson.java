package dev.trimtab.api.rest.transaction;

import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Converts mistakes to violations, each with its target and the number of the operation that caused it. */
final class MistakeJson {
    private MistakeJson() {}

    /** @param operations by the numbers that the mistakes have */
    static List<ApiViolationDto> violations(List<Mistake> mistakes, IntFunction<@Nullable Operation> operations) {
        List<ApiViolationDto> all = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            int number = mistake.operation();
            for (ApiViolationDto violation : violations(mistake, number == 0 ? null : operations.apply(number))) {
                all.add(violation
                        .withOperation(number > 0 ? number : null)
                        .withTarget(mistake.target().value()));
            }
        }
        return all;
    }

    private static List<ApiViolationDto> violations(Mistake mistake, @Nullable Operation operation) {
        if (mistake.failure() instanceof Failure.Invalid invalid) {
            return Problem.violations(invalid.violations());
        }
        Problem problem = Problems.of(mistake.failure());
        return List.of(new ApiViolationDto(problem.type(), problem.detail())
                .withPath(operation == null ? null : operation.path().toString()));
    }
}
