package dev.trimtab.feature.loops;

import static dev.trimtab.contract.Dtos.each;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.transaction.ChangeSetJson;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.loops.LoopHoldDto;
import dev.trimtab.contract.loops.LoopRefusalDto;
import dev.trimtab.contract.reviews.ChangeSetDto;
import dev.trimtab.contract.transactions.TransactionDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** What control loops do: {@code /api/v1/loops}. Their rules and modes are configuration of the target {@code system}. */
record LoopResource(Loops loops, History history, TransactionJson json) {
    private static final int CHANGES_MAX = 20;

    JsonNode list(Call<?> call) {
        return Wire.object("loops", each(loops.all(call.principal()), loop -> summary(call.principal(), loop)));
    }

    private ObjectNode summary(Principal principal, Loop loop) {
        ObjectNode summary = loop.configuration().deepCopy();
        return summary.put("waiting", loops.waiting(principal, loop));
    }

    JsonNode get(Call<?> call) {
        Principal principal = call.principal();
        Loop loop = loops.require(principal, call.param("name"));
        List<LoopHoldDto> holds = each(
                loops.backOffs(principal, loop),
                one -> new LoopHoldDto(
                        one.target().value(),
                        one.path().toString(),
                        one.by(),
                        one.until().truncatedTo(ChronoUnit.SECONDS)));
        List<LoopRefusalDto> refusals = each(
                loops.refusals(principal, loop),
                one -> new LoopRefusalDto(
                        one.time(),
                        one.failure().reason(),
                        one.failure().rule(),
                        one.failure().detail()));
        List<ChangeSetDto> proposals = each(loops.proposals(principal, loop), ChangeSetJson::whole);
        return summary(principal, loop)
                .setAll(Wire.object(
                        "holds",
                        holds,
                        "refusals",
                        refusals,
                        "proposals",
                        proposals,
                        "changes",
                        changes(principal, loop)));
    }

    private List<TransactionDto> changes(Principal principal, Loop loop) {
        Optional<TargetId> only =
                loop.targets().stream().findFirst().filter(_ -> loop.targets().size() == 1);
        var filter = new HistoryFilter(only, Path.ROOT, loop.name(), Instant.MIN, Instant.MAX);
        return history.page(principal, filter, Long.MAX_VALUE, CHANGES_MAX).entries().stream()
                .map(entry -> json.entry(
                        history.require(principal, entry.transaction().index()), true))
                .toList();
    }

    void release(Call<?> call) {
        loops.release(call.principal(), loops.require(call.principal(), call.param("name")));
    }
}
