package dev.trimtab.feature.telemetry;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.contract.telemetry.TimelineDto;
import dev.trimtab.contract.telemetry.TimelineStageDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.trace.Stage;
import dev.trimtab.instruments.trace.Timelines;
import dev.trimtab.model.Path;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The stages of a transaction: {@code /api/v1/transactions/{index}/timeline}. */
record TimelineResource(Kernel kernel, History history, Instruments instruments) {
    TimelineDto get(Call<?> call) {
        Principal principal = call.principal();
        Transaction transaction =
                history.require(principal, TransactionResource.index(call)).transaction();
        Timelines timelines = instruments.tracing().timelines();

        List<Stage> stages = timelines.stages(transaction.index()).stream()
                .filter(stage -> isVisible(stage, transaction, principal))
                .toList();
        return new TimelineDto(
                transaction.index(),
                timelines.traceId(transaction.index()).orElse(null),
                each(stages, stage -> dto(stage, stages.getFirst().start())));
    }

    /** Requests name the hosts of all sites, so they are for those who may read the whole target. */
    private boolean isVisible(Stage stage, Transaction seen, Principal principal) {
        BackendId backend = stage.backend();
        return backend == null
                || (seen.targets().containsKey(backend.target())
                        && (stage.detail().isEmpty()
                                || kernel.authorizer()
                                        .decide(principal, Action.READ, backend.target())
                                        .allows(Path.ROOT)));
    }

    private static TimelineStageDto dto(Stage stage, Instant first) {
        var dto = new TimelineStageDto(
                        stage.name(),
                        stage.start(),
                        millis(Duration.between(first, stage.start())),
                        millis(stage.duration()))
                .withDetail(nullIfEmpty(stage.detail()));
        BackendId backend = stage.backend();
        return backend == null
                ? dto
                : dto.withTarget(backend.target().value())
                        .withBackend(backend.name())
                        .withOutcome(stage.outcome());
    }

    private static BigDecimal millis(Duration time) {
        return BigDecimal.valueOf(time.toNanos() / 1000, 3);
    }
}
