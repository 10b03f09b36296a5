package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.diff.DeviceMemory;
import dev.trimtab.southbound.diff.PriorValues;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.DriftWatch;
import dev.trimtab.southbound.drift.Intact;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.reconcile.BackendContext;
import dev.trimtab.southbound.reconcile.Backlog;
import dev.trimtab.southbound.reconcile.EffectQuery;
import dev.trimtab.southbound.reconcile.LateSets;
import dev.trimtab.southbound.reconcile.Mastership;
import dev.trimtab.southbound.reconcile.Reconciler;
import dev.trimtab.southbound.reconcile.Releases;
import dev.trimtab.southbound.reconcile.Results;
import dev.trimtab.southbound.reconcile.Resync;
import dev.trimtab.southbound.reconcile.SentRevisions;
import dev.trimtab.southbound.reconcile.SentRevisionsByBackend;
import dev.trimtab.southbound.reconcile.SetAside;
import dev.trimtab.southbound.reconcile.UnrestoredBackend;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.TargetState;
import dev.trimtab.southbound.state.Telemetry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the reconciler and the drift check of one backend. After a failure both begin again, with a new term and connection. */
final class BackendController implements Controller {
    private static final Duration START_POLL = Duration.ofMillis(10);

    private final BackendId id;
    private final TargetSettings settings;
    private final ConnectionSettings connection;
    private final Shared shared;
    private final StateReport report;
    private final Accounting accounting;
    private final Backlog backlog = new Backlog();
    private final LateSets lateSets;
    private final Pacer.Turn turn;
    private final Hold hold;
    private volatile @Nullable DriftWatch watch;
    private volatile @Nullable Previewer previewer;

    /** The services that the controllers of all backends share. */
    record Shared(
            ConfigStore store,
            Targets targets,
            Connector connector,
            Mastership mastership,
            SentRevisionsByBackend holdings,
            Results results,
            Releases releases,
            RevisionMarks marks,

            UnrestoredTargets unrestored,
            Holds holds,

            Telemetry telemetry,
            Adoption adoption,
            BiPredicate<TargetId, Path> environment,
            Supervisor supervisor,
            InstantSource clock,
            Pacer resyncs,
            ApplyObserver observer,
            Function<TargetSnapshot, Claims> claims) {}

    BackendController(TargetSettings settings, String name, TargetState state, Shared shared) {
        this.id = new BackendId(settings.target(), name);
        this.settings = settings;
        this.connection = requireNonNull(settings.backends().get(name));
        this.shared = shared;
        this.turn = shared.resyncs().turn();
        this.report = new StateReport(state, name, shared.clock());
        this.accounting = new Accounting(report);
        this.hold = shared.holds().of(id, report, turn);
        this.lateSets = new LateSets(shared.clock(), connection.requestTimeout());
    }

    BackendId id() {
        return id;
    }

    ConnectionSettings connection() {
        return connection;
    }

    Backlog backlog() {
        return backlog;
    }

    /** A backend with a change goes before those that only wait to be compared. */
    void add(Change change) {
        backlog.add(change);
        turn.hurry();
    }

    String progress() {
        return report.progress();
    }

    boolean isConnected() {
        return report.isConnected();
    }

    Optional<List<Remark>> notInEffect() {
        return accounting.notInEffect();
    }

    Optional<List<Remark>> remarks() {
        return accounting.all();
    }

    /** Blocks. An exclusive device has nothing of others. */
    List<BackendPreview> previews(TargetChange change, TargetSnapshot present, boolean isUndo) {
        Previewer running = previewer;
        if (running == null) {
            return List.of();
        }
        List<BackendPreview> all = new ArrayList<>();
        if (running.isOffered() && !change.edits().isEmpty()) {
            all.addAll(running.of(change, present.model().root(), isUndo));
        }
        if (!connection.exclusive() && connection.adapter() == null) {
            all.addAll(running.ofOwnedLists(change, present));
            all.addAll(running.ofReturning(change, present));
        }
        return List.copyOf(all);
    }

    /** False if it is known to drive a device, or an adapter that destroys nothing. Does not block. */
    boolean mayHaveEffects() {
        return mayOffer(Backend.Features::hasEffects);
    }

    /** False if it is known to drive a device. Does not block. */
    boolean mayBeAdapter() {
        Previewer running = previewer;
        return mayOffer(_ -> running != null && running.backend().mayForecast());
    }

    private boolean mayOffer(Predicate<Backend.Features> feature) {
        Previewer running = previewer;
        Backend.Features features =
                running == null ? Backend.Features.NONE : running.backend().features();
        return features.equals(Backend.Features.NONE) ? connection.adapter() != null : feature.test(features);
    }

