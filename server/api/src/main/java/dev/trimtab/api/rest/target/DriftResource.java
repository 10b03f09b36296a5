package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Dtos;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.contract.targets.BackendDriftDto;
import dev.trimtab.contract.targets.CorrectionDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.BackendService;
import java.util.Comparator;
import java.util.List;

/** Configuration drift of a target's backends: {@code /api/v1/targets/{target}/drift}. */
public record DriftResource(BackendService backends, Changes changes) {
    public DriftDto get(Call<?> call) {
        return compare(call.principal(), call.target());
    }

    DriftDto compare(Principal principal, TargetId target) {
        return dto(principal, target, backends.drift(principal, target));
    }

    /** The last comparison. */
    public DriftDto last(Principal principal, TargetId target) {
        return dto(principal, target, backends.lastDrift(principal, target));
    }

    static BackendService.Access access(Call<?> call) {
        return switch (call.query().text("access", "")) {
            case "" -> BackendService.Access.UNDECIDED;
            case "restore" -> BackendService.Access.RESTORE;
            case "withhold" -> BackendService.Access.WITHHOLD;
            default -> throw Json.malformed("'access' is restore or withhold");
        };
    }

    private DriftDto dto(Principal principal, TargetId target, List<BackendService.VisibleDrift> all) {
        List<Edit> edits = all.stream().flatMap(one -> one.edits().stream()).toList();
        boolean isKnown = !edits.isEmpty()
                || (!all.isEmpty() && all.stream().allMatch(one -> one.checked().isPresent()));
        boolean needsNames =
                all.size() > 1 || all.stream().anyMatch(one -> !one.reason().isEmpty());
        DriftDto drift = new DriftDto(isKnown, TransactionJson.edits(edits))
                .withRevoked(Dtos.nullIfEmpty(Dtos.each(backends.revoked(principal, target), Path::toString)))
                .withBackends(needsNames ? all.stream().map(DriftResource::dto).toList() : null);
        return !isKnown
                ? drift
                : drift.withChecked(all.stream()
                                .flatMap(one -> one.checked().stream())
                                .min(Comparator.naturalOrder())
                                .orElseThrow())
                        .withMore(all.stream().anyMatch(BackendService.VisibleDrift::isCut))
                        .withAdditions(Dtos.nullIfEmpty(TransactionJson.edits(all.stream()
                                .flatMap(one -> one.additions().stream())
                                .toList())))
                        .withUnknown(Dtos.nullIfEmpty(all.stream()
                                .flatMap(one -> one.unknown().stream())
                                .map(Path::toString)
                                .toList()));
    }

    private static BackendDriftDto dto(BackendService.VisibleDrift one) {
        return new BackendDriftDto(
                        one.backend(), one.checked().isPresent(), one.edits().size())
                .withReason(Dtos.nullIfEmpty(one.reason()));
    }

    public CorrectionDto correct(Call<?> call) {
        List<Path> withheld = backends.correct(
                call.principal(), call.target(), call.query().truth("free-values", false), access(call));
        return new CorrectionDto(call.target().value())
                .withWithheld(Dtos.nullIfEmpty(Dtos.each(withheld, Path::toString)));
    }

    public void adopt(Call<?> call) {
        WriteOptions options = changes.options(call);
        BackendService.Takeover change = backends.adoption(call.principal(), call.target());
        changes.answerWithTransaction(call, changes.takeOver(call.principal(), change, options), options);
    }
}
