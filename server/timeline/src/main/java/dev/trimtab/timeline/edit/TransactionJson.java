package dev.trimtab.timeline.edit;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfFalse;
import static dev.trimtab.contract.Dtos.raw;

import dev.trimtab.contract.common.ApiBackendStatusDto;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiEffectDto;
import dev.trimtab.contract.common.ApiIneffectiveDto;
import dev.trimtab.contract.common.ApiMigratedDto;
import dev.trimtab.contract.common.ApiMigrationNoteDto;
import dev.trimtab.contract.common.ApiObjectionDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.common.ApiTransferDto;
import dev.trimtab.contract.transactions.TransactionDto;
import dev.trimtab.contract.transactions.TransactionTargetDto;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.ServiceOwnsException;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.control.Backends;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts transactions, and what became of them, to the records of the API. */
public record TransactionJson(Backends backends, PastService past) {
    /** One entry of the history; without the edits where many are listed. */
    public TransactionDto entry(History.Entry entry, boolean withEdits) {
        Transaction one = entry.transaction();
        Long undoneBy = entry.results().stream()
                .map(TargetResult::undoneBy)
                .filter(index -> index > 0)
                .findFirst()
                .orElse(null);
        List<TransactionTargetDto> targets = new ArrayList<>();
        Map<TargetId, TargetResult> results = byTarget(entry.results());
        one.targets().forEach((target, change) -> {
            ApiTargetChangeDto part =
                    withStatus(committed(target, change, withEdits), one.index(), target, change.revision(), results);
            targets.add(new TransactionTargetDto(
                    part.target(),
                    change.model().name(),
                    change.model().version(),
                    change.revision().value(),
                    part.previousRevision(),
                    part.status(),
                    part.backends(),
                    part.reason(),
                    nullIfFalse(
                            results.containsKey(target) && results.get(target).hasOnlyOverwritten()),
                    part.edits(),
                    part.onlyOwnership(),
                    part.migrated(),
                    nullIfFalse(change.lineage().importedFrom() != null)));
        });
        return new TransactionDto(one.index(), one.time(), one.principal(), one.comment(), undoneBy, targets, null);
    }

    /** A change with the revision that it leads to, and the one before it if the numbers jump there. */
    public ApiTargetChangeDto committed(TargetId target, TargetChange change, boolean withEdits) {
        long revision = change.revision().value();
        long previous = past.revisions(target).previous(revision);
        return (withEdits ? change(target, change) : new ApiTargetChangeDto(target.value()))
                .withRevision(revision)
                .withPreviousRevision(previous < revision - 1 ? previous : null);
    }

    public static Map<TargetId, TargetResult> byTarget(List<TargetResult> results) {
        return results.stream().collect(Collectors.toMap(TargetResult::target, result -> result, (first, _) -> first));
    }

    /** Adds what the target's backends answered; nothing for a target that has none. */
    public ApiTargetChangeDto withStatus(
            ApiTargetChangeDto change,
            long index,
            TargetId target,
            Revision revision,
            Map<TargetId, TargetResult> results) {
        Optional<TargetResult> result = Optional.ofNullable(results.get(target));
        ApiTargetChangeDto answered = change;
        if (result.isPresent()) {
            answered = change.withStatus(result.get().status().word())
                    .withReason(nullIfEmpty(result.get().message()));
        } else if (backends.drives(target)) {
            answered = change.withStatus(unanswered(backends.reaches(target)))
                    .withReason(nullIfEmpty(backends.progress(index, target)));
        }
        return answered.withBackends(
                nullIfEmpty(each(backends.standings(index, target, revision), TransactionJson::status)));
    }

    private static ApiBackendStatusDto status(Backends.Standing one) {
        return new ApiBackendStatusDto(
                one.backend(), one.status().map(TargetResult.Status::word).orElse(unanswered(one.isConnected())));
    }

    private static String unanswered(boolean isConnected) {
        return isConnected ? "pending" : "unreachable";
    }

    /** A target's edits; for a migration, its source and what became of its values. */
    public static ApiTargetChangeDto change(TargetId target, TargetChange change) {
        return new ApiTargetChangeDto(target.value())
                .withMigrated(change.migrated().map(TransactionJson::migrated).orElse(null))
                .withEdits(change.migrated().isEmpty() || !change.ownEdits().isEmpty() ? edits(change) : null)
                .withOnlyOwnership(nullIfFalse(change.isOnlyOfOwners()));
    }

    private static ApiMigratedDto migrated(Migrated migrated) {
        List<ApiMigrationNoteDto> notes = each(
                migrated.notes(),
                note -> new ApiMigrationNoteDto(
                        note.kind().name().toLowerCase(Locale.ROOT),
                        text(note.from()),
                        text(note.to()),
                        text(note.before()),
                        text(note.after()),
                        note.reason()));
        return new ApiMigratedDto(migrated.from().name(), migrated.from().version(), notes);
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString();
    }

    public static List<ApiEditDto> edits(TargetChange change) {
        Predicate<Path> isOfService = change.rendered();
        return each(change.ownEdits(), edit -> edit(edit, isOfService.test(edit.path())));
    }

    public static List<ApiEditDto> edits(List<Edit> edits) {
        return each(edits, edit -> edit(edit, false));
    }

    private static ApiEditDto edit(Edit edit, boolean isOfService) {
        String path = edit.path().toString();
        return switch (edit) {
            case Edit.Put put ->
                new ApiEditDto(path)
                        .withBefore(raw(put.before()))
                        .withAfter(raw(put.json()))
                        .withService(nullIfFalse(isOfService))
                        .withEntries(EntryEdits.of(put));
            case Edit.Delete delete ->
                new ApiEditDto(path).withBefore(raw(delete.before())).withService(nullIfFalse(isOfService));
        };
    }

    /** The reasons why a change would not be committed as it is; null for none. */
    public static @Nullable List<ApiObjectionDto> objections(List<Objection> objections) {
        return nullIfEmpty(each(
                objections,
                one -> new ApiObjectionDto(
                                one.check().word(), one instanceof Objection.Denial ? "deny" : "divert", one.message())
                        .withCause(
                                one instanceof Objection.Denial denial
                                                && denial.refusal() instanceof ServiceOwnsException
                                        ? "service"
                                        : null)));
    }

    /** Returns null if there are no effects. */
    public static @Nullable List<ApiEffectDto> effects(List<DestructiveEffect> effects) {
        return nullIfEmpty(each(effects, TransactionJson::effect));
    }

    /** Returns null if there are no transfers. */
    public static @Nullable List<ApiTransferDto> transfers(Notices notices) {
        return nullIfEmpty(each(
                notices.transfers(),
                one -> new ApiTransferDto(
                        one.isAdopted() ? "adopt" : "detach",
                        one.target().value(),
                        one.path().toString(),
                        one.value())));
    }

    /** Returns null if all values are in effect. */
    public static @Nullable List<ApiIneffectiveDto> notInEffect(Notices notices) {
        return nullIfEmpty(each(
                notices.ineffective(),
                one -> new ApiIneffectiveDto(
                        one.target().value(),
                        one.path().toString(),
                        one.status(),
                        one.reason(),
                        nullIfEmpty(one.enforced()))));
    }

    public static ApiEffectDto effect(DestructiveEffect effect) {
        return new ApiEffectDto(
                effect.target().value(),
                effect.backend(),
                effect.system(),
                effect.kind().toString(),
                effect.path().toString(),
                effect.text());
    }
}