    /** The adapter, once it has announced its features. Waits only for one that is starting inside the server. */
    EffectQuery awaitAdapter(Duration longest) throws BackendRefusedException, BackendUnavailableException {
        long deadline = System.nanoTime() + longest.toNanos();
        try {
            while (isStarting() && deadline - System.nanoTime() > 0) {
                Thread.sleep(START_POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Previewer running = previewer;
        if (running == null || running.backend().session() == 0) {
            throw new BackendUnavailableException("the adapter is not running");
        }
        running.backend().modules();
        return new EffectQuery(running.backend(), running.held());
    }

    private boolean isStarting() {
        Previewer running = previewer;
        return connection.adapter() != null
                && !backlog.isClosed()
                && (running == null
                        || (running.backend().session() == 0
                                && running.backend().problem().isEmpty()));
    }

    /** The connection; empty until it runs. */
    Optional<Backend> backend() {
        return Optional.ofNullable(previewer).map(Previewer::backend);
    }

    /** Empty until it runs. */
    Optional<DriftWatch> watch() {
        return Optional.ofNullable(watch);
    }

    /** Gives the backend its configuration again, also if it is held. */
    void correct(boolean freesValues) {
        watch().ifPresent(DriftWatch::correct);
        hold.correct(freesValues);
        backlog.signal();
    }

    /** Takes back what it has reported: its settings count no more. */
    void withdraw() {
        report.withdraw();
    }

    /** From here on it neither takes over the backend nor reports. */
    synchronized void end() {
        backlog.close();
        report.end();
    }

    @Override
    public String name() {
        return "reconciler";
    }

    @Override
    public String subject() {
        return id.toString();
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public void run(Context supervision) throws InterruptedException {
        shared.releases().recordRemoval(id.target());
        boolean isRestored = shared.unrestored().reason(id.target()).isEmpty();
        long term = shared.mastership().next();
        SentRevisions held = takeOver();
        if (held == null) {
            return;
        }
        backlog.signal();
        var context = new BackendContext(
                id,
                settings,
                connection,
                held,
                lateSets,
                shared.targets(),
                shared.results(),
                report,
                accounting,
                shared.releases(),
                shared.marks(),
                shared.store()::transaction,
                shared.clock(),
                shared.observer(),
                shared.claims(),
                new PriorValues(shared.store(), id),
                new DeviceMemory(shared.store(), id),
                shared.environment());
        var setAside = new SetAside(context, shared.store());
        report.term(term);
        turn.await(context.hasChangesWaiting() || connection.adapter() != null);
        if (backlog.isClosed()) {
            turn.end();
            return;
        }
        Backend backend = connect();
        var drift = new DriftWatch(context, backend, backlog, shared.adoption(), hold);
        watch = drift;
        previewer =
                new Previewer(id.name(), backend, held, shared.store().jumps().revisions(id.target()), context.prior());
        Supervised driftCheck = shared.supervisor().start(drift);
        Runnable onApplied = () -> {
            supervision.succeeded();
            shared.telemetry().initialSync().confirmed(id.target());
            drift.applied();
        };
        try {
            if (!isRestored) {
                turn.end();
                new UnrestoredBackend(context, backend, backlog).run();
            } else if (hold.awaitRelease(context, backend, backlog, drift::look)) {
                var resync = new Resync(context, backend, term, turn, given -> Intact.isOn(backend, given, context));
                new Reconciler(context, backend, backlog, setAside, resync, onApplied, drift::look).run();
            }
        } finally {
            driftCheck.cancel();
            drift.end();
            watch = null;
            previewer = null;
        }
    }

    /** The revisions that the backend may hold; null for an ended controller, which must not take them from its successor. */
    private synchronized @Nullable SentRevisions takeOver() {
        return backlog.isClosed() ? null : shared.holdings().take(id);
    }

    /** Opens a connection. Each change of its session wakes the reconciler and updates the observation. */
    private Backend connect() {
        var backend = new AtomicReference<Backend>();
        var observation = shared.targets()
                .find(id.target())
                .map(view -> new Observation(
                        id,
                        view.model(),
                        shared.targets(),
                        report,
                        shared.clock(),
                        shared.telemetry(),
                        connection.telemetry().isEnabled()));
        Runnable onSession = () -> {
            backlog.signal();
            Backend connected = backend.get();
            if (connected != null) {
                observation.ifPresent(looks -> looks.look(connected));
            }
        };
        Backend opened = shared.connector().connect(id.target(), connection, onSession);
        backend.set(opened);
        onSession.run(); // the first session may have come before there was anybody to look
        return opened;
    }
}
