package dev.trimtab.api.gnmi;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.v1.Edit;
import dev.trimtab.proto.v1.SetOptions;
import dev.trimtab.proto.v1.SetOutcome;
import dev.trimtab.proto.v1.TargetOutcome;
import dev.trimtab.southbound.service.BackendResults;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a Set with options is told beyond gNMI's own answer. */
final class SetOutcomes {
    private final Models models;
    private final BackendResults backends;
    private final Duration applyTimeout;

    /** @param applyTimeout longest wait for backends where the request does not say */
    SetOutcomes(Models models, BackendResults backends, Duration applyTimeout) {
        this.models = models;
        this.backends = backends;
        this.applyTimeout = applyTimeout;
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Refused} or {@code OutcomeUnknown}, if it was to wait */
    SetOutcome of(Principal principal, CommitResult result, SetOptions options) {
        if (options.getDryRun()) {
            return preview(result);
        }
        boolean waits = (options.getSynchronous() || options.getUndoIfRefused()) && result.index() > 0;
        List<TargetResult> answers =
                waits ? await(result, wait(options), principal, options.getUndoIfRefused()) : List.of();
        var outcome = begin(result).setTransaction(result.index());
        if (options.getSynchronous() || options.getUndoIfRefused()) {
            for (TargetResult lacking : backends.awaitUnchanged(principal, result, wait(options))) {
                requireAnswers(
                        new BackendResults.Awaited(List.of(lacking), lacking.status() != TargetResult.Status.PENDING),
                        lacking.index());
                outcome.addTargetsBuilder()
                        .setTarget(lacking.target().value())
                        .setRevision(lacking.revision().value())
                        .setStatus(status(lacking));
            }
        }
        addTargets(outcome, result, answers);
        return outcome.build();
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

    private List<TargetResult> await(CommitResult result, Duration wait, Principal principal, boolean undoesIfRefused) {
        BackendResults.Awaited awaited = backends.await(result, wait, principal, undoesIfRefused);
        requireAnswers(awaited, result.index());
        return awaited.results();
    }

    private static void requireAnswers(BackendResults.Awaited awaited, long transaction) {
        awaited.refusal().ifPresent(refused -> {
            throw refused.asException();
        });
        if (!awaited.isComplete()) {
            throw new Failure.OutcomeUnknown(Long.toString(transaction)).asException();
        }
    }

    private Duration wait(SetOptions options) {
        if (!options.hasApplyTimeout()) {
            return applyTimeout;
        }
        try {
            var wait = options.getApplyTimeout();
            return Duration.ofSeconds(wait.getSeconds(), wait.getNanos());
        } catch (ArithmeticException _) {
            return applyTimeout;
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
