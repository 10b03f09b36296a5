package dev.trimtab.feature.telemetry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.transaction.TransactionResource;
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
import io.javalin.http.Context;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The stages of a transaction: {@code /api/v1/transactions/{index}/timeline}. */
record TimelineResource(Kernel kernel, History history, Instruments instruments) {
    void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Transaction transaction =
                history.require(principal, TransactionResource.index(ctx)).transaction();
        Timelines timelines = instruments.tracing().timelines();
        ObjectNode body = Json.object().put("transaction", transaction.index());
        timelines.traceId(transaction.index()).ifPresent(trace -> body.put("trace", trace));
        List<Stage> stages = timelines.stages(transaction.index()).stream()
                .filter(stage -> isVisible(stage, transaction, principal))
                .toList();
        ArrayNode list = body.putArray("stages");
        stages.forEach(stage -> list.add(json(stage, stages.getFirst().start())));
        SessionResource.answer(ctx, body);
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

    private static ObjectNode json(Stage stage, Instant first) {
        ObjectNode json = Json.object()
                .put("stage", stage.name())
                .put("time", stage.start().toString())
                .put("start-ms", millis(Duration.between(first, stage.start())))
                .put("duration-ms", millis(stage.duration()));
        BackendId backend = stage.backend();
        if (backend != null) {
            json.put("target", backend.target().value())
                    .put("backend", backend.name())
                    .put("outcome", stage.outcome());
        }
        return stage.detail().isEmpty() ? json : json.put("detail", stage.detail());
    }

    private static BigDecimal millis(Duration time) {
        return BigDecimal.valueOf(time.toNanos() / 1000, 3);
    }
}
