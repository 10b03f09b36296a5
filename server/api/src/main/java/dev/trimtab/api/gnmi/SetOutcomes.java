package dev.trimtab.api.gnmi;

import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Verdict;
import dev.trimtab.changes.Verdicts;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.v1.Edit;
import dev.trimtab.proto.v1.SetOutcome;
import dev.trimtab.proto.v1.TargetOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a Set with options is told beyond gNMI's own answer. */
record SetOutcomes(Models models, Verdicts verdicts) {
    /** Fails if the Set has waited, and its change was refused, was not kept, or has had no answer in time. */
    SetOutcome of(Answer answer) {
        CommitResult result = answer.result();
        if (answer.change().isDryRun()) {
            return preview(result);
        }
        if (answer.handedOver().isPresent()) {
            return handedOver(answer.change(), answer.handedOver().get());
        }
        var outcome = begin(result).setTransaction(result.index());
        Answer.Delivery delivery = answer.delivery();
        if (delivery != null) {
            requireAnswers(delivery, result.index());
            delivery.unchanged()
                    .forEach(lacking -> outcome.addTargetsBuilder()
                            .setTarget(lacking.target().value())
                            .setRevision(lacking.revision().value())
                            .setStatus(status(lacking)));
        }
        addTargets(outcome, result, delivery == null ? List.of() : delivery.results());
        return outcome.build();
    }

    private SetOutcome handedOver(Change change, String id) {
        WarningTrailers.name(id);
        var outcome = SetOutcome.newBuilder().setRollout(id);
        Duration patience = change.options().patience();
        if (patience == null) {
            return outcome.build();
        }
        Verdict verdict = verdicts.await(
                change.principal(), id, patience, change.options().abandoned());
        if (verdict.stand() != Verdict.Stand.KEPT) {
            throw new NotKeptException(verdict);
        }
        return outcome.setTransaction(verdict.transaction()).build();
    }

    /** What a dry run and a commit both tell. */
    private static SetOutcome.Builder begin(CommitResult result) {
        var outcome = SetOutcome.newBuilder();
        result.allocated()
                .forEach(one -> outcome.addAllocatedBuilder()
                        .setPath(GnmiPaths.encode(one.path()))
                        .setValue(one.value()));
        result.effects()
                .forEach(effect -> outcome.addEffectsBuilder()
                        .setTarget(effect.target().value())
                        .setBackend(effect.backend())
                        .setSystem(effect.system())
                        .setKind(effect.kind().toString())
                        .setPath(effect.path().toString())
                        .setText(effect.text()));
        return outcome;
    }

    private static void requireAnswers(Answer.Delivery delivery, long transaction) {
        delivery.refusal().ifPresent(refused -> {
            throw refused.asException();
        });
        if (!delivery.isComplete()) {
            throw new Failure.OutcomeUnknown(Long.toString(transaction)).asException();
        }
        delivery.earlierRefusal().ifPresent(refused -> {
            throw refused.asException();
        });
        for (TargetResult lacking : delivery.unchanged()) {
            if (lacking.status() == TargetResult.Status.PENDING) {
                throw new Failure.OutcomeUnknown(Long.toString(lacking.index())).asException();
            }
        }
    }

    private static void addTargets(SetOutcome.Builder outcome, CommitResult result, List<TargetResult> answers) {
        Map<TargetId, TargetResult> byTarget = new HashMap<>();
        answers.forEach(answer -> byTarget.put(answer.target(), answer));
        new TreeMap<>(result.targets())
                .forEach((target, change) -> outcome.addTargets(TargetOutcome.newBuilder()
                        .setTarget(target.value())
                        .setRevision(change.revision().value())
                        .setStatus(status(byTarget.get(target)))
                        .setMessage(Optional.ofNullable(byTarget.get(target))
                                .map(TargetResult::message)
                                .orElse(""))));
    }

    /** A refusal is no outcome: it fails the call. */
    private static TargetOutcome.Status status(@Nullable TargetResult answer) {
        if (answer == null) {
            return TargetOutcome.Status.STATUS_PENDING;
        }
        return switch (answer.status()) {
            case APPLIED -> TargetOutcome.Status.STATUS_APPLIED;
            case DIFFERS -> TargetOutcome.Status.STATUS_DIFFERS;
            case PENDING -> TargetOutcome.Status.STATUS_PENDING;
            case NOT_VERIFIED -> TargetOutcome.Status.STATUS_NOT_VERIFIED;
            case SUPERSEDED, REFUSED -> TargetOutcome.Status.STATUS_SUPERSEDED;
        };
    }

    private SetOutcome preview(CommitResult result) {
        var outcome = begin(result);
        addTargets(outcome, result, List.of());
        new TreeMap<>(result.targets())
                .forEach((target, change) -> change.migrated()
                        .ifPresentOrElse(
                                migrated -> migrated.notes()
                                        .forEach(note -> outcome.addMigrated(MigratedValues.of(target, note))),
                                () -> addEdits(outcome, target, change)));
        return outcome.build();
    }

    /** Leaf by leaf; nothing of a model that only the transaction would add, which is not loaded. */
    private void addEdits(SetOutcome.Builder outcome, TargetId target, TargetChange change) {
        models.find(change.model()).ifPresent(served -> {
            for (var edit : change.edits()) {
                LeafChange.of(served.model(), edit).forEach(leaf -> outcome.addEdits(edit(target, leaf)));
            }
        });
    }

    private static Edit edit(TargetId target, LeafChange leaf) {
        var edit = Edit.newBuilder().setTarget(target.value()).setPath(GnmiPaths.encode(leaf.path()));
        Value before = leaf.before();
        Value after = leaf.after();
        if (before != null) {
            edit.setBefore(json(leaf, before));
        }
        if (after != null) {
            edit.setAfter(json(leaf, after));
        }
        return edit.build();
    }

    private static TypedValue json(LeafChange leaf, Value value) {
        return LeafEncoder.encode(leaf.schema(), value, ValueEncoding.JSON_IETF);
    }
}
