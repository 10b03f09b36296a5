package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.contract.targets.CorrectionDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.BackendService;
import java.util.List;

/** Configuration drift of a target's backends: {@code /api/v1/targets/{target}/drift}. */
public record DriftResource(BackendService backends, Changes changes) {
    public DriftDto get(Call<?> call) {
        return backends.drift(call.principal(), call.target())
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
        backends.correct(call.principal(), call.target());
        return new CorrectionDto(call.target().value());
    }

    public void adopt(Call<?> call) {
        WriteOptions options = changes.options(call);
        changes.takeOver(call, backends.adoption(call.principal(), call.target()), options);
    }
}
