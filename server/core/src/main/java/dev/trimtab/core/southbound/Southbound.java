package dev.trimtab.core.southbound;

import dev.trimtab.core.controller.Controller;
import dev.trimtab.core.controller.Supervised;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.southbound.backend.Backend;
import dev.trimtab.core.southbound.backend.Connector;
import dev.trimtab.core.southbound.backend.Remark;
import dev.trimtab.core.southbound.drift.Adoption;
import dev.trimtab.core.southbound.drift.DeviceConfiguration;
import dev.trimtab.core.southbound.drift.Drift;
import dev.trimtab.core.southbound.drift.DriftWatch;
import dev.trimtab.core.southbound.reconcile.AdapterRecord;
import dev.trimtab.core.southbound.reconcile.Backlog;
import dev.trimtab.core.southbound.reconcile.Holdings;
import dev.trimtab.core.southbound.reconcile.LateSets;
import dev.trimtab.core.southbound.reconcile.Mastership;
import dev.trimtab.core.southbound.reconcile.Reconciler;
import dev.trimtab.core.southbound.reconcile.Releases;
import dev.trimtab.core.southbound.reconcile.Results;
import dev.trimtab.core.southbound.reconcile.SentRevisions;
import dev.trimtab.core.southbound.state.Accounting;
import dev.trimtab.core.southbound.state.InitialSync;
import dev.trimtab.core.southbound.state.Observation;
import dev.trimtab.core.southbound.state.StateReport;
import dev.trimtab.core.southbound.state.StateReports;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.core.target.Change;
import dev.trimtab.core.target.ChangeFeed;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has one reconciler for each target with a connection, and hands it the target's changes.
 *
 * <p>Thread-safe.
 */
