package dev.trimtab.feature.rollouts;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.word;

import com.google.common.collect.Streams;
import com.google.common.hash.HashFunction;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Verdict;
import dev.trimtab.contract.rollouts.VerificationDto;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Terms;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.rollouts.health.Inquiries.Occasion;
import dev.trimtab.workflow.runtime.WriteTerms;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a rollout of each change that is verified, has a start time, or goes out in waves. Thread-safe.
 *
 * @param keyed a hash under a key of the server
 */
record DeferredRollouts(
        Rollouts rollouts, Orders orders, HealthChecks checks, Schedules schedules, Supplier<HashFunction> keyed)
        implements DeferredChanges {
    @Override
    public Optional<String> earlier(Change change, How.Deferred how) {
        return rollouts.hasStarted(
                        change.principal(), nullIfEmpty(change.terms().idempotencyKey()))
                ? Optional.of(start(change.principal(), change.terms(), how, () -> {
                            throw Planner.refusal(
                                    "the rollout of this idempotency key has just been removed; send the request again");
                        })
                        .instance()
                        .id())
                : Optional.empty();
    }

    @Override
    public Job prepare(Change change, How.Deferred how, Tried tried) {
        Principal author = change.principal();
        Optional<Schedule.Time> time = schedules.time(how.start());
        String policy = how instanceof How.InWaves waves ? waves.policy() : "";
        Order order = checks.prepared(
                author,
                orders.ofChange(
                        author, tried, policy, consent(author, change.terms().consent())),
                how,
                tried);
        return new Ordered(this, change, how, tried.result(), divided(author, order, how), time.orElse(null));
    }

    Order divided(Principal author, Order order, How.Deferred how) {
        return rollouts.divided(author, order, how instanceof How.InWaves waves ? waves.sizes() : "");
    }

    /** The waves are committed in the author's name, so their standing consent counts too. */
    Consent consent(Principal author, Consent given) {
        return given.and(orders.kernel().transactions().standingConsent(author));
    }

    /** Starts the rollout of an order, or finds the one that the same request has started. */
    Progress start(Principal author, Terms terms, How.Deferred how, Supplier<Order> ordering) {
        String waves = how instanceof How.InWaves given
                ? given.policy() + (given.sizes().isEmpty() ? "" : "/" + given.sizes())
                : "";
        return rollouts.start(
                        author,
                        nullIfEmpty(terms.idempotencyKey()),
                        keyed.get()
                                .hashString(waves + how.request(), StandardCharsets.UTF_8)
                                .toString(),
                        ordering,
                        new WriteTerms(consent(author, terms.consent()).words(), terms.noOverwrite()),
                        how.start() == null ? null : (id, order) -> schedule(author, how, id, order))
                .orElseThrow(() -> new Failure.KeyReused(terms.idempotencyKey(), 0).asException());
    }

    /** The time is checked only for a new rollout, so that a repeated request gets its answer also after that time. */
    private void schedule(Principal principal, How.Deferred how, String id, Order order) {
        Order.Author author = Objects.requireNonNull(order.author());
        schedules.store(
                id,
                schedules.time(how.start()).orElseThrow(),
                author,
                rollouts.policy(principal, order),
                orders.tryOut(author.principal(), order));
    }

    @Override
    public Verdict verdict(Principal reader, String id) {
        Progress progress = rollouts.whole(rollouts.require(reader, id));
        Optional<Rollout> rollout = progress.rollout().filter(one -> one.goal().kind() != null);
        List<Long> transactions = rollout.map(Rollout::own).orElse(List.of());
        Verdict.Stand stand = switch (progress.status()) {
            case SCHEDULED, RUNNING, PAUSED, GOING_BACK -> Verdict.Stand.OPEN;
            case COMPLETED, CATCHING_UP -> Verdict.Stand.KEPT;
            case FAILED, ROLLED_BACK, ABORTED -> Verdict.Stand.FAILED;
        };
        Stream<String> reasons = Streams.concat(
                progress.message().stream(),
                progress.obstacle().stream(),
                transactions.stream()
                        .flatMap(index -> checks.firstLoss(reader, index).stream())
                        .limit(1));
        return new Verdict(
                id,
                stand,
                word(progress.status()),
                transactions.isEmpty() ? 0 : transactions.getFirst(),
                rollout.flatMap(one -> checks.of(reader, one))
                        .map(VerificationDto::outcome)
                        .orElse(""),
                reasons.collect(Collectors.joining("; ")));
    }

    @Override
    public boolean isOpen(String id) {
        return rollouts.isOpen(id);
    }

    @Override
    public void abort(Principal principal, String id, String reason) {
        if (Set.of(Progress.Status.SCHEDULED, Progress.Status.RUNNING, Progress.Status.PAUSED)
                .contains(rollouts.require(principal, id).status())) {
            var _ = rollouts.abort(principal, id, true, reason);
        }
    }

    /** The order of one change. Its time is null if it starts at once. */
    private record Ordered(
            DeferredRollouts all,
            Change change,
            How.Deferred how,
            CommitResult tried,
            Order order,
            Schedule.@Nullable Time time)
            implements Job {
        @Override
        public List<DestructiveEffect> effects() {
            return all.checks.effects(change.principal(), order, tried);
        }

        @Override
        public Deferral plan() {
            Principal author = change.principal();
            if (!change.isDryRun()) {
                requireConsent(author, all.consent(author, change.terms().consent()));
            }
            List<Rollout.Wave> waves = all.rollouts.plan(author, order);
            HealthChecks.Plan health =
                    all.checks.plan(author, order, tried, change.isDryRun() ? Occasion.DRY_RUN : Occasion.BASELINE);
            List<String> warnings = new ArrayList<>(all.rollouts.warnings(author, order));
            warnings.addAll(health.warnings());
            if (time != null && tried.objections().stream().anyMatch(one -> one.check() == Check.APPROVAL)) {
                warnings.add("the change needs an approval, which is requested at " + time.start()
                        + " and has to be given by " + time.latest());
            }
            return new Deferral(
                    null,
                    each(waves, wave -> new Deferral.Wave(wave.name(), wave.clusters())),
                    health.watched(),
                    health.unwatched(),
                    warnings);
        }

        private void requireConsent(Principal author, Consent consent) {
            if (how instanceof How.InWaves) {
                all.orders.requireConsentInWaves(author, consent, tried.withEffects(effects()));
            } else {
                all.orders.kernel().transactions().requireConsent(author, consent, effects());
            }
        }

        @Override
        public String start() {
            return all.start(change.principal(), change.terms(), how, () -> order)
                    .instance()
                    .id();
        }
    }
}
