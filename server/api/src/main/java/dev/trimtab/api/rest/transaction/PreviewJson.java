package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.raw;
import static dev.trimtab.contract.Dtos.word;

import dev.trimtab.contract.common.ApiOverwriteDto;
import dev.trimtab.contract.common.ApiPlaceDriftDto;
import dev.trimtab.contract.common.ApiPreviewDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.service.BackendService;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Asks the backends what a change that is not committed would do, for the answer to a dry run or a review. */
public record PreviewJson(BackendService backends) {
    private static final int PREVIEWS_AT_ONCE = 50;

    /** The backends' previews of changes that are not committed; null for none. */
    public @Nullable List<ApiPreviewDto> of(Principal principal, Map<TargetId, TargetChange> changes, boolean isUndo) {
        return of(principal, changes, isUndo, Map.of());
    }

    @Nullable List<ApiPreviewDto> of(
            Principal principal,
            Map<TargetId, TargetChange> changes,
            boolean isUndo,
            Map<TargetId, List<Edit>> imported) {
        return nullIfEmpty(new TreeMap<>(changes)
                .entrySet().stream()
                        .gather(Gatherers.mapConcurrent(
                                PREVIEWS_AT_ONCE,
                                change -> each(
                                        backends.previews()
                                                .of(
                                                        principal,
                                                        change.getKey(),
                                                        changes,
                                                        isUndo,
                                                        imported.getOrDefault(change.getKey(), List.of())),
                                        one -> dto(change.getKey(), one))))
                        .flatMap(List::stream)
                        .toList());
    }

    private static ApiPreviewDto dto(TargetId target, BackendPreview preview) {
        return new ApiPreviewDto(
                        target.value(), preview.backend(), preview.system(), word(preview.outcome()), preview.text())
                .withConflicts(nullIfEmpty(each(
                        preview.conflicts(),
                        one -> new ApiOverwriteDto(
                                one.path().toString(), raw(one.device()), raw(one.configured()), raw(one.next())))));
    }

    /** The drift at the places of a dry run's operations; null for none. */
    @Nullable List<ApiPlaceDriftDto> drift(
            Principal principal, List<Operation> operations, CommitResult tried, Map<TargetId, List<Edit>> imported) {
        return nullIfEmpty(each(
                backends.drift().at(principal, operations, tried.targets(), imported),
                one -> new ApiPlaceDriftDto(one.target().value(), TransactionJson.edits(one.edits()))
                        .withUnmanaged(nullIfEmpty(each(one.unmanaged(), Path::toString)))
                        .withUnknown(nullIfEmpty(one.unknown()))));
    }
}
