package dev.trimtab.southbound.control;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claims;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.devicetest.TestResults;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.Mastership;
import dev.trimtab.southbound.driver.Releases;
import dev.trimtab.southbound.driver.SetAside;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Status;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.DeviceReadings;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.proxy.ProxyList;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.records.SentLease;
import dev.trimtab.southbound.records.SentRevisionsByBackend;
import dev.trimtab.southbound.records.TrustedDevice;
import dev.trimtab.southbound.records.UnreadUndo;
import dev.trimtab.southbound.runner.ComparisonCommands;
import dev.trimtab.southbound.runner.DriftQuery;
import dev.trimtab.southbound.runner.PeriodicImport;
import dev.trimtab.southbound.runner.RoundCommands;
import dev.trimtab.southbound.runner.Runner;
import dev.trimtab.southbound.runner.StoreCommands;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.StateStream;
import dev.trimtab.southbound.state.TargetState;
import dev.trimtab.southbound.state.Telemetry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the loop of one backend, and tells its state. After a failure it begins again, with a new term and connection. */
public final class BackendController implements Controller {
    private static final Duration CORRECTION_PATIENCE = Duration.ofSeconds(25);

    private final BackendId id;
    private final TargetSettings settings;
    private final ConnectionSettings connection;
    private final Shared shared;
    private final StateReport report;
    private final Accounting accounting;
    private final Runner runner;
    private final UnsavedEdits unsavedEdits;
    private final Pacer.Turn turn;
    private final ExpectedReboot reboot;
    private final StateStream stream = new StateStream();
    private volatile @Nullable Session session;
    private volatile @Nullable Observation observation;
    private volatile boolean isDeposed;

    /** The connection and the drivers, which exist only while the controller runs. */
    record Session(Backend backend, Drivers drivers, DeviceReadings readings) {}

    /** The services that the controllers of all backends share. */
    public record Shared(
            ConfigStore store,
            Targets targets,
            Connector connector,
            Mastership mastership,
            SentRevisionsByBackend sent,
            ChangeLog log,
            Overwritten overwritten,
            DeviceArchive archive,
            Corrections corrections,
            Results results,
            Outcomes outcomes,
            Releases releases,
            RevisionMarks marks,

            UnrestoredTargets unrestored,
            SystemSection<ProxyList> proxies,
            Holds holds,

            Telemetry telemetry,
            Adoption adoption,
            BiPredicate<TargetId, Path> environment,
            Predicate<TargetChange> isSuspension,
            Supervisor supervisor,
            InstantSource clock,
            Pacer resyncs,
            Pacer reads,
            DeviceReadings.Kept readings,
            Function<Command, CommitResult> commit,
            ApplyObserver observer,
            Function<TargetSnapshot, Claims> claims) {}

    BackendController(TargetSettings settings, String name, TargetState state, Shared shared) {
        this.id = new BackendId(settings.target(), name);
        this.settings = settings;
        this.connection = requireNonNull(settings.backends().get(name));
        this.shared = shared;
        this.turn = shared.resyncs().turn();
        this.report = new StateReport(
                state,
                name,
                text -> shared.targets()
                        .findLoaded(settings.target())
                        .map(view -> view.snapshot().masked(text))
                        .orElse(text));
        this.accounting = new Accounting(report);
        this.unsavedEdits = new UnsavedEdits(
                shared.clock(), () -> state().watch().findings().last().drift());
        this.runner = new Runner(
                BackendState.initial(
                        new BackendState.Settings(id, ManagementPolicy.of(connection), connection.requestTimeout()),
                        shared.holds().of(id, location(), connection.isObserved())),
                shared.clock(),
                report,
                new StoreCommands(
                        id,
                        shared.holds(),
                        new TrustedDevice(shared.store(), id),
                        new UnreadUndo(shared.store(), id),
                        shared.results(),
                        shared.clock()));
        // A connection can outlast the reboot, as at a proxy. Then no new session compares the device.
        this.reboot = new ExpectedReboot(
                BackendRecords.reboots(shared.store(), id), report, shared.clock(), this::checkDrift);
    }

    public BackendId id() {
        return id;
    }

    public ConnectionSettings connection() {
        return connection;
    }

    public BackendQuestions questions() {
        return new BackendQuestions(this);
    }

    public ImportCalls imports() {
        return new ImportCalls(this);
    }

    public AdapterCalls adapter() {
        return new AdapterCalls(this);
    }

    DeviceRequests device() {
        return new DeviceRequests(this);
    }

    Shared shared() {
        return shared;
    }

    /** Returns the current session; empty until the controller runs. */
    Optional<Session> current() {
        return Optional.ofNullable(session);
    }

