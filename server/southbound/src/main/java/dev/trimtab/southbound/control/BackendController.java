package dev.trimtab.southbound.control;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claims;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.CorrectionPlan;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.EffectQuery;
import dev.trimtab.southbound.driver.Mastership;
import dev.trimtab.southbound.driver.Releases;
import dev.trimtab.southbound.driver.SetAside;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Status;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReadings;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Read;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.proxy.ProxyList;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.records.SentLease;
import dev.trimtab.southbound.records.SentRevisionsByBackend;
import dev.trimtab.southbound.runner.ComparisonCommands;
import dev.trimtab.southbound.runner.DriftQuery;
import dev.trimtab.southbound.runner.LoopListener;
import dev.trimtab.southbound.runner.PeriodicImport;
import dev.trimtab.southbound.runner.RoundCommands;
import dev.trimtab.southbound.runner.Runner;
import dev.trimtab.southbound.runner.StoreCommands;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.ChangeWatcher;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.StateStream;
import dev.trimtab.southbound.state.TargetState;
import dev.trimtab.southbound.state.Telemetry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects one backend, runs its loop, and answers questions about it. After a failure it begins again, with a new term and connection. */
public final class BackendController implements Controller {
    private static final Duration START_POLL = Duration.ofMillis(10);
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

    /** What exists while the controller runs. */
    private record Session(Backend backend, Drivers drivers, DeviceReadings readings) {}

