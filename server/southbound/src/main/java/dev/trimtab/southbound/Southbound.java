package dev.trimtab.southbound;

import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.StateSource;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.BackendControllers;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.control.ChangeDispatcher;
import dev.trimtab.southbound.control.DeviceActions;
import dev.trimtab.southbound.control.ObserveOnlyCheck;
import dev.trimtab.southbound.control.UnrestoredTargets;
import dev.trimtab.southbound.drift.Adoption;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.Mastership;
import dev.trimtab.southbound.driver.Releases;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReadings;
import dev.trimtab.southbound.preview.BackendEffects;
import dev.trimtab.southbound.proxy.ProxyList;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.PastCorrections;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.records.SentRevisionsByBackend;
import dev.trimtab.southbound.state.InitialSync;
import dev.trimtab.southbound.state.StateReports;
import dev.trimtab.southbound.state.Telemetry;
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

/** Starts and stops delivery, and answers questions about the targets' backends. Thread-safe. */
public final class Southbound implements Backends, AutoCloseable {
    /** How many leaves of state one backend may report, unless a setting says otherwise. */
    public static final int REPORTED_LEAVES_DEFAULT = 100_000;

    /** The name under which a restore pauses the deletion of removed targets' objects. */
    public static final String REMOVALS = Releases.REMOVALS;

    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** How many backends may connect and synchronise at a time, and for how long a slow one takes up one of those turns. */
    private static final int RESYNCS_MAX = 64;

    private static final Duration RESYNC_PATIENCE = Duration.ofSeconds(1);

    /** These two bounds apply to the devices that are read for questions and periodic imports. */
    private static final int READS_MAX = 16;

    private static final Duration READ_PATIENCE = Duration.ofSeconds(5);

    /** The author of the transactions that adopt drift. */
    private static final Principal BACKENDS = Principal.ofServer("backends", Source.SERVER);

    private final ConfigStore store;
    private final Targets targets;
    private final Connector connector;
    private final InstantSource clock;
    private final int reportedLeavesMax;
    private final Mastership mastership;
    private final Outcomes outcomes;
    private final Results results;
    private final StateReports reports;
    private final SentRevisionsByBackend sent;
    private final Releases releases;
    private final UnrestoredTargets unrestored;
    private final Holds holds;
    private final DeviceArchive archive;
    private final BackendControllers controllers;
    private final DeviceActions deviceActions;

    /** The controllers that all targets share, the last one started first. */
    private final Deque<Supervised> shared = new ConcurrentLinkedDeque<>();

    /**
     * Must exist before the transaction service starts: it finds the backends' configurations in the replay of the log.
     *
     * @param holder name of this server, noted with the mastership of each target
     */
    public Southbound(ConfigStore store, Targets targets, Connector connector, InstantSource clock, String holder) {
        this(store, targets, connector, clock, holder, REPORTED_LEAVES_DEFAULT);
    }

    /** This constructor takes another bound on the state that one backend reports. */
    public Southbound(
            ConfigStore store,
            Targets targets,
            Connector connector,
            InstantSource clock,
            String holder,
            int reportedLeavesMax) {
        this.store = store;
        this.reportedLeavesMax = reportedLeavesMax;
        this.targets = targets;
        this.connector = connector;
        this.clock = clock;
        this.mastership = new Mastership(store, holder);
        this.outcomes = new Outcomes(store, targets::backends);
        this.results = new Results(store, outcomes);
        this.reports = new StateReports(targets, clock);
        this.sent = new SentRevisionsByBackend(store, targets);
        this.controllers = new BackendControllers(targets, reports);
        this.releases = new Releases(store, targets, connector, mastership, controllers::retryAt);
        this.holds = new Holds(store, targets, sent::sent);
        this.archive = new DeviceArchive(store, clock);
        this.unrestored = new UnrestoredTargets(store, controllers::restart, this::hold);
        this.deviceActions = new DeviceActions(this, controllers, store, targets, clock);
    }

    @Override
    public boolean accept(DeviceVersion version) {
        return archive.accept(version);
    }

    /** The one writer of the versions of devices. */
    public DeviceArchive archive() {
        return archive;
    }

    /** Returns the targets whose backends get nothing, because their configuration has not been restored. */
    public UnrestoredTargets unrestored() {
        return unrestored;
    }

    /** Holds every backend, after a restore. Called before {@link #start}. */
    public void holdAll() {
        hold(targets.matching(Selector.parse("*")));
    }

