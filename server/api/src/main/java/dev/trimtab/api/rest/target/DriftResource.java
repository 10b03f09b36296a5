package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.targets.CorrectionDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.BackendService;
import java.util.List;
import java.util.stream.Stream;

/** Configuration drift of a target's backends: {@code /api/v1/targets/{target}/drift}. */
public record DriftResource(BackendService backends, Changes changes) {
    public DriftDto get(Call<?> call) {
        return compare(call.principal(), call.target());
    }

    DriftDto compare(Principal principal, TargetId target) {
        return backends.drift(principal, target)
                .map(found -> new DriftDto(
                        true,
                        found.checked(),
                        TransactionJson.edits(found.edits()),
                        found.isCut(),
                        found.additions().isEmpty() ? null : TransactionJson.edits(found.additions()),
                        found.unknown().isEmpty()
                                ? null
                                : found.unknown().stream().map(Path::toString).toList()))
                .orElseGet(() -> new DriftDto(false, List.of()));
    }

    public CorrectionDto correct(Call<?> call) {
        backends.correct(call.principal(), call.target(), call.query().truth("free-values", false));
        return new CorrectionDto(call.target().value());
    }

    public void adopt(Call<?> call) {
        WriteOptions options = changes.options(call);
        BackendService.Takeover change = backends.adoption(call.principal(), call.target());
        ApiChangeDto answer =
                changes.answerOf(call, changes.takeOver(call.principal(), change, options), options, options.dryRun());
        Changes.send(
                call.ctx(),
                change.remark().isEmpty()
                        ? answer
                        : answer.withWarnings(
                                Stream.concat(answer.warningsOrEmpty().stream(), Stream.of(change.remark()))
                                        .toList()));
    }
}
