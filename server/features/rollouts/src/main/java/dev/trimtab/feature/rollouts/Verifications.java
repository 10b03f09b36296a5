package dev.trimtab.feature.rollouts;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.feature.rollouts.health.HealthReader;
import dev.trimtab.feature.rollouts.health.Inquiries;
import dev.trimtab.feature.rollouts.health.Snapshot;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.workflow.runtime.Instance;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps the baseline of each running rollout, and the result of each verified transaction. Thread-safe. */
final class Verifications {
    /** This member of a rollout's context names the transaction after whose undo something was still broken. */
    static final String NOT_RECOVERED = "notRecovered";

    private static final int RESULTS_MAX = 5000;
    private static final int BASELINES_CACHED = 2;

    final SideRecords<Snapshot> baselines;
    private final SideRecords<Verification> results;
    private final HealthReader.Sources sources;
    private final Cache<String, Boolean> triedLogins =
            CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();
    private final Cache<TargetId, Boolean> triedReads =
            CacheBuilder.newBuilder().expireAfterWrite(Duration.ofSeconds(15)).build();

    private final Cache<Scope, Snapshot> requested = CacheBuilder.newBuilder()
            .maximumSize(BASELINES_CACHED)
            .expireAfterWrite(Verifier.POLL.multipliedBy(2))
            .build();

    private record Scope(Map<String, Optional<Revision>> watched, Set<String> changed) {}

    Verifications(HealthReader.Sources sources) {
        this.sources = sources;
        baselines = new SideRecords<>(sources.kernel().store(), "baseline", Snapshot.class, BASELINES_CACHED);
        results = new SideRecords<>(sources.kernel().store(), "verification", Verification.class);
    }

    HealthReader reader() {
        return new HealthReader(sources);
    }

    Backends backends() {
        return sources.backends();
    }

    /** Takes a baseline. The first wave gets the one that its request has just taken, if that is of the same targets and configurations. */
    Snapshot baseline(Set<String> watched, Set<String> changed, boolean isOfRequest, Supplier<Snapshot> reading) {
        var key = new Scope(
                Maps.toMap(
                        watched,
                        name -> sources.kernel()
                                .targets()
                                .find(new TargetId(name))
                                .map(view -> view.snapshot().revision())),
                Set.copyOf(changed));
        Snapshot taken = isOfRequest ? null : requested.asMap().remove(key);
        if (taken == null) {
            taken = reading.get();
            if (isOfRequest) {
                requested.put(key, taken);
            }
        }
        return taken;
    }

    /** Whether it is time for another read of a target whose read-back has failed. */
    boolean mayReadAgain(TargetId target) {
        return triedReads.asMap().putIfAbsent(target, true) == null;
    }

    Optional<Suspensions> suspensions() {
        return sources.features().suspensions();
    }

    boolean isFault(String name) {
        return sources.features().faults().filter(faults -> faults.has(name)).isPresent();
    }

    Optional<Verification> find(long transaction) {
        return results.find(Long.toString(transaction));
    }

    /** Returns the verification of the last wave that has one, with what only earlier waves have compared. */
    Optional<Verification> of(Rollout rollout) {
        return rollout.own().reversed().stream()
                .flatMap(index -> find(index).stream())
                .reduce(Verification::following);
    }

    void put(Verification result) {
        results.put(Long.toString(result.transaction()), result, false);
    }

    /** The result of a rollout, if something has not worked since its undo. */
    Optional<Verification> unrecovered(Instance instance) {
        return Optional.ofNullable(instance.state().context().get(NOT_RECOVERED))
                .flatMap(index -> find(index.asLong()))
                .filter(result -> result.outcome() == Verification.Outcome.NOT_RECOVERED);
    }

    /** Looks again at what an undo has not mended, so that its alarm clears. Logins are tried rarely, since a device may lock the account. Blocks. */
    void recheck(Verification result) {
        Function<Predicate<Verification.Difference>, Set<String>> targets = which -> result.stillBroken().stream()
                .filter(which)
                .map(Verification.Difference::target)
                .collect(Collectors.toSet());
        Verification next = result.rechecked(reader().state(
                        targets.apply(one -> !one.target().equals(TargetId.SYSTEM.value())))
                .logins(
                        targets.apply(one -> one.kind() == Snapshot.Kind.LOGIN
                                && triedLogins.asMap().putIfAbsent(one.target(), true) == null),
                        Inquiries.Occasion.COMPARISON)
                .snapshot());
        if (!next.equals(result)) {
            put(next);
        }
    }

    /** Removes the baselines of rollouts that have ended, and the results that are older than the history. */
    void cleanUp(Set<String> running) {
        baselines.retain(running);
        long first = sources.kernel().store().firstIndex();
        results.retain(results.ids()
                .map(Long::parseLong)
                .filter(index -> index >= first)
                .sorted(Comparator.reverseOrder())
                .limit(RESULTS_MAX)
                .map(String::valueOf)
                .collect(Collectors.toSet()));
    }
}