    Session running() throws BackendUnavailableException {
        return current().orElseThrow(() -> new BackendUnavailableException("it is not connected yet"));
    }

    Runner runner() {
        return runner;
    }

    public TestResults testResults() {
        return new TestResults(records().tests(), report);
    }

    boolean isStopped() {
        return runner.isStopped();
    }

    /** The state of its loop. Does not block. */
    BackendState state() {
        return runner.state();
    }

    public Status status() {
        return state().status();
    }

    /** Whether a confirmed commit waits at its device. The device is locked meanwhile, and no comparison runs. */
    public boolean holdsCommit() {
        return state().delivery().provisional() != null;
    }

    /** The results of its last comparison; empty until the controller runs. */
    public Optional<Watch.Findings> findings() {
        return Optional.ofNullable(session).map(_ -> state().watch().findings());
    }

    /** Passes an event to the loop. Does not block. */
    public void submit(Event event) {
        runner.submit(event);
    }

    /** Starts a drift check that applies the policy, as the timer does. */
    public void checkDrift() {
        submit(new Event.ComparisonRequested(true));
    }

    /** Compares the backend with what it was given, and changes nothing. Blocks. */
    public Checked drift() throws InterruptedException {
        Session running = session;
        return running == null
                ? Checked.unknown(id.name(), "it is not connected yet")
                : new DriftQuery(runner, running.drivers()).ask();
    }

    private String location() {
        return shared.proxies().in(shared.targets()).location(connection);
    }

    /** Whether the URL of the backend's proxy has changed since this controller was created. */
    boolean hasMoved() {
        return connection.proxy() != null && !state().hold().location().equals(location());
    }

    /** Passes a committed change to the loop. A backend with a change gets its turn before those that only wait for a comparison. */
    void add(Change change) {
        TargetSnapshot after = change.view().snapshot();
        List<Path> touched = change.edits().stream().map(Edit::path).toList();
        submit(new Event.Committed(new Backlog.Step(after.revision(), change.transaction(), touched), after));
        turn.hurry();
        observation().ifPresent(now -> now.committed(after, touched));
    }

    void observe(Observation next) {
        observation = next;
    }

    /** Returns the observation of the backend's state; empty until the controller has begun to connect. */
    Optional<Observation> observation() {
        return Optional.ofNullable(observation);
    }

    StateReport report() {
        return report;
    }

    Accounting accounting() {
        return accounting;
    }

    /** Returns the backend's hold. Until the backend is connected, that is the stored one. */
    public Hold hold() {
        Hold hold = state().hold();
        return hold.stage() == Hold.Stage.STORED ? storedHold() : hold;
    }

    private Hold storedHold() {
        return shared.holds().of(id, state().hold().location(), connection.isObserved());
    }

    ExpectedReboot reboot() {
        return reboot;
    }

    /** The number of the present connection, or 0 without one. */
    long session() {
        return backend().map(Backend::session).orElse(0L);
    }

    public boolean isHeldAfterRestore() {
        return shared.holds().has(id);
    }

    /** Returns the backend's answer to the transaction that has led to a configuration. */
    public Optional<TargetResult> result(TargetSnapshot of) {
        return shared.outcomes()
                .ofBackends(of.transaction(), id.target(), of.revision())
                .getOrDefault(id.name(), Optional.empty());
    }

    /** Waits until the status shows the results that are stored by now. */
    public void awaitRecorded(Duration patience) throws InterruptedException {
        runner.awaitRecorded(patience);
    }

    StateStream stream() {
        return stream;
    }

    public ChangeLog log() {
        return shared.log();
    }

    public BackendRecords records() {
        return new BackendRecords(shared.store(), id);
    }

    /** Whether the backend is known to be a device. Does not block. */
    public boolean isDevice() {
        return connection.adapter() == null
                && drivers().filter(Drivers::isAdapter).isEmpty();
    }

    /** The connection; empty until it runs. */
    public Optional<Backend> backend() {
        return Optional.ofNullable(session).map(Session::backend);
    }

    /** Returns empty until the controller runs. */
    public Optional<Drivers> drivers() {
        return Optional.ofNullable(session).map(Session::drivers);
    }

    /** Returns the configurations that the backend may have, wholly or in part; none until the controller runs. */
    public List<TargetSnapshot> sent() {
        return state().sent().snapshots();
    }

    /** The configuration that it has confirmed last; empty until it runs. */
    public Optional<TargetSnapshot> confirmed() {
        return state().sent().confirmed();
    }

