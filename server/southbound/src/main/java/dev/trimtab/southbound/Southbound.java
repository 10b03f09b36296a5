package dev.trimtab.southbound;

import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.diff.PriorValues;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.DeviceConfiguration;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.drift.DriftWatch;
import dev.trimtab.southbound.reconcile.AdapterRecord;
import dev.trimtab.southbound.reconcile.Holdings;
import dev.trimtab.southbound.reconcile.Mastership;
import dev.trimtab.southbound.reconcile.Releases;
import dev.trimtab.southbound.reconcile.Results;
import dev.trimtab.southbound.state.InitialSync;
import dev.trimtab.southbound.state.StateReports;
import dev.trimtab.southbound.state.TargetState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Has one {@link BackendController} for each backend of each target, and hands it the target's changes. Thread-safe. */
public final class Southbound implements Backends, AutoCloseable {
    /** How many leaves of state one backend may report, unless a setting says otherwise. */
    public static final int REPORTED_LEAVES_DEFAULT = 100_000;

    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Targets targets;
    private final Connector connector;
    private final InstantSource clock;
    private final int reportedLeavesMax;
    private final Mastership mastership;
    private final Outcomes outcomes;
    private final Results results;
    private final StateReports reports;
    private final Holdings holdings;
    private final Releases releases;
    private final RevisionMarks marks;
    private final Jumps jumps;
    private final UnrestoredTargets unrestored;
    private final Function<BackendId, PriorValues> prior;
    private final LongFunction<Optional<CommittedTransaction>> log;
    private final InitialSync initialSync = new InitialSync(Duration.ofSeconds(2));
    private final Map<TargetId, Running> running = new HashMap<>();
    private volatile BiPredicate<TargetId, Path> environment = (_, _) -> false;
    private volatile Adoption adoption = (target, _, _) -> {
        throw new IllegalStateException("nobody takes over what " + target + " has");
    };
    /** The controllers that all targets share, the last one started first. */
    private final Deque<Supervised> shared = new ConcurrentLinkedDeque<>();

    private volatile Supervisor supervisor = new Supervisor();
    private volatile ApplyObserver observer = ApplyObserver.NONE;
    private volatile Function<TargetSnapshot, Claims> claims = _ -> Claims.NONE;
    private volatile boolean closed;

    /** The controllers of one target's backends. */
    private record Running(
            TargetSettings settings, TargetState state, List<BackendController> backends, List<Supervised> threads) {
        void end() {
            threads.forEach(Supervised::cancel);
            backends.forEach(BackendController::end);
        }
    }

    /**
     * Must exist before the transaction service starts: from the replay of the log it learns what the backends hold.
     *
     * @param holder name of this server, noted with the mastership of each target
     */
    public Southbound(ConfigStore store, Targets targets, Connector connector, InstantSource clock, String holder) {
        this(store, targets, connector, clock, holder, REPORTED_LEAVES_DEFAULT);
    }

    /** The same, with another bound on the state that one backend reports. */
    public Southbound(
            ConfigStore store,
            Targets targets,
            Connector connector,
            InstantSource clock,
            String holder,
            int reportedLeavesMax) {
        this.reportedLeavesMax = reportedLeavesMax;
        this.targets = targets;
        this.connector = connector;
        this.clock = clock;
        this.mastership = new Mastership(store, holder);
        this.outcomes = new Outcomes(store, targets::backends);
        this.results = new Results(store, outcomes);
        this.reports = new StateReports(targets, clock);
        this.holdings = new Holdings(store, targets);
        this.jumps = store.jumps();
        this.marks = new RevisionMarks(store, targets);
        this.log = store::transaction;
        this.prior = backend -> new PriorValues(store, backend);
        this.releases = new Releases(store, targets, connector, mastership, this::retryAt);
        this.unrestored = new UnrestoredTargets(store, this::restart);
    }

