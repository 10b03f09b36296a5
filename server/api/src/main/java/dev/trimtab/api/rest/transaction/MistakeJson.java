package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.changes.ImportOffer;
import dev.trimtab.changes.RefusedEditsException;
import dev.trimtab.contract.common.ApiImportableDto;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.WaiverHint;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts mistakes to violations, each with its target and the number of the operation that caused it. */
public final class MistakeJson {
    private MistakeJson() {}

    /** The problem of some written operations, with what is wrong with those that could not be read. */
    static ProblemException refusal(RefusedEditsException refused, List<ApiViolationDto> unreadable) {
        List<ApiViolationDto> all = Stream.concat(
                        unreadable.stream(),
                        refused.blames().stream().flatMap(one -> violations(one.mistake(), one.path())))
                .sorted(Comparator.comparingInt(one -> one.operationOr(Integer.MAX_VALUE)))
                .toList();
        Problem problem = refused.offer().isPresent() && all.isEmpty()
                ? Problem.of(409, "failed-precondition", "The device has more than the configuration", "")
                : Problems.of(refused.failure()).with("violations", all);
        return refused.offer().map(offer -> offering(offer, problem)).orElseGet(() -> new ProblemException(problem));
    }

    /** Returns a refusal with the offer to import, and without the hints to waive its rules. */
    public static ProblemException offering(ImportOffer offer, Problem refusal) {
        refusal.members().path("violations").forEach(violation -> {
            String message = violation.path("message").asText();
            ((ObjectNode) violation).put("message", message.substring(0, WaiverHint.indexIn(message)));
        });
        List<ApiImportableDto> places = each(
                offer.places(),
                place -> new ApiImportableDto(
                        place.target().value(), place.path().toString()));
        return new ProblemException(new Problem(
                        refusal.status(),
                        refusal.type(),
                        refusal.title(),
                        offer.sentence(),
                        refusal.members(),
                        refusal.retryAfter())
                .with("importable", places));
    }

    /** Converts mistakes. The {@code operations} are by the numbers that the mistakes have. */
    static List<ApiViolationDto> violations(List<Mistake> mistakes, IntFunction<@Nullable Operation> operations) {
        return mistakes.stream()
                .flatMap(mistake -> {
                    Operation operation = mistake.operation() == 0 ? null : operations.apply(mistake.operation());
                    return violations(mistake, operation == null ? null : operation.path());
                })
                .toList();
    }

    private static Stream<ApiViolationDto> violations(Mistake mistake, @Nullable Path path) {
        List<ApiViolationDto> all;
        if (mistake.failure() instanceof Failure.Invalid invalid) {
            all = Problem.violations(invalid.violations());
        } else {
            Problem problem = Problems.of(mistake.failure());
            all = List.of(new ApiViolationDto(problem.type(), problem.detail())
                    .withPath(path == null ? null : path.toString()));
        }
        return all.stream()
                .map(one -> one.withOperation(mistake.operation() > 0 ? mistake.operation() : null)
                        .withTarget(mistake.target().value()));
    }
}