    /** Gives the backend its configuration again, also if it is held. The end of a hold is stored when this returns. */
    public void correct(Principal user, boolean freesValues, boolean mayDeleteMost) {
        submit(new Event.CorrectionRequested(user, freesValues, mayDeleteMost, storedHold()));
        try {
            runner.store();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the round that a correction has begun, and returns whether the device has refused that. */
    public boolean refusesCorrection() {
        try {
            return runner.await(now -> now.backlog().later() == null && now.isResting(), CORRECTION_PATIENCE)
                    && state().backlog().hasRefusedRequest();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the other target whose device or system answers at this backend's address. */
    Optional<TargetId> otherTarget(String name) {
        return name.equals(id.name())
                ? hold().otherTarget()
                : status().systems().stream()
                        .filter(one ->
                                one.name().equals(name) && !one.otherTarget().isEmpty())
                        .map(one -> new TargetId(one.otherTarget()))
                        .findFirst();
    }

    /** Removes the state that this controller has published, because its settings are no longer valid. */
    void withdraw() {
        report.withdraw();
    }

    /** From here on, the controller neither takes over the backend nor reports. */
    void end() {
        runner.stop();
        report.end();
    }

    /** Ends the session with a device. An adapter inside the server is left running: it holds no lock, and may write its files when it closes. */
    void disconnect() {
        isDeposed = true;
        backend()
                .filter(_ -> connection.adapter() == null)
                .ifPresent(device -> Thread.startVirtualThread(device::close));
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
        SentLease lease = runner.takeLease(() -> shared.sent().take(id)).orElse(null);
        if (lease == null) {
            return;
        }
        BackendContext context = context(lease);
        var setAside = new SetAside(context, shared.store());
        report.term(term);
        runner.start(lease, setAside.asReceived(lease.sent()));
        reboot.resume();
        testResults().show();
        report.policy(connection.drift().policy());
        turn.await(context.hasChangesWaiting() || connection.adapter() != null);
        Runner.Lanes lanes = runner.open(connecting(context, isRestored)).orElse(null);
        if (lanes == null) {
            turn.end();
            return;
        }
        Neighbours neighbours = shared.connector().neighbours();
        Runnable leave =
                connection.proxy() == null ? () -> {} : neighbours.add(connection.proxy(), () -> hold().isAnother());
        try (Backend backend = new BackendWiring(this, runner, unsavedEdits).open();
                var drivers = new Drivers(
                        new Drivers.Parts(context, backend, term, neighbours, shared.holds(), this::hold),
                        setAside,
                        shared.releases(),
                        unsavedEdits,
                        shared.archive())) {
            serve(lanes, drivers, supervision);
        } finally {
            runner.close();
            leave.run();
        }
    }

    private BackendContext context(SentLease lease) {
        return new BackendContext(
                id,
                settings,
                connection,
                lease,
                () -> state().late(),
                shared.targets(),
                shared.results(),
                report,
                accounting,
                shared.marks(),
                shared.log(),
                shared.clock(),
                shared.observer(),
                shared.claims(),
                new BackendRecords(shared.store(), id),
                shared.overwritten(),
                shared.environment(),
                shared.isSuspension());
    }

    private Event.Connecting connecting(BackendContext context, boolean isRestored) {
        Hold stored = storedHold();
        boolean mayHaveChanges = context.sent().mayHave(Revision.NONE.next());
        boolean isBack = stored.record().location().isEmpty()
                && !mayHaveChanges
                && !context.policy().correctsDrift()
                && shared.log().isAddedByUndo(id.target());
        return new Event.Connecting(
                stored, isRestored, shared.store().applied(id).isPresent() || mayHaveChanges, isBack);
    }

    private void serve(Runner.Lanes lanes, Drivers drivers, Context supervision) {
        Drivers.Parts parts = drivers.parts();
        var imports = new PeriodicImport(drivers, shared.reads().turn(), shared.commit());
        if (isDevice()) {
            imports.releaseLearned();
        }
        session = new Session(
                parts.backend(),
                drivers,
                new DeviceReadings(parts.context(), parts.backend(), shared.reads(), shared.readings()));
        if (isDeposed) {
            disconnect();
        }
        Supervised driftCheck = shared.supervisor()
                .start(new ComparisonCommands(
                        runner,
                        lanes.comparisons(),
                        drivers,
                        new ComparisonCommands.Services(shared.adoption(), imports, shared.corrections(), turn)));
        try {
            new RoundCommands(
                            runner,
                            drivers,
                            shared.corrections(),
                            new RoundCommands.Progress(turn, () -> confirmed(supervision)))
                    .run(lanes.rounds());
        } finally {
            driftCheck.cancel();
            session = null;
        }
    }

    private void confirmed(Context supervision) {
        supervision.succeeded();
        reboot.confirmed(session());
        shared.telemetry().initialSync().confirmed(id.target());
    }
}
