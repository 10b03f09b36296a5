package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.LoopThread;
import dev.trimtab.connections.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings one cluster to its plan, on a thread of its own, and keeps it there. Thread-safe. */
final class ClusterWorker {
    private static final Logger log = LoggerFactory.getLogger(ClusterWorker.class);
    private static final Duration SOON = Duration.ofSeconds(1);
    /** A watch can miss an event. */
    private static final Duration RESYNC = Duration.ofMinutes(5);

    private final String name;
    private final Host host;
    private final Shared shared;
    private final LifecycleSettings settings;
    private final ClusterState state;
    private final LastSeenWriter lastSeen;
    private final LoopThread loop;
    private final Redactor redactor = new Redactor();
    private final Map<String, Deployer> deployers = new HashMap<>();

    /** Null after the cluster has left the configuration. */
    private @Nullable ClusterPlan plan;

    private int polls;

    /** What a worker needs of its target. Its methods are called without the worker's lock, except {@link #report}. */
    interface Host {
        Deployer deployer(String cluster, Destination destination);

        /** The places that the cluster has left, and that may still have releases. */
        List<Destination> formerPlaces(String cluster);

        void cleared(String cluster, Destination place) throws BackendException;

        /** The state is null for a cluster that has left the configuration. */
        void report(String cluster, @Nullable String state, @Nullable BackendException failure);
    }

    ClusterWorker(String name, Host host, Shared shared, LastSeen last) {
        this.name = name;
        this.host = host;
        this.shared = shared;
        this.settings = shared.settings();
        this.state = new ClusterState(name, last);
        this.lastSeen = new LastSeenWriter(name, shared.storage(), last);
        this.loop = new LoopThread(
                "cluster-" + name, this::pass, () -> deployers.values().forEach(Deployer::close));
    }

    /** Reports the new wanted versions at once; {@link LoopThread#wake} begins the work. */
    synchronized void assign(@Nullable ClusterPlan next) {
        if (plan != null && (next == null || !plan.destination().equals(next.destination()))) {
            state.forgetObservation();
        }
        plan = next;
        polls = 0;
        if (next == null) {
            host.report(name, null, BackendUnavailableException.unfinished("its releases are being removed"));
        } else {
            host.report(name, state.toJson(next), state.failure(next));
        }
    }

    /** What the last pass found. */
    synchronized List<Inspector.Difference> drift() {
        return plan == null ? List.of() : state.drift(plan);
    }

    LoopThread loop() {
        return loop;
    }

    private synchronized @Nullable ClusterPlan plan() {
        return plan;
    }

    private Duration pass() {
        ClusterPlan wanted = plan();
        boolean isCorrection = shared.drift().isRequested(name);
        Observation observation = observe(wanted);
        if (isCorrection && deployers.values().stream().noneMatch(Deployer::isBusy)) {
            shared.drift().endRequest(name);
        }
        Duration pause;
        LastSeen seen;
        synchronized (this) {
            if (!Objects.equals(plan, wanted) || Thread.currentThread().isInterrupted()) {
                return Duration.ZERO;
            }
            BackendException failure = observation.problem();
            if (wanted != null) {
                state.update(wanted, observation);
                failure = state.failure(wanted);
                host.report(name, state.toJson(wanted), failure);
            } else if (failure != null) {
                host.report(name, null, failure);
            }
            pause = nextPause(deployers.values().stream().anyMatch(Deployer::isWatched), failure == null);
            shared.changes().observed(name, wanted, observation);
            seen = wanted == null ? null : state.lastSeen(wanted);
        }
        if (seen != null) {
            lastSeen.write(seen, observation.connection() == Observation.Connection.ONLINE);
        }
        return pause;
    }

    /** Polls often after a change, and less often the longer the cluster takes. */
    private Duration nextPause(boolean isWatched, boolean isInSync) {
        Duration longest = settings.pollInterval();
        if (isInSync) {
            polls = 0;
            return isWatched ? RESYNC : longest;
        }
        return isWatched ? longest : new Backoff(SOON, longest).after(++polls);
    }

    private Observation observe(@Nullable ClusterPlan wanted) {
        try {
            List<Destination> formerPlaces = host.formerPlaces(name);
            if (!Objects.equals(plan(), wanted)) {
                return Observation.NONE; // the wanted place may be among the former ones by now
            }
            for (Destination former : formerPlaces) {
                clear(former);
            }
            return wanted == null ? Observation.NONE : converge(wanted);
        } catch (BackendException e) {
            // Only its manager knows whether a cluster of Fleet is online.
            return wanted != null && wanted.destination().fleet() != null
                    ? new Observation(Observation.Connection.UNKNOWN, null, e, Map.of())
                    : Observation.failed(e);
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                log.atError().setCause(e).addKeyValue("cluster", name).log("pass failed");
            }
            return Observation.failed(
                    new BackendRefusedException("the cluster's answer cannot be used; the server's log has the cause"));
        }
    }

    private Observation converge(ClusterPlan wanted) throws BackendException {
        Deployer deployer = deployer(wanted.destination());
        redactor.remember(wanted.releases());
        Observation seen = redactor.redact(deployer.converge(wanted.destination(), wanted.releases()));
        shared.state().leftBehind("cluster", name, deployer.leftBehind());
        return shared.ledger()
                .at(name, wanted.destination())
                .waiting()
                .filter(_ -> seen.problem() == null)
                .map(reason -> new Observation(
                        seen.connection(),
                        seen.observed(),
                        BackendUnavailableException.unfinished(reason),
                        seen.releases()))
                .orElse(seen);
    }

    /** Comes before anything is installed in a new way: two tools must not own one release. */
    private void clear(Destination former) throws BackendException {
        ReleaseLedger.At ledger = shared.ledger().at(name, former);
        BackendException problem = null;
        try {
            // A Config Repo may still have a commit with new files on its way.
            if (!ledger.ids().isEmpty() || former.repo() != null) {
                Deployer deployer = deployer(former);
                problem = deployer.converge(former, List.of()).problem();
                problem = deployer.isBusy() ? null : problem;
            }
        } catch (BackendException e) {
            problem = e;
        }
        if (problem == null && !ledger.ids().isEmpty() && !settings.forgotten().contains(name)) {
            throw BackendUnavailableException.unfinished(ledger.waiting().orElse("its releases are being removed"));
        }
        if (problem != null && !settings.forgotten().contains(name)) {
            throw new BackendUnavailableException("its releases are not yet removed through " + former.place() + ": "
                    + problem.reason() + "; if the cluster is gone for good, name it in the option 'forget'");
        }
        Optional.ofNullable(deployers.remove(former.place())).ifPresent(Deployer::close);
        host.cleared(name, former);
    }

    private Deployer deployer(Destination destination) {
        return deployers.computeIfAbsent(destination.place(), _ -> host.deployer(name, destination));
    }
}