public final class Southbound implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Targets targets;
    private final Connector connector;
    private final InstantSource clock;
    private final Mastership mastership;
    private final Results results;
    private final StateReports reports;
    private final Holdings holdings;
    private final Releases releases;
    private final InitialSync initialSync = new InitialSync(Duration.ofSeconds(2));
    private final Map<TargetId, Running> running = new HashMap<>();
    private final Map<TargetId, DriftWatch> watches = new ConcurrentHashMap<>();
    private volatile Adoption adoption = (target, _, _) -> {
        throw new IllegalStateException("nobody takes over what " + target + " has");
    };
    /** The controllers that all targets share, the last one started first. */
    private final Deque<Supervised> shared = new ConcurrentLinkedDeque<>();

    private volatile Supervisor supervisor = new Supervisor();
    private long seen;
    private volatile boolean closed;

    private record Running(
            TargetSettings settings,
            Backlog backlog,
            StateReport report,
            Accounting accounting,
            Supervised reconciler) {
        void end() {
            reconciler.cancel();
            backlog.close();
            report.end();
        }
    }

    /**
     * Must exist before the transaction service starts: from the replay of the log it learns what the backends hold.
     *
     * @param holder name of this server, noted with the mastership of each target
     */
    public Southbound(ConfigStore store, Targets targets, Connector connector, InstantSource clock, String holder) {
        this.targets = targets;
        this.connector = connector;
        this.clock = clock;
        this.mastership = new Mastership(store, holder);
        this.results = new Results(store);
        this.reports = new StateReports(targets, clock);
        this.holdings = new Holdings(store, targets);
        this.releases = new Releases(store, targets, connector, mastership, this::retryAt);
    }

    /** The same as {@link #start(Supervisor)}, under a supervisor of its own. */
    public void start() {
        start(supervisor);
    }

    /** Begins to reconcile every target; called once, after the transaction service has started. */
    public void start(Supervisor supervisor) {
        this.supervisor = supervisor;
        shared.push(supervisor.start(reports));
        shared.push(supervisor.start(results));
        seen = targets.feed().last(); // before any reconciler reads a tree, so that none misses a change
        shared.push(supervisor.start(new Dispatcher()));
        initialSync.begin(configured().filter(this::drives).toList());
        releases.start(supervisor);
        targets.onSettings(this::follow);
        configured().forEach(this::follow);
    }

    private Stream<TargetId> configured() {
        return targets.all().stream()
                .map(view -> view.snapshot().target())
                .filter(target -> targets.settings(target).isPresent());
    }

    /** The configurations of which backends may hold something. Known when the transaction service has started. */
    public Collection<TargetSnapshot> held() {
        return holdings.all();
    }

    /** Says who makes transactions of what backends have; called before {@link #start}. */
    public void onAdoption(Adoption by) {
        adoption = by;
    }

    /** Compares what the target's backend has with what it was given; empty where that cannot be known now. */
    public Optional<Drift> drift(TargetId target) {
        DriftWatch watch = watches.get(target);
        try {
            return watch == null ? Optional.empty() : watch.ask();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Gives the target's backend its configuration again, whatever it has. */
    public void correct(TargetId target) {
        DriftWatch watch = watches.get(target);
        if (watch != null) {
            watch.correct();
        }
    }

    /**
     * All that the target's backend has configured.
     *
     * @throws FailureException if it has none, or that does not answer or does not tell
     */
    public DeviceConfiguration read(TargetId target) {
        DriftWatch watch = watches.get(target);
        if (watch == null && drives(target)) { // it was added a moment ago
            throw new Failure.Unavailable("the backend", PAUSE).asException();
        }
        if (watch == null) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend", List.of()).asException();
        }
        return watch.read(targets.require(target).snapshot().served());
    }

    /** Compares the target's backend with what it was given now, not at its time. */
    public void compare(TargetId target) {
        DriftWatch watch = watches.get(target);
        if (watch != null) {
            watch.look();
        }
    }

    /** What the target's adapter says is not sent as it is written; empty for a device, and until the adapter has answered. */
    public Optional<List<Remark>> remarks(TargetId target) {
        Running present;
        synchronized (this) {
            present = running.get(target);
        }
        return present == null ? Optional.empty() : present.accounting().all();
    }

    /** Has the targets of an adapter send again at once what it has refused. */
    private synchronized void retryAt(ConnectionSettings adapter) {
        for (Running present : running.values()) {
            ConnectionSettings connection = present.settings().connection();
            if (connection != null && AdapterRecord.address(connection).equals(AdapterRecord.address(adapter))) {
                present.backlog().signal();
            }
        }
    }

    /** Whether there is a connection to the target's backend. */
    public synchronized boolean reaches(TargetId target) {
        Running present = running.get(target);
        return present != null && present.report().isConnected();
    }

    /** Whether the target has a backend, which is kept as the configuration says. */
    public boolean drives(TargetId target) {
        return targets.settings(target)
                .map(settings -> settings.connection() != null)
                .orElse(false);
    }

    /**
     * What the backends answered to a transaction, once all that have a connection did, or what there is after {@code wait}.
     *
     * @param revisions the transaction's targets, each with the revision it came to
     */
    public List<TargetResult> awaitResults(long index, Map<TargetId, Revision> revisions, Duration wait)
            throws InterruptedException {
        Map<TargetId, Revision> asked = new HashMap<>(revisions);
        asked.keySet().removeIf(target -> !drives(target));
        return results.await(index, asked, wait);
    }

    /** Starts, ends or restarts a target's reconciler as its settings say. */
    private synchronized void follow(TargetId target) {
        TargetSettings wanted = targets.settings(target).orElse(null);
        Running present = running.get(target);
        if (wanted == null && !closed) {
            releases.removed(target, present == null ? null : present.settings().connection());
        }
        if (present != null && !present.settings().equals(wanted)) {
            present.report().withdraw();
            present.end();
            running.remove(target);
            present = null;
        }
        if (closed || present != null) {
            return;
        }
        var report = new StateReport(target, reports, clock);
        if (wanted == null) {
            report.removed();
        } else if (wanted.connection() == null) {
            report.unconnected();
        } else {
            running.put(target, launch(wanted, wanted.connection(), report));
        }
    }

    private Running launch(TargetSettings settings, ConnectionSettings connection, StateReport report) {
        var backlog = new Backlog();
        var accounting = new Accounting(report);
        Supervised reconciler =
                supervisor.start(new TargetController(settings, connection, report, accounting, backlog));
        return new Running(settings, backlog, report, accounting, reconciler);
    }

    /** Runs a target's reconciler and its drift check. After a failure both begin again, with a new term and connection. */
    private final class TargetController implements Controller {
        private final TargetSettings settings;
        private final ConnectionSettings connection;
        private final StateReport report;
        private final Accounting accounting;
        private final Backlog backlog;
        private final LateSets lateSets;

        TargetController(
                TargetSettings settings,
                ConnectionSettings connection,
                StateReport report,
                Accounting accounting,
                Backlog backlog) {
            this.settings = settings;
            this.connection = connection;
            this.report = report;
            this.accounting = accounting;
            this.backlog = backlog;
            this.lateSets = new LateSets(clock, connection.requestTimeout());
        }

        @Override
        public String name() {
            return "reconciler";
        }

        @Override
        public String subject() {
            return settings.target().value();
        }

        @Override
        public boolean isLeaderOnly() {
            return true;
        }

        @Override
        public void run(Context supervision) {
            TargetId target = settings.target();
            releases.recordRemoval(target);
            long term = mastership.next();
            SentRevisions held = takeOver(target, backlog);
            if (held == null) {
                return;
            }
            backlog.signal();
            var context = new Reconciler.Context(
                    settings, connection, held, lateSets, targets, results, report, accounting, releases, clock);
            Backend backend = connect(context, backlog);
            var watch = new DriftWatch(context, backend, backlog, adoption);
            watches.put(target, watch);
            Supervised driftCheck = supervisor.start(watch);
            Runnable onApplied = () -> {
                supervision.succeeded();
                applied(target, watch);
            };
            try {
                new Reconciler(context, backend, backlog, term, onApplied, watch::look).run();
            } finally {
                driftCheck.cancel();
                watch.end();
                watches.remove(target, watch);
            }
        }
    }

    private void applied(TargetId target, DriftWatch watch) {
        initialSync.confirmed(target);
        watch.applied();
    }

    /** A connection whose news wake the reconciler, and have the backend looked at. */
    private Backend connect(Reconciler.Context context, Backlog backlog) {
        TargetId target = context.settings().target();
        var backend = new AtomicReference<Backend>();
        var observation = targets.find(target)
                .map(view -> new Observation(target, view.model(), targets, context.report(), clock, initialSync));
        Runnable onSession = () -> {
            backlog.signal();
            Backend connected = backend.get();
            if (connected != null) {
                observation.ifPresent(looks -> looks.look(connected));
            }
        };
        backend.set(connector.connect(target, context.connection(), onSession));
        onSession.run(); // the first session may have come before there was anybody to look
        return backend.get();
    }

    /** What the backend may hold; null for a reconciler that was ended, which must not take it from the one that follows. */
    private synchronized @Nullable SentRevisions takeOver(TargetId target, Backlog backlog) {
        return backlog.isClosed() ? null : holdings.take(target);
    }

    /** Hands each change to its target's reconciler. */
    private final class Dispatcher implements Controller {
        @Override
        public String name() {
            return "change-dispatcher";
        }

        @Override
        public boolean isLeaderOnly() {
            return true;
        }

        @Override
        public boolean isEssential() {
            return true;
        }

        @Override
        public void run(Context context) throws InterruptedException {
            while (!context.isStopping()) {
                switch (targets.feed().after(seen, LOOK)) {
                    case ChangeFeed.Batch.Changes(List<Change> changes) -> {
                        for (Change change : changes) {
                            hand(change);
                            seen = change.sequence();
                        }
                    }
                    case ChangeFeed.Batch.Lagged() -> {
                        long last = targets.feed().last();
                        tellOfMissedChanges();
                        seen = last;
                    }
                    case ChangeFeed.Batch.Closed() -> {
                        return;
                    }
                }
                context.succeeded();
            }
        }
    }

    private synchronized void hand(Change change) {
        Running present = running.get(change.target());
        if (present != null && change.tree() == Change.Tree.INTENDED) {
            present.backlog().add(change);
        }
    }

    /** Each reconciler finds out by itself what has changed. */
    private synchronized void tellOfMissedChanges() {
        running.forEach((target, present) -> targets.find(target).ifPresent(view -> {
            present.backlog().missed(view.snapshot().revision());
            present.backlog().signal();
        }));
    }

    @Override
    public void close() {
        closed = true;
        List<Running> stopping;
        synchronized (this) {
            stopping = List.copyOf(running.values());
            running.clear();
        }
        stopping.forEach(present -> {
            present.end();
            present.reconciler().interrupt();
        });
        long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
        for (Running present : stopping) { // an answer that has just come is still recorded
            present.reconciler().awaitStop(Duration.ofNanos(end - System.nanoTime()));
        }
        releases.close();
        shared.forEach(Supervised::close);
    }
}
