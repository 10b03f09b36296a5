package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.raw;

import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.contract.reviews.ChangeSetConflictDto;
import dev.trimtab.contract.reviews.ChangeSetDto;
import dev.trimtab.contract.reviews.ChangeSetSummaryDto;
import dev.trimtab.contract.reviews.PlannedChangeDto;
import dev.trimtab.contract.reviews.ReviewDto;
import dev.trimtab.contract.reviews.ReviewEditDto;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.Conflict;
import dev.trimtab.reviews.changeset.Review;
import dev.trimtab.timeline.edit.TransactionJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts change sets to the records of the API. */
public final class ChangeSetJson {
    private ChangeSetJson() {}

    public static ChangeSetSummaryDto summary(ChangeSet set) {
        return new ChangeSetSummaryDto(
                set.id(),
                set.title(),
                set.changes().size(),
                each(set.targets(), TargetId::value),
                set.created(),
                set.edited(),
                set.expires());
    }

    public static ChangeSetDto whole(ChangeSet set) {
        return new ChangeSetDto(
                set.id(),
                set.title(),
                set.changes().size(),
                each(set.targets(), TargetId::value),
                set.created(),
                set.edited(),
                set.expires(),
                each(set.changes(), ChangeSetJson::change));
    }

    private static PlannedChangeDto change(ChangeSet.Change change) {
        Operation operation = change.operation();
        String kind = operation instanceof Operation.Values values
                ? values.verb()
                : operation.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        return new PlannedChangeDto(
                        (int) change.number(),
                        kind,
                        operation.target().value(),
                        operation.path().toString())
                .withValue(raw(value(operation)))
                .withBefore(raw(change.before()));
    }

    private static @Nullable String value(Operation operation) {
        if (operation instanceof Operation.Move move) {
            return move.position().json();
        }
        if (operation instanceof Operation.Allocate allocate) {
            return allocate.wanted().json();
        }
        return operation.value() instanceof Value.Json(byte[] text, var _)
                ? new String(text, StandardCharsets.UTF_8)
                : null;
    }

    /** {@code valid} says whether nothing would refuse it; conflicts are for the owner to decide. */
    static ReviewDto review(Review review, List<Objection> objections, Notices notices) {
        List<ReviewEditDto> edits = new ArrayList<>();
        List<ApiTargetChangeDto> migrations = new ArrayList<>();
        new TreeMap<>(review.preview().changes()).forEach((target, change) -> {
            if (change.migrated().isPresent()) {
                migrations.add(TransactionJson.change(target, change));
            }
            for (ApiEditDto edit : TransactionJson.edits(change)) {
                edits.add(new ReviewEditDto(
                        target.value(), edit.path(), edit.before(), edit.after(), edit.service(), edit.entries()));
            }
        });
        List<Mistake> mistakes = new ArrayList<>(review.mistakes());
        objections.forEach(objection -> mistakes.addAll(mistakes(objection, review.set())));
        List<ApiViolationDto> violations = MistakeJson.violations(mistakes, number -> operation(review.set(), number));
        return new ReviewDto(edits, violations, conflicts(review.conflicts()), mistakes.isEmpty())
                .withMigrations(nullIfEmpty(migrations))
                .withNotInEffect(TransactionJson.notInEffect(notices))
                .withWarnings(nullIfEmpty(notices.warnings()))
                .withTransfers(TransactionJson.transfers(notices));
    }

    private static List<Mistake> mistakes(Objection objection, ChangeSet set) {
        if (!(objection instanceof Objection.Denial(var _, FailureException refusal))) {
            return List.of();
        }
        return switch (refusal) {
            case MistakesException all -> all.mistakes();
            case TargetLockedException locked
            when set.targets().contains(locked.target()) -> List.of(new Mistake(0, locked.target(), locked.failure()));
            default -> {
                TargetId target =
                        refusal.failure() instanceof Failure.FailedPrecondition(var _, var places) && !places.isEmpty()
                                ? places.getFirst().target()
                                : set.targets().getFirst();
                yield List.of(new Mistake(0, target, refusal.failure()));
            }
        };
    }

    static @Nullable Operation operation(ChangeSet set, int number) {
        return set.changes().stream()
                .filter(change -> change.number() == number)
                .findFirst()
                .map(ChangeSet.Change::operation)
                .orElse(null);
    }

    static List<ChangeSetConflictDto> conflicts(List<Conflict> conflicts) {
        return each(
                conflicts,
                one -> new ChangeSetConflictDto(
                        one.target().value(),
                        one.path().toString(),
                        raw(one.before()),
                        raw(one.now()),
                        raw(one.mine())));
    }
}