    private void hold(Collection<TargetId> some) {
        holds.begin(some.stream()
                .flatMap(target -> targets.backends(target).stream().map(name -> new BackendId(target, name)))
                .toList());
    }

    /** Whether the objects of a removed target are still to be deleted. */
    public boolean hasDeletions() {
        return releases.hasDeletions();
    }

    /** Starts delivery without an observer, and without leaves that the environment owns. */
    public void start(Supervisor supervisor, TransactionService transactions) {
        start(supervisor, transactions, ApplyObserver.NONE, Audit.NONE, (_, _) -> false);
    }

    /**
     * Begins to reconcile every target; called once, after the transaction service has started.
     *
     * @param environment selects the leaves that the environment owns; another value at a backend is no drift
     */
    public void start(
            Supervisor supervisor,
            TransactionService transactions,
            ApplyObserver observer,
            Audit audit,
            BiPredicate<TargetId, Path> environment) {
        transactions.extend(CommitPorts.of(new BackendEffects(targets, controllers::of)));
        var marks = new RevisionMarks(store, targets);
        transactions.extend(new CommitPorts(
                List.of(new ObserveOnlyCheck(marks, releases), deviceActions.testLocks()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
        holds.convertOldRecords();
        transactions.avoid(holds);
        transactions.confirmedCommits().onDecision(controllers::saveIfDue);
        shared.push(supervisor.start(reports));
        shared.push(supervisor.start(results));
        // This comes before any reconciler reads a tree, so that none misses a change.
        shared.push(supervisor.start(new ChangeDispatcher(targets, controllers)));
        var initialSync = new InitialSync(Duration.ofSeconds(2));
        initialSync.begin(controllers.configured().filter(this::drives).toList());
        releases.start(supervisor, transactions::awaitLog);
        Adoption adoption = (source, present, operations, comment) -> transactions.commit(
                new Command(BACKENDS, operations, comment, "", Map.of(source.target(), present), false)
                        .withLineages(Map.of(source.target(), Lineage.importFrom(source.name()))));
        Controller starts = controllers.start(new BackendController.Shared(
                store,
                targets,
                connector,
                mastership,
                sent,
                new ChangeLog(store, transactions.earlierTargets()),
                new Overwritten(store),
                archive,
                new Corrections(audit, BACKENDS, new PastCorrections(store), clock),
                results,
                outcomes,
                releases,
                marks,
                unrestored,
                ProxyList.section(targets),
                holds,
                Telemetry.of(initialSync, reportedLeavesMax),
                adoption,
                environment,
                transactions.admission()::onlySuspends,
                supervisor,
                clock,
                new Pacer(RESYNCS_MAX, RESYNC_PATIENCE),
                new Pacer(READS_MAX, READ_PATIENCE),
                new DeviceReadings.Kept(),
                transactions::commit,
                observer,
                new ClaimIndex(transactions)::of));
        shared.push(supervisor.start(starts));
    }

    /**
     * Returns the configurations that backends may still have, wholly or in part. They are known once the transaction service has started.
     */
    public Collection<TargetSnapshot> held() {
        return sent.all();
    }

    @Override
    public List<Checked> drift(TargetId target) {
        List<Checked> all = new ArrayList<>();
        try {
            for (BackendController backend : controllers.of(target)) {
                all.add(backend.drift());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
        return all;
    }

    @Override
    public boolean answers(TargetId target) {
        return targets.find(target).stream()
                .allMatch(view -> of(target).stream()
                        .allMatch(backend -> backend.drivers()
                                .filter(drivers -> drivers.answers(view.snapshot()))
                                .isPresent()));
    }

    /** Corrects all backends of a target, without a check. */
    public void correct(Principal user, TargetId target, boolean freesValues) {
        of(target).forEach(backend -> backend.correct(user, freesValues, false));
    }

    @Override
    public DeviceConfiguration read(TargetId target, String backend, List<Instance> places) {
        return one(target, backend)
                .orElseThrow()
                .imports()
                .discover(targets.require(target).snapshot(), places);
    }

    @Override
    public List<BackendController> of(TargetId target) {
        return controllers.of(target);
    }

    @Override
    public Optional<BackendController> one(TargetId target, String backend) {
        require(target);
        Set<String> names = targets.backends(target);
        if (backend.isEmpty() ? names.size() > 1 : !names.contains(backend)) {
            throw new Failure.FailedPrecondition(
                            "name one of the backends of target " + target + ": " + String.join(", ", names))
                    .asException();
        }
        return controllers.of(target).stream()
                .filter(one -> backend.isEmpty() || one.id().name().equals(backend))
                .findFirst()
                .or(() -> {
                    throw new Failure.Unavailable("the backend", PAUSE).asException(); // it was added a moment ago
                });
    }

    @Override
    public Optional<ActionHandler> action(TargetId target, SchemaAction action) {
        return target.equals(TargetId.SYSTEM) ? deviceActions.find(action) : Backends.super.action(target, action);
    }

    /** Starts a drift check of the target's backends now. */
    public void compare(TargetId target) {
        controllers.of(target).forEach(BackendController::checkDrift);
    }

    @Override
    public boolean isObserved(TargetId target) {
        return targets.settings(target).filter(TargetSettings::isObserved).isPresent();
    }

    @Override
    public AnswerSource.Data data(TargetSnapshot stored, List<Path> nodes, AnswerSource.From from) {
        List<BackendController> all = controllers.of(stored.target());
        if (all.isEmpty() && drives(stored.target())) {
            return AnswerSource.Data.of(stored, "its backend is not connected yet");
        }
        List<BackendController> devices =
                all.stream().filter(BackendController::isDevice).toList();
        if (from == AnswerSource.From.ARCHIVE && archived(stored.target()).isPresent()) {
            return archived(stored.target()).orElseThrow().questions().archived(stored, nodes);
        }
        if (from == AnswerSource.From.STORE) {
            return new AnswerSource.Data(
                    stored,
                    stored.time(),
                    devices.stream()
                            .flatMap(one -> one.questions().gap(nodes).stream())
                            .findFirst()
                            .orElse(""),
                    devices.size() == 1
                            ? devices.getFirst()
                                    .findings()
                                    .map(Watch.Findings::notImported)
                                    .orElse(Set.of())
                            : Set.of());
        }
        return devices.size() == 1 && from != AnswerSource.From.ARCHIVE
                ? devices.getFirst().questions().read(stored, nodes, from)
                : AnswerSource.Data.of(
                        stored,
                        (devices.isEmpty() ? "it has no device" : "it has several devices")
                                + ", so the answer is from the stored configuration");
    }

    @Override
    public long archiveStamp(TargetId target) {
        return archive.stamp(target);
    }

    @Override
    public boolean reaches(TargetId target) {
        List<BackendController> all = controllers.of(target);
        return !all.isEmpty() && all.stream().allMatch(one -> one.status().isConnected());
    }

    @Override
    public List<BackendPreview> previews(TargetChange change, TargetSnapshot present) {
        return controllers.of(present.target()).stream()
                .flatMap(backend -> backend.questions().previews(change, present).stream())
                .toList();
    }

    @Override
    public StateSource states() {
        return controllers.states();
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
        long begun = System.nanoTime();
        List<TargetResult> answers = results.await(index, asked, wait);
        for (TargetId target : asked.keySet()) {
            for (BackendController backend : controllers.of(target)) {
                backend.awaitRecorded(wait.minusNanos(System.nanoTime() - begun));
            }
        }
        return answers;
    }

    @Override
    public String progress(long index, TargetId target) {
        String noted = outcomes.progress(index, target);
        return noted.isEmpty()
                ? controllers.of(target).stream()
                        .map(backend -> backend.status().progress())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("")
                : noted;
    }

    @Override
    public List<Standing> standings(long index, TargetId target, Revision revision) {
        List<BackendController> all = controllers.of(target);
        if (all.stream().allMatch(backend -> backend.id().isDefault())) {
            return List.of();
        }
        Map<String, Optional<TargetResult>> answers = outcomes.ofBackends(index, target, revision);
        return all.stream()
                .map(backend -> new Standing(
                        backend.id().name(),
                        answers.getOrDefault(backend.id().name(), Optional.empty())
                                .map(TargetResult::status),
                        backend.status().isConnected()))
                .toList();
    }

    /** Ends all sessions with devices for good, so that their locks keep no other leader out. Waits for nothing, not even for the disk. */
    public void disconnect() {
        controllers.disconnect();
    }

    @Override
    public void close() {
        controllers.close();
        releases.close();
        shared.forEach(Supervised::close);
    }
}
