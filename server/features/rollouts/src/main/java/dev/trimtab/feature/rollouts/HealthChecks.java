package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.changes.How;
import dev.trimtab.contract.rollouts.VerificationDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.rollouts.health.Changes;
import dev.trimtab.feature.rollouts.health.HealthGate;
import dev.trimtab.feature.rollouts.health.HealthReport;
import dev.trimtab.feature.rollouts.health.Inquiries.Occasion;
import dev.trimtab.feature.rollouts.health.Snapshot;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a change can be verified, and shows people the plans and the results. Thread-safe. */
record HealthChecks(Kernel kernel, Subjects subjects) {
    /** What a health check would compare, and what not. */
    record Plan(List<String> watched, List<String> unwatched, List<String> warnings) {
        static final Plan NONE = new Plan(List.of(), List.of(), List.of());
    }

    /** An order with what its health check has to know. Refuses what no undo could take back, or may take back. */
    Order prepared(Principal author, Order order, How.Deferred how, DeferredChanges.Tried tried) {
        boolean isOneWave = !(how instanceof How.InWaves);
        CommitResult result = tried.result();
        Set<TargetId> changed =
                Sets.union(result.targets().keySet(), result.hidden().keySet());
        JsonNode verify = how.verify();
        String watch = verify == null ? "" : HealthGate.of(verify).watch();
        Order next = order.watching(new Order.Watch(
                verify == null ? null : verify.<ObjectNode>deepCopy().without("watch"),
                isOneWave,
                changed.stream().noneMatch(target -> suspensions(target).isPresent()),
                Sets.difference(names(changed), order.places().keySet()).immutableCopy(),
                watch.isEmpty() ? Set.of() : names(kernel.reads().select(author, Selector.parse(watch)))));
        Subject subject = subject(author, next);
        if (subject.verifier().isPresent()) {
            requireUndoable(tried);
            if (!next.watchOrNone().mayLock()
                    && subject.policy().confirmWithin().isPresent()) {
                throw refusal(
                        "the lock of the policy's confirm-within would make the suspension of a SIM card wait; choose a policy without it");
            }
        }
        List<String> away = OnTargets.names(
                subject.members().stream().filter(Member::isAbsent).toList());
        if (isOneWave && how.start() == null && !away.isEmpty()) {
            throw refusal(HealthCheck.names(away) + " would not get it now: "
                    + subject.member(away.getFirst()).orElseThrow().reason());
        }
        return next;
    }

    /** The effects of a dry run, with the places that the automatic undo of the order's waves could not give back. */
    List<DestructiveEffect> effects(Principal author, Order order, CommitResult tried) {
        Subject subject = subject(author, order);
        boolean isTimed = subject.policy().confirmWithin().isPresent();
        if (!isTimed && subject.verifier().isEmpty()) {
            return tried.effects();
        }
        List<DestructiveEffect> unrestorable = kernel.transactions()
                .previews()
                .ofPromisedUndo(author, tried.targets(), isTimed ? Lineage::timed : Lineage::verified);
        return Stream.concat(tried.effects().stream(), unrestorable.stream()).toList();
    }

    private static Set<String> names(Collection<TargetId> targets) {
        return targets.stream()
                .filter(target -> !target.equals(TargetId.SYSTEM))
                .map(TargetId::value)
                .collect(Collectors.toSet());
    }

    private Optional<Suspensions> suspensions(TargetId target) {
        return subjects.verifications
                .suspensions()
                .filter(all -> kernel.targets()
                        .findLoaded(target)
                        .filter(view -> all.arePossibleIn(view.model()))
                        .isPresent());
    }

    private void requireUndoable(DeferredChanges.Tried tried) {
        CommitResult result = tried.result();
        result.targets().forEach((target, change) -> {
            if (suspensions(target)
                    .filter(all -> change.edits().stream().anyMatch(all::includes))
                    .isPresent()) {
                throw refusal(
                        "it suspends a SIM card, which must never be undone automatically. Suspend the card in a change of its own");
            }
        });
        result.effects().stream()
                .filter(effect -> effect.kind() != DestructiveEffect.Kind.OVERWRITE) // the undo gives that value back
                .filter(effect -> !effect.isReversible() && !tried.reversible().contains(effect))
                .findFirst()
                .ifPresent(effect -> {
                    throw refusal("an undo could not repair its effect at " + effect.target() + ": " + effect.text());
                });
    }

    private Subject subject(Principal reader, Order order) {
        return subjects.beforeStart(order, target -> kernel.reads().read(reader, Action.READ, new TargetId(target)));
    }

    /** Looks at what works now. Refuses an order of which nothing could be watched. Blocks. */
    Plan plan(Principal reader, Order order, CommitResult tried, Occasion occasion) {
        Verifier verifier = subject(reader, order).verifier().orElse(null);
        if (verifier == null) {
            return Plan.NONE;
        }
        Snapshot baseline = verifier.baseline(order.places().keySet(), occasion);
        var report = new HealthReport(kernel.reads(), reader);
        List<String> unwatched = report.unwatched(baseline.gaps());
        if (baseline.isBlind()) {
            throw refusal(
                    "nothing can be watched: no target reports anything that works, and none has a device to log in to"
                            + unwatched.stream()
                                    .map(gap -> ". Not watched " + gap)
                                    .collect(Collectors.joining()));
        }
        Changes changes =
                Changes.of(List.of(tried.targets()), subjects.verifications.backends(), UnaryOperator.identity());
        return new Plan(
                report.watched(baseline, verifier.gate()),
                unwatched,
                Streams.concat(
                                report.blindSpots(baseline, changes).stream(),
                                report.idleExpectations(baseline, verifier.gate()).stream(),
                                unknownNames(verifier.gate()))
                        .toList());
    }

    private Stream<String> unknownNames(HealthGate gate) {
        return gate.expected().stream()
                .filter(name -> !name.startsWith("/")
                        && !HealthGate.NAMES.contains(name)
                        && !subjects.verifications.isFault(name))
                .map(name -> "the expected loss '" + name
                        + "' is no path, no type of alarm, no compliance rule, and none of "
                        + String.join(", ", HealthGate.NAMES));
    }

    private static FailureException refusal(String reason) {
        return Planner.refusal("the change cannot be verified, because " + reason);
    }

    /** The result of a transaction; a hidden one is not found. */
    VerificationDto require(Principal reader, long transaction) {
        return shown(reader, subjects.verifications.find(transaction))
                .orElseThrow(() ->
                        new Failure.NotFound("transaction " + transaction + " has no verification").asException());
    }

    /** Returns the first loss that the verification of a transaction has found and the reader may see. */
    Optional<String> firstLoss(Principal reader, long transaction) {
        return subjects.verifications.find(transaction).flatMap(new HealthReport(kernel.reads(), reader)::firstLoss);
    }

    /** Whether the waves of a rollout are verified. */
    boolean verifies(String rollout) {
        return subjects.orders
                .find(rollout)
                .filter(order -> order.watchOrNone().verify() != null
                        || (order.policy() != null
                                && new Policy(order.policy()).health().isPresent()))
                .isPresent();
    }

    /** The result of a rollout's last wave that has one. */
    Optional<VerificationDto> of(Principal reader, Rollout rollout) {
        return shown(reader, subjects.verifications.of(rollout));
    }

    private Optional<VerificationDto> shown(Principal reader, Optional<Verification> result) {
        return result.flatMap(new HealthReport(kernel.reads(), reader)::of);
    }
}