    /** The services that the controllers of all backends share. */
    public record Shared(
            ConfigStore store,
            Targets targets,
            Connector connector,
            Mastership mastership,
            SentRevisionsByBackend sent,
            ChangeLog log,
            Overwritten overwritten,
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
                        new BackendRecords(shared.store(), id).trusted(),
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

    /** Does not block. */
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

    /** Whether its proxy has got another URL since it was made. */
    boolean hasMoved() {
        return connection.proxy() != null && !state().hold().location().equals(location());
    }

    /** A backend with a change goes before those that only wait to be compared. */
    void add(Change change) {
        TargetSnapshot after = change.view().snapshot();
        List<Path> touched = change.edits().stream().map(Edit::path).toList();
        submit(new Event.Committed(new Backlog.Step(after.revision(), change.transaction(), touched), after));
        turn.hurry();
    }

    StateReport report() {
        return report;
    }

    Accounting accounting() {
        return accounting;
    }

    /** Until the backend is connected, the stored record decides. */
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

    /** Refuses the call of an action at a device that may be another one. */
    void requireKnownDevice() {
        if (isDevice() && hold().mayBeAnother()) {
            throw new Failure.FailedPrecondition("the backend of " + id
                            + " may be another device; see 'trimtab targets " + id.target() + "'")
                    .asException();
        }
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

    /** May block. */
    boolean hasRollbackTimer() {
        Session running = session;
        try {
            return running != null
                    && running.backend().session() != 0
                    && running.backend().rollbackTimer().isPresent();
        } catch (BackendUnavailableException _) {
            return false;
        }
    }

    /** Has a device save its running configuration. Blocks. */
    void save() throws BackendRefusedException, BackendUnavailableException {
        running().drivers().saver().saveOnRequest();
    }

    /** Blocks. One failure may be chance, so it tries twice. A held device gets no probe. */
    Backends.Login logIn() {
        String failure = "";
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                Session running = running();
                long term = hold().isOn() ? 0 : running.drivers().parts().term();
                return new Backends.Login(running.backend().logIn(term), "");
            } catch (BackendUnavailableException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        return new Backends.Login(Backend.Access.LOGIN, failure);
    }

    StateStream stream() {
        return stream;
    }

    /** Blocks. */
    public List<BackendPreview> previews(TargetChange change, TargetSnapshot present) {
        if (connection.isObserved()) {
            return List.of();
        }
        if (!change.model().equals(present.model().id())) {
            return change.migrated().filter(_ -> isDevice()).map(this::preview).orElse(List.of());
        }
        try {
            return hold().isOn()
                    ? List.of(BackendPreview.unknown(id, "the backend is held, and gets this when its hold ends"))
                    : running().drivers().get().preview(change, present);
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return List.of(BackendPreview.unknown(id, String.valueOf(e.getMessage())));
        }
    }

    private List<BackendPreview> preview(Migrated migration) {
        String text = "";
        if (migration.notes().stream().anyMatch(note -> note.kind() == MigrationNote.Kind.LOST)) {
            text = "! over gNMI, the device loses the values that the new model lacks; over NETCONF they stay\n";
        }
        if (ManagementPolicy.of(connection).deletesAdditions()) {
            text += "! the device is held afterwards if the new model shows nodes that a correction would delete\n";
        }
        return text.isEmpty()
                ? List.of()
                : List.of(new BackendPreview(id.name(), "", BackendPreview.Outcome.CHANGE, text));
    }

    /** Compares the backend with a configuration, which it may not have got. Blocks. */
    public Observed observe(TargetSnapshot present) {
        return observe(present, hold().isOn());
    }

    private Observed observe(TargetSnapshot present, boolean isUnsent) {
        return hold().isComparable()
                ? Observed.of(() -> running().drivers().get().observe(present, isUnsent))
                : new Observed.Unknown(Cause.UNRESTORED, "the target is not restored");
    }

    /**
     * Blocks.
     *
     * @param withheld the access that is taken out of the configuration first
     */
    public CorrectionPlan correctionPlan(TargetSnapshot present, List<Revocation> withheld) {
        Observed found = observe(
                Nodes.written(present, withheld.stream().map(Revocation::edit).toList()),
                hold().isOn() || !withheld.isEmpty());
        Cause held = hold().reason().map(Hold.Reason::cause).orElse(null);
        return CorrectionPlan.of(id.name(), found, shared.clock().instant(), held);
    }

    /** From now on, a value of the device is drift where the import has found the default in use. */
    public void noteImport(TargetSnapshot after, List<Path> paths) {
        List<Path> places =
                ImportPlan.places(after, paths).stream().map(Instance::path).toList();
        records().imports().add(after.revision(), places.isEmpty() ? List.of(Path.ROOT) : places);
        records()
                .partial()
                .forget(after.revision(), entry -> places.isEmpty() || Nodes.isWithin(entry, Set.copyOf(places)));
    }

    public BackendRecords records() {
        return new BackendRecords(shared.store(), id);
    }

    public DeviceConfiguration discover(TargetSnapshot present) {
        return ask(() -> running().drivers().get().discover(present));
    }

    /** Why the stored configuration may not be all that the device has at some schema nodes. Does not block. */
    public Optional<String> gap(List<Path> nodes) {
        Session running = session;
        if (running != null
                && running.backend().session() != 0
                && !hold().isOn()
                && !running.drivers().parts().context().hasChangesWaiting()
                && state().watch().findings().coverage().covers(nodes)) {
            return Optional.empty();
        }
        return Optional.of("the answer covers only "
                + (connection.isObserved() ? "the last import" : "what Trimtab manages") + ", and "
                + (running == null || running.backend().session() == 0
                        ? DeviceReadings.NOT_CONNECTED
                        : (status().differs()
                                        ? "the device has other values, perhaps in place of defaults"
                                        : "the device may have more")
                                + "; ask the devices (--devices)"));
    }

    public AnswerSource.Data read(TargetSnapshot stored, List<Path> nodes, AnswerSource.From from) {
        Session running = session;
        if (running == null) {
            return AnswerSource.Data.unknown(DeviceReadings.NOT_CONNECTED);
        }
        return from == AnswerSource.From.DEVICE
                ? running.readings().now(stored, nodes)
                : running.readings().last(stored, nodes);
    }

    /** A device needs no notice. */
    public void prepareImport(String json) {
        ask(() -> {
            Optional<Inspection> inspection = running().backend().inspection();
            if (inspection.isPresent()) {
                inspection.get().prepareImport(json);
            }
            return json;
        });
    }

    public String importProgress() {
        return ask(() -> {
            Optional<Inspection> inspection = running().backend().inspection();
            return inspection.isPresent() ? inspection.get().progress() : "";
        });
    }

    private Session running() throws BackendUnavailableException {
        return Optional.ofNullable(session)
                .orElseThrow(() -> new BackendUnavailableException("it is not connected yet"));
    }

    private static <T> T ask(Read<T> question) {
        try {
            return question.get();
        } catch (BackendRefusedException e) {
            throw new Failure.Unsupported("the backend does not tell what it has configured: " + e.getMessage())
                    .asException();
        } catch (BackendUnavailableException e) {
            throw new Failure.Unavailable("the backend (" + e.getMessage() + ")", Duration.ofSeconds(1)).asException();
        }
    }

    /** Returns false if the backend is known to be a device, or an adapter that destroys nothing. Does not block. */
    public boolean mayHaveEffects() {
        return mayOffer(Backend.Features::hasEffects);
    }

    /** Does not block. */
    public boolean isDevice() {
        return connection.adapter() == null
                && drivers().filter(Drivers::isAdapter).isEmpty();
    }

    /** Returns false if the backend is known to be a device. Does not block. */
    public boolean mayBeAdapter() {
        Session running = session;
        return mayOffer(_ -> running != null && running.backend().mayForecast());
    }

    private boolean mayOffer(Predicate<Backend.Features> feature) {
        Session running = session;
        Backend.Features features =
                running == null ? Backend.Features.NONE : running.backend().features();
        return features.equals(Backend.Features.NONE) ? connection.adapter() != null : feature.test(features);
    }

    /** The adapter, once it has announced its features. Waits only for one that is starting inside the server. */
    public EffectQuery awaitAdapter(Duration longest) throws BackendRefusedException, BackendUnavailableException {
        long deadline = System.nanoTime() + longest.toNanos();
        try {
            while (isStarting() && deadline - System.nanoTime() > 0) {
                Thread.sleep(START_POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Session running = session;
        if (running == null || running.backend().session() == 0) {
            throw new BackendUnavailableException("the adapter is not running");
        }
        running.backend().modules();
        return new EffectQuery(running.backend(), state().sent());
    }

    private boolean isStarting() {
        Session running = session;
        return connection.adapter() != null
                && !runner.isStopped()
                && (running == null
                        || (running.backend().session() == 0
                                && running.backend().problem().isEmpty()));
    }

    /** The connection; empty until it runs. */
    public Optional<Backend> backend() {
        return Optional.ofNullable(session).map(Session::backend);
    }

    /** Returns empty until the controller runs. */
    public Optional<Drivers> drivers() {
        return Optional.ofNullable(session).map(Session::drivers);
    }

    /** The configurations of which it may have something; none until it runs. */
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

    /** Tells an adapter that one of its systems is the right one. Blocks. */
    public void trust(String system) {
        try {
            running()
                    .backend()
                    .systems()
                    .orElseThrow(() -> new BackendUnavailableException("the adapter is not running"))
                    .trust(system);
        } catch (BackendRefusedException | BackendUnavailableException e) {
            throw new Failure.FailedPrecondition(system + " is not trusted: " + e.getMessage()).asException();
        }
    }

    /** The target whose backend answers in place of this one, or of one of its systems. */
    Optional<TargetId> otherTarget(String name) {
        return name.equals(id.name())
                ? hold().otherTarget()
                : status().systems().stream()
                        .filter(one ->
                                one.name().equals(name) && !one.otherTarget().isEmpty())
                        .map(one -> new TargetId(one.otherTarget()))
                        .findFirst();
    }

    /** Takes back what it has reported: its settings count no more. */
    void withdraw() {
        report.withdraw();
    }

    /** From here on, the controller neither takes over the backend nor reports. */
    void end() {
        runner.stop();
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
        SentLease lease = runner.takeLease(() -> shared.sent().take(id)).orElse(null);
        if (lease == null) {
            return;
        }
        BackendContext context = context(lease);
        var setAside = new SetAside(context, shared.store());
        report.term(term);
        runner.start(lease, setAside.asReceived(lease.sent()));
        reboot.resume();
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
        try (Backend backend = connect();
                var drivers = new Drivers(
                        new Drivers.Parts(context, backend, term, neighbours, shared.holds(), this::hold),
                        setAside,
                        shared.releases(),
                        unsavedEdits)) {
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
                shared.environment());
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
        session = new Session(
                parts.backend(),
                drivers,
                new DeviceReadings(parts.context(), parts.backend(), shared.reads(), shared.readings()));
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

    /** Opens a connection. Each change of its session wakes the loop and updates the observation. */
    private Backend connect() {
        stream.reset();
        var observe = new AtomicReference<Runnable>(() -> {});
        Runnable onSession = () -> {
            submit(new Event.Signalled());
            observe.get().run();
        };
        Backend device = shared.connector()
                .connect(id.target(), connection, () -> hold().record().identity(), onSession);
        Backend opened = connection.isObserved() ? new ReadOnlyBackend(id.target(), device) : device;
        ChangeWatcher watcher = watchChanges(opened);
        shared.targets()
                .find(id.target())
                .map(view -> new Observation(
                        id,
                        view.model(),
                        shared.targets(),
                        report,
                        systems -> submit(new Event.SystemsReported(List.copyOf(systems))),
                        shared.clock(),
                        shared.telemetry(),
                        connection.telemetry().isEnabled() ? stream : null,
                        watcher))
                .ifPresent(observation -> observe.set(() -> observation.look(opened)));
        onSession.run(); // the first session may have come before there was anybody to look
        return opened;
    }

    /** Asks a device for its events. Returns null unless they have to come from its streamed values. */
    private @Nullable ChangeWatcher watchChanges(Backend backend) {
        var listener = new LoopListener(runner, backend, unsavedEdits);
        if (connection.adapter() != null || connection.drift().events() == ConnectionSettings.Drift.Events.OFF) {
            listener.unavailable("the setting connection/drift-events is off");
            return null;
        }
        if (backend.watchChanges(listener)) {
            return null;
        }
        listener.unavailable(
                connection.telemetry().isEnabled()
                        ? "no subscription to the device brings values of its configuration"
                        : "the setting connection/telemetry is off");
        // At a device that has drifted, the return of a configured value is an event too.
        return new ChangeWatcher(listener, () -> status().differs() ? List.of() : sent());
    }
}
