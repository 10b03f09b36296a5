package dev.trimtab.api.rest.target;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.targets.BackendDriftDto;
import dev.trimtab.contract.targets.BackendHoldDto;
import dev.trimtab.contract.targets.CorrectionDto;
import dev.trimtab.contract.targets.DriftAuthorDto;
import dev.trimtab.contract.targets.DriftAuthorsDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.NaturalOrder;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendDrift.VisibleDrift;
import dev.trimtab.southbound.service.BackendService;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Configuration drift of a target's backends: {@code /api/v1/targets/{target}/drift}. */
public record DriftResource(BackendService backends) {
    public DriftDto get(Call<?> call) {
        return compare(call.principal(), call.target());
    }

    DriftDto compare(Principal principal, TargetId target) {
        return dto(principal, target, backends.drift().compare(principal, target));
    }

    /** The last comparison. */
    public DriftDto last(Principal principal, TargetId target) {
        return dto(principal, target, backends.drift().last(principal, target));
    }

    /** @param isOfMany whether a selector names the targets */
    static BackendCorrections.Request correction(Call<?> call, boolean isOfMany) {
        return new BackendCorrections.Request(
                call.query().text("backend", ""),
                call.query().truth("free-values", false),
                switch (call.query().text("access", "")) {
                    case "" -> BackendCorrections.Access.UNDECIDED;
                    case "restore" -> BackendCorrections.Access.RESTORE;
                    case "withhold" -> BackendCorrections.Access.WITHHOLD;
                    default -> throw Json.malformed("'access' is restore or withhold");
                },
                call.query().truth("delete-most", false),
                isOfMany,
                call.query().text("trust", ""),
                WriteOptions.consent(call.query()));
    }

    private DriftDto dto(Principal principal, TargetId target, List<VisibleDrift> all) {
        return dto(all, backends.corrections().lastRevoked(principal, target));
    }

    private static DriftDto dto(List<VisibleDrift> all, List<Path> revoked) {
        List<ApiEditDto> edits = all.stream().flatMap(DriftResource::edits).toList();
        boolean isKnown = !edits.isEmpty()
                || (!all.isEmpty() && all.stream().allMatch(one -> one.checked().isPresent()));
        boolean needsNames =
                all.size() > 1 || all.stream().anyMatch(one -> !one.reason().isEmpty());
        DriftDto drift = new DriftDto(isKnown, edits)
                .withRevoked(Dtos.nullIfEmpty(Dtos.each(revoked, Path::toString)))
                .withBackends(needsNames ? all.stream().map(DriftResource::dto).toList() : null);
        return !isKnown
                ? drift
                : drift.withChecked(all.stream()
                                .flatMap(one -> one.checked().stream())
                                .min(Comparator.naturalOrder())
                                .orElseThrow())
                        .withChangedBy(changedBy(all))
                        .withMore(all.stream().anyMatch(one -> one.isCut() || one.hidesSome()))
                        .withAdditions(Dtos.nullIfEmpty(TransactionJson.edits(all.stream()
                                .flatMap(one -> one.additions().stream())
                                .toList())))
                        .withUnknown(Dtos.nullIfEmpty(all.stream()
                                .flatMap(one -> one.unknown().stream())
                                .map(Path::toString)
                                .toList()));
    }

    private static @Nullable DriftAuthorsDto changedBy(List<VisibleDrift> all) {
        Authors authors = all.stream()
                .filter(one -> !one.edits().isEmpty())
                .map(VisibleDrift::authors)
                .reduce(Authors.NONE, Authors::and);
        return authors.equals(Authors.NONE)
                ? null
                : new DriftAuthorsDto(
                        authors.claim(),
                        Dtos.each(
                                authors.named(),
                                one -> new DriftAuthorDto(one.user()).withSource(Dtos.nullIfEmpty(one.source()))),
                        authors.hasOthers());
    }

    private static BackendDriftDto dto(VisibleDrift one) {
        return new BackendDriftDto(
                        one.backend(), one.checked().isPresent(), one.edits().size())
                .withReason(Dtos.nullIfEmpty(one.reason()));
    }

    private static Stream<ApiEditDto> edits(VisibleDrift drift) {
        return byEntries(drift.edits())
                .map(edit -> TransactionJson.edits(List.of(edit))
                        .getFirst()
                        .withDefault(Dtos.raw(drift.defaults().get(edit.path()))));
    }

    /** The differences of one entry keep their order, and so do the top nodes. */
    private static Stream<Edit> byEntries(List<Edit> edits) {
        return edits.stream()
                .collect(Collectors.groupingBy(
                        edit -> edit.path().elements().stream()
                                .limit(1)
                                .map(PathElement::name)
                                .toList(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(some ->
                        some.stream().sorted(Comparator.comparing(DriftResource::entry, NaturalOrder::compare)));
    }

    private static String entry(Edit edit) {
        String path = edit.path().toString();
        return path.substring(0, path.lastIndexOf(']') + 1);
    }

    public CorrectionDto correct(Call<?> call) {
        BackendCorrections.Request request = correction(call, false);
        if (call.query().truth("dry-run", false)) {
            return dto(call.target(), request, backends.corrections().plan(call.principal(), call.target(), request));
        }
        return dto(call.target(), backends.corrections().correct(call.principal(), call.target(), request));
    }

    static CorrectionDto dto(TargetId target, BackendCorrections.Requested done) {
        return new CorrectionDto(target.value())
                .withWithheld(Dtos.nullIfEmpty(Dtos.each(done.withheld(), Path::toString)))
                .withHolds(Dtos.nullIfEmpty(
                        Dtos.each(done.holds(), one -> new BackendHoldDto(one.backend(), one.since(), one.ends()))));
    }

    static CorrectionDto dto(TargetId target, BackendCorrections.Request request, BackendCorrections.Plan plan) {
        boolean withholds = request.access() == BackendCorrections.Access.WITHHOLD;
        return dto(target, new BackendCorrections.Requested(plan.holds(), withholds ? plan.revoked() : List.of()))
                .withDrift(dto(plan.drift(), withholds ? List.of() : plan.revoked()))
                .withEffects(TransactionJson.effects(plan.effects()))
                .withDeletesMost(plan.deletesMost())
                .withRefusal(Dtos.nullIfEmpty(plan.refusal()));
    }
}