    /** The targets whose backends get nothing. */
    public UnrestoredTargets unrestored() {
        return unrestored;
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
        shared.push(
                supervisor.start(new Dispatcher())); // before any reconciler reads a tree, so that none misses a change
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

    /** Says who hears of each change that is sent; called before {@link #start}. */
    public void observe(ApplyObserver by) {
        observer = by;
    }

    /** Tells the transaction service the destructive effects of its commands; called before {@link #start}. */
    public void serve(TransactionService transactions) {
        transactions.askForEffects(new BackendEffects(targets, this::backends));
        releases.awaitLogWith(transactions::awaitLog);
        claims = transactions.claims()::of;
    }

    /** Says who makes transactions of what backends have; called before {@link #start}. */
    public void onAdoption(Adoption by) {
        adoption = by;
    }

    /** Says which leaves the environment owns: another value at a backend is no drift. */
    public void leaveToEnvironment(BiPredicate<TargetId, Path> leaves) {
        environment = leaves;
    }

    private synchronized List<BackendController> backends(TargetId target) {
        Running present = running.get(target);
        return present == null ? List.of() : present.backends();
    }

    @Override
    public Optional<Drift> drift(TargetId target) {
        List<Optional<Drift>> all = new ArrayList<>();
        try {
            for (BackendController backend : backends(target)) {
                Optional<DriftWatch> watch = backend.watch();
                all.add(watch.isEmpty() ? Optional.empty() : watch.get().ask());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        return all.stream()
                .flatMap(Optional::stream)
                .filter(drift -> drift.count() > 0)
                .findFirst()
                .or(() -> all.isEmpty() || all.contains(Optional.<Drift>empty()) ? Optional.empty() : all.getFirst());
    }

    @Override
    public void correct(TargetId target) {
        backends(target).forEach(backend -> backend.watch().ifPresent(DriftWatch::correct));
    }

    @Override
    public DeviceConfiguration read(TargetId target, String backend) {
        return watch(target, backend).read(targets.require(target).snapshot());
    }

    @Override
    public void prepareImport(TargetId target, String backend, String json) {
        watch(target, backend).prepareImport(json);
    }

    @Override
    public String importProgress(TargetId target, String backend) {
        return watch(target, backend).importProgress();
    }

    @Override
    public void imported(TargetId target) {
        backends(target).forEach(backend -> backend.watch().ifPresent(DriftWatch::imported));
    }

    private DriftWatch watch(TargetId target, String backend) {
        Set<String> names = targets.backends(target);
        if (names.isEmpty()) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend").asException();
        }
        if (backend.isEmpty() ? names.size() > 1 : !names.contains(backend)) {
            throw new Failure.FailedPrecondition(
                            "name one of the backends of target " + target + ": " + String.join(", ", names))
                    .asException();
        }
        return backends(target).stream()
                .filter(one -> backend.isEmpty() || one.id().name().equals(backend))
                .findFirst()
                .flatMap(BackendController::watch)
                .orElseThrow(
                        () -> new Failure.Unavailable("the backend", PAUSE).asException()); // it was added a moment ago
    }

    /** Compares the target's backends with what they were given now, not at their time. */
    public void compare(TargetId target) {
        backends(target).forEach(backend -> backend.watch().ifPresent(DriftWatch::look));
    }

    @Override
    public Optional<List<Remark>> remarks(TargetId target) {
        return remarks(target, BackendController::remarks);
    }

    @Override
    public Optional<List<Remark>> notInEffect(TargetId target) {
        return remarks(target, BackendController::notInEffect);
    }

    private Optional<List<Remark>> remarks(TargetId target, Function<BackendController, Optional<List<Remark>>> which) {
        return backends(target).stream()
                .flatMap(backend -> which.apply(backend).stream())
                .reduce((some, more) ->
                        Stream.concat(some.stream(), more.stream()).distinct().toList());
    }

    /** Has the targets of an adapter send again at once what it has refused. */
    private synchronized void retryAt(ConnectionSettings adapter) {
        running.values().stream()
                .flatMap(present -> present.backends().stream())
                .filter(backend -> AdapterRecord.address(backend.connection()).equals(AdapterRecord.address(adapter)))
                .forEach(backend -> backend.backlog().signal());
    }

    @Override
    public boolean reaches(TargetId target) {
        List<BackendController> all = backends(target);
        return !all.isEmpty() && all.stream().allMatch(BackendController::isConnected);
    }

    @Override
    public List<BackendPreview> previews(TargetId target, TargetChange change, boolean isUndo) {
        return targets.find(target).filter(view -> view.model().id().equals(change.model())).stream()
                .flatMap(view -> backends(target).stream()
                        .flatMap(backend -> backend.previewer().stream())
                        .flatMap(previewer -> previewer.of(change, view.model().root(), isUndo).stream()))
                .toList();
    }

    @Override
    public Optional<ActionHandler> action(TargetId target, SchemaAction action) {
        return AdapterActions.find(backends(target), action);
    }

    @Override
    public boolean refresh(TargetId target, List<Path> paths) {
        boolean isAsked = false;
        if (targets.settings(target).filter(TargetSettings::hasNetconf).isPresent()) {
            for (BackendController controller : backends(target)) {
                isAsked |= controller
                        .backend()
                        .map(backend -> backend.refresh(paths))
                        .orElse(false);
            }
        }
        return isAsked;
    }

    @Override
    public boolean drives(TargetId target) {
        return !targets.backends(target).isEmpty();
    }

    @Override
    public List<TargetResult> awaitResults(long index, Map<TargetId, Revision> revisions, Duration wait)
            throws InterruptedException {
        Map<TargetId, Revision> asked = new HashMap<>(revisions);
        asked.keySet().removeIf(target -> !drives(target));
        return results.await(index, asked, wait);
    }

    @Override
    public String progress(long index, TargetId target) {
        String noted = outcomes.progress(index, target);
        return noted.isEmpty()
                ? backends(target).stream()
                        .map(BackendController::progress)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("")
                : noted;
    }

    @Override
    public List<Standing> standings(long index, TargetId target, Revision revision) {
        List<BackendController> all = backends(target);
        if (all.stream().allMatch(backend -> backend.id().isDefault())) {
            return List.of();
        }
        Map<String, Optional<TargetResult>> answers = outcomes.ofBackends(index, target, revision);
        return all.stream()
                .map(backend -> new Standing(
                        backend.id().name(),
                        answers.getOrDefault(backend.id().name(), Optional.empty())
                                .map(TargetResult::status),
                        backend.isConnected()))
                .toList();
    }

    /** Starts, ends or restarts a target's controllers as its settings say. */
    private synchronized void follow(TargetId target) {
        TargetSettings wanted = targets.settings(target).orElse(null);
        Running present = running.get(target);
        if (wanted == null && !closed) {
            releases.removed(
                    target,
                    present == null ? List.of() : present.settings().backends().values());
        }
        if (present != null && !present.settings().equals(wanted)) {
            stop(target, present);
            present = null;
        }
        if (closed || present != null) {
            return;
        }
        var state = new TargetState(
                target, wanted == null ? Set.of() : wanted.backends().keySet(), reports);
        if (wanted == null) {
            state.removed();
        } else if (wanted.backends().isEmpty()) {
            state.unconnected();
        } else {
            running.put(target, launch(wanted, state));
        }
    }

    private void stop(TargetId target, Running present) {
        present.backends().forEach(BackendController::withdraw);
        present.end();
        present.state().withdraw();
        running.remove(target);
    }

    /** New controllers begin with the newest configuration, so no backend gets one from before a release. */
    private synchronized void restart(TargetId target) {
        Running present = running.get(target);
        if (present != null && targets.settings(target).isPresent()) {
            stop(target, present);
            follow(target);
        }
    }

    private Running launch(TargetSettings settings, TargetState state) {
        var common = new BackendController.Shared(
                targets,
                connector,
                mastership,
                holdings,
                results,
                releases,
                marks,
                jumps,
                unrestored,
                log,
                initialSync,
                (target, present, operations) -> adoption.commit(target, present, operations),
                (target, leaf) -> environment.test(target, leaf),
                supervisor,
                clock,
                reportedLeavesMax,
                observer,
                claims,
                prior);
        List<BackendController> backends = settings.backends().keySet().stream()
                .map(name -> new BackendController(settings, name, state, common))
                .toList();
        return new Running(
                settings,
                state,
                backends,
                backends.stream().map(supervisor::start).toList());
    }

    /** Hands each change to the reconcilers of its target. */
    private final class Dispatcher implements Controller {
        private final ChangeFeed.Cursor cursor = targets.feed()
                .open(change -> change.tree() == Change.Tree.INTENDED
                        && (change.target().equals(TargetId.SYSTEM)
                                || !targets.backends(change.target()).isEmpty()));

        @Override
        public void stop() {
            cursor.close();
        }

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
                switch (cursor.next(LOOK)) {
                    case ChangeFeed.Batch.Changes(List<Change> changes) -> {
                        for (Change change : changes) {
                            hand(change);
                            cursor.moveTo(change.sequence());
                        }
                    }
                    case ChangeFeed.Batch.Lagged() -> {
                        long last = targets.feed().last();
                        tellOfMissedChanges();
                        cursor.moveTo(last);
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
        if (change.tree() == Change.Tree.INTENDED) {
            backends(change.target()).forEach(backend -> backend.backlog().add(change));
        }
    }

    /** Each reconciler finds out by itself what has changed. */
    private synchronized void tellOfMissedChanges() {
        running.forEach((target, present) -> targets.find(target).ifPresent(view -> {
            for (BackendController backend : present.backends()) {
                backend.backlog().missed(view.snapshot().revision());
                backend.backlog().signal();
            }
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
            present.threads().forEach(Supervised::interrupt);
        });
        long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
        for (Running present : stopping) { // an answer that has just come is still recorded
            present.threads().forEach(thread -> thread.awaitStop(Duration.ofNanos(end - System.nanoTime())));
        }
        releases.close();
        shared.forEach(Supervised::close);
    }
}
