package dev.trimtab.feature.services.override;

import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.restore.BackgroundWork;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings the values of services back when their override has ended. It keeps no record: the claims say what is overridden. */
public final class Restorer implements AlarmSource {
    private static final AlarmType NOT_RESTORED = new AlarmType(
            "service-not-restored", "Take back what was changed during the override, or change the instance.");
    private static final Principal SERVICES = Principal.ofServer("services", Source.RENDERER);
    private static final Operation.Condition ALWAYS = new Operation.Condition(0, (_, _, _) -> Optional.empty());
    private static final Resource DEFINITIONS = Resource.of(TargetId.SYSTEM, Path.parse("/system/services"));
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Backoff RETRIES = new Backoff(INTERVAL, Duration.ofSeconds(30));
    private static final int FAILURES_BEFORE_ALARM = 2;
    private static final int SINGLE_INSTANCES_MAX = 20;

    private final Kernel kernel;
    private final Ownership ownership;
    private final CatalogReader catalogs;
    private final Map<TargetId, Retry> retries = new ConcurrentHashMap<>();
    private volatile boolean hasPolled;

    /** @param problem empty if it only has to wait, as for a lock */
    private record Retry(int failures, Instant next, String problem) {}

    public Restorer(Kernel kernel, Ownership ownership, CatalogReader catalogs) {
        this.kernel = kernel;
        this.ownership = ownership;
        this.catalogs = catalogs;
    }

    /** Its first round also renders the claims, so that the first write need not. */
    public Controller controller() {
        return Periodic.onLeader("service-overrides", INTERVAL, this::poll)
                .startingNow()
                .idleWhile(this::isIdle, kernel.targets().changes()::watchConfigurations);
    }

    private void poll() {
        Set<TargetId> targets = catalogs.in(kernel.targets()).byTarget().keySet();
        retries.keySet().retainAll(targets);
        if (!BackgroundWork.OVERRIDES.isPaused(kernel.store())) {
            targets.forEach(this::attempt);
        }
        hasPolled = true;
    }

    private void attempt(TargetId target) {
        Instant now = kernel.clock().instant();
        Retry last = retries.getOrDefault(target, new Retry(0, now, ""));
        if (now.isBefore(last.next())) {
            return;
        }
        try {
            kernel.targets().find(target).ifPresent(view -> restore(target, due(view.snapshot())));
            retries.remove(target);
        } catch (FailureException e) {
            boolean waits = e instanceof TargetLockedException || e.failure() instanceof Failure.Unavailable;
            int failures = last.failures() + 1;
            retries.put(
                    target,
                    new Retry(
                            failures,
                            now.plus(RETRIES.after(failures)),
                            waits ? "" : e.failure().message()));
        }
    }

    private List<Claim> due(TargetSnapshot snapshot) {
        Claims claims = ownership.claims(snapshot);
        if (claims.overridden().isEmpty()) {
            return List.of();
        }
        List<Overrides.Entry> open = ownership.overrides().allowingWrites(snapshot.target());
        return claims.overridden().stream()
                .filter(node -> Overrides.covering(open, node.path()).isEmpty())
                .flatMap(node -> Stream.ofNullable(claims.winner(node)))
                .toList();
    }

    /** All at once, since values may depend on each other. If that is invalid, one instance must not hold up the others. */
    private void restore(TargetId target, List<Claim> due) {
        if (due.isEmpty()) {
            return;
        }
        try {
            commit(target, due);
        } catch (MistakesException e) {
            List<List<Claim>> byInstance = new ArrayList<>(due.stream()
                    .collect(Collectors.groupingBy(claim -> claim.by().instance()))
                    .values());
            if (byInstance.size() > 1) {
                Collections.shuffle(byInstance);
                byInstance.stream().limit(SINGLE_INSTANCES_MAX).forEach(claims -> commitIfValid(target, claims));
            }
            throw e;
        }
    }

    private void commitIfValid(TargetId target, List<Claim> claims) {
        try {
            commit(target, claims);
        } catch (MistakesException _) {
            // The next attempt reports what is left.
        }
    }

    /** The renderer restores the claims at the paths that this source names. */
    private void commit(TargetId target, List<Claim> claims) {
        List<Operation> operations = claims.stream()
                .map(claim -> claim.node().path())
                .distinct()
                .<Operation>map(path -> new Operation.Require(target, path, ALWAYS))
                .toList();
        kernel.transactions()
                .commit(new Command(
                        SERVICES,
                        operations,
                        "Restore the values of services: their override has ended",
                        "",
                        Map.of(),
                        false));
    }

    @Override
    public String name() {
        return "overrides of services";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NOT_RESTORED);
    }

    /** The cause may name any enterprise's instance, so the alarm is for those who may read the definitions. */
    @Override
    public void check(Findings findings) {
        if (!hasPolled) {
            findings.keep(_ -> true);
        }
        retries.forEach((target, retry) -> {
            AlarmId id = NOT_RESTORED.at(DEFINITIONS, target.value());
            if (retry.problem().isEmpty() || retry.failures() < FAILURES_BEFORE_ALARM) {
                findings.keep(id::equals);
            } else {
                findings.raise(new Finding(
                                id,
                                Severity.MAJOR,
                                "The values of services on target " + target + " cannot be restored: "
                                        + retry.problem())
                        .mendedAt("/targets/" + target));
            }
        });
    }

    @Override
    public boolean isIdle() {
        return hasPolled
                && retries.isEmpty()
                && catalogs.in(kernel.targets()).byTarget().isEmpty();
    }
}
