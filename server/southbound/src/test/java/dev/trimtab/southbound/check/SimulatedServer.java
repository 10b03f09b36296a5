package dev.trimtab.southbound.check;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.ListPosition;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.check.Configurations.Version;
import dev.trimtab.southbound.drift.CorrectionPlan;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.DevicePreview;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Status;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.HeldBack;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.Sync;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One target and its device, as a user and a colleague meet them. It takes their steps, and leaves delivery to a {@link CheckRunner}. */
final class SimulatedServer {
    private static final BackendId ID = CheckStore.ID;
    private static final Lineage TIMED = Lineage.NONE.timed();

    /** The steps that are tried while another device answers. A correction is then a person's decision for that device, and an import is refused. */
    private static final Set<Step.Kind> WHILE_EXCHANGED = Set.of(
            Step.Kind.CHANGE,
            Step.Kind.VALUE,
            Step.Kind.SERVICE,
            Step.Kind.UNDO,
            Step.Kind.TIMER,
            Step.Kind.RESTART,
            Step.Kind.EXCHANGE);

    /** The steps that are tried while a confirmed commit locks the target, or the device has not followed its decision. */
    private static final Set<Step.Kind> DURING_COMMIT = Set.of(
            Step.Kind.COLLEAGUE,
            Step.Kind.TIMER,
            Step.Kind.RESTART,
            Step.Kind.REFUSAL,
            Step.Kind.FAILED_READ,
            Step.Kind.LOST_ANSWER);

    private final Setting setting;
    private final CheckRunner runner;
    private final CheckLine line;
    private final List<Version> log;

    /** The device of another target, from the same template. */
    private final Values neighbour;

    /** This target's own device while the neighbour's answers; otherwise null. */
    private @Nullable Values away;

    private Step.@Nullable Kind fault;
    private boolean isDuringCommit;

    SimulatedServer(Values values, Setting setting) {
        this.setting = setting;
        this.neighbour = values.edited("host=n");
        this.runner = new CheckRunner(values, setting, Configurations.ofNeighbour(neighbour));
        this.line = runner.line;
        this.log = runner.store.log;
    }

    SimulatedServer(SimulatedServer other) {
        this.setting = other.setting;
        this.neighbour = other.neighbour;
        this.runner = new CheckRunner(other.runner);
        this.line = runner.line;
        this.log = runner.store.log;
        this.away = other.away;
        this.fault = other.fault;
        this.isDuringCommit = other.isDuringCommit;
    }

    Values device() {
        return away == null ? line.values() : away;
    }

    /** What the neighbour's device has while it answers; otherwise null. */
    @Nullable Values otherDevice() {
        return away == null ? null : line.values();
    }

    CommitRules.Lasting lasting() {
        return new CommitRules.Lasting(line.lasting(), line.isLocked());
    }

    Values configuration() {
        return log.getLast().values();
    }

    int transactions() {
        return log.size() - 1;
    }

    /** All that matters to a step that is no undo. */
    String key() {
        return runner.key() + away + fault + isDuringCommit;
    }

    String historyKey() {
        return runner.store.historyKey();
    }

    /** Empty if the step is not possible, or the kernel refuses it. */
    Optional<Told> take(Step step) {
        if (!isPossible(step.kind())) {
            return Optional.empty();
        }
        if (step.kind() == Step.Kind.COLLEAGUE) {
            Values before = line.values();
            line.put(before.edited(step.argument()).hashed());
            return Optional.of(told("", false))
                    .filter(_ -> line.values().isValid() && !line.values().equals(before));
        }
        if (step.kind().isFault()) {
            boolean isFree = fault == null;
            fault = step.kind();
            return Optional.of(told("", false)).filter(_ -> isFree);
        }
        line.fault(fault);
        runner.overlap = fault != null && fault.isOverlap() ? fault : null;
        Optional<Told> told = carryOut(step).filter(_ -> runner.overlap == null || runner.hasOverlapped);
        fault = null;
        isDuringCommit = (isDuringCommit || step.kind() == Step.Kind.TIMED)
                && (runner.store.deadline != null
                        || line.isLocked()
                        || told.filter(Told::isConfirmed).isEmpty());
        return told;
    }

    private boolean isPossible(Step.Kind kind) {
        BackendState state = runner.state();
        if (fault != null && fault.isOverlap() && (kind == Step.Kind.RESTART || isHeld())) {
            return false;
        }
        return switch (kind) {
            case CONFIRM, CANCEL, EXPIRE -> runner.store.deadline != null;
            case CUT, DROP ->
                isDuringCommit && line.isLocked() && !line.isDead() && (kind == Step.Kind.CUT || fault == null);
            case REBOOT -> !setting.readsExactly() && isDuringCommit && line.isLocked();
            case TIMED ->
                !isDuringCommit
                        && !isHeld()
                        && (fault == null || DURING_COMMIT.contains(fault))
                        && state.status().phase() == Status.Phase.CONFIRMED
                        && state.late().sets().isEmpty();
            default ->
                isDuringCommit
                        ? DURING_COMMIT.contains(kind) && !(kind == Step.Kind.COLLEAGUE && line.isLocked())
                        : away == null || WHILE_EXCHANGED.contains(kind);
        };
    }

    private Optional<Told> carryOut(Step step) {
        Version now = log.getLast();
        return switch (step.kind()) {
            case CHANGE ->
                Configurations.change(now, now.values().edited(step.argument()), Lineage.NONE)
                        .map(this::commit);
            case UNASKED ->
                Configurations.change(now, now.values().edited(step.argument()), Lineage.NONE)
                        .map(this::commitAsItIs);
            case VALUE ->
                Configurations.change(
                                now,
                                now.values().edited(step.argument()),
                                Lineage.NONE.merging(Set.of(
                                        step.argument().contains("vlan")
                                                ? Configurations.VLANS
                                                : Configurations.SEARCH)))
                        .map(this::commit);
            case PRIOR_IMPORT -> importMissing();
            case SERVICE -> Configurations.toggleService(now, step.argument()).map(this::commit);
            case UNDO ->
                Optional.of(Integer.parseInt(step.argument()))
                        .filter(number -> number < log.size())
                        .flatMap(number -> Configurations.undo(now, log.get(number - 1), log.get(number)))
                        .map(this::commit);
            case IMPORT -> importAll();
            case ADOPT -> adopt();
            case CORRECT, FORCE -> correct(step.kind());
            case TIMED -> {
                runner.store.deadline = runner.now().plus(Duration.ofDays(1));
                yield Configurations.change(now, now.values().edited(step.argument()), TIMED)
                        .map(this::commit);
            }
            case CONFIRM -> {
                runner.store.deadline = null;
                yield deliver(() -> runner.submit(new Event.Signalled()));
            }
            case CANCEL, EXPIRE -> cancel(step.kind() == Step.Kind.EXPIRE);
            case CUT -> deliver(() -> line.reconnect(CheckLine.Holder.LOST));
            case DROP -> deliver(line::drop);
            case REBOOT ->
                deliver(() -> {
                    line.rollBack();
                    line.reconnect(CheckLine.Holder.LOST);
                    runner.submit(new Event.Signalled());
                });
            case TIMER -> {
                line.notice();
                yield deliver(runner::tick);
            }
            case RESTART -> deliver(this::restart);
            case EXCHANGE -> exchange();
            default -> throw new IllegalArgumentException(step.toString());
        };
    }

    /** The undo of a commit has no preview. */
    private Optional<Told> cancel(boolean hasExpired) {
        Version timed = log.getLast();
        runner.store.deadline = null;
        runner.store.cancelled.add(timed.snapshot().revision());
        if (hasExpired) {
            line.rollBack();
        }
        return Configurations.undo(timed, log.get(log.size() - 2), timed)
                .map(undo -> undo.with(lineage -> lineage.keepingDrift(Source.EXPIRY)))
                .flatMap(undo -> deliver(() -> add(undo)));
    }

    private void restart() {
        line.reconnect(CheckLine.Holder.FOREIGN);
        runner.start();
    }

    /** Both devices have one host key if the target manages its host name. Without either difference, nothing tells them apart. */
    private Optional<Told> exchange() {
        Values own = away;
        boolean hasNewKey = own == null
                && !runner.store
                        .version(requireNonNull(runner.store.applied))
                        .values()
                        .has("/box/host");
        if (fault != null && !(fault == Step.Kind.FAILED_READ && hasNewKey)) {
            return Optional.empty();
        }
        away = own == null ? line.values() : null;
        line.exchange(own == null ? neighbour : own, hasNewKey ? "other" : "own");
        return deliver(() -> runner.submit(new Event.Signalled()));
    }

    private Optional<Told> deliver(Runnable cause) {
        cause.run();
        return Optional.of(told("", false));
    }

    private Told told(String preview, boolean foreseesRefusal) {
        return new Told(preview, foreseesRefusal, runner.status, runner.message, List.copyOf(runner.statements));
    }

    private Told commit(Version next) {
        return commitAsItIs(next.with(lineage -> lineage.with(Consent.of(DestructiveEffect.Kind.OVERWRITE), false)));
    }

    private Told commitAsItIs(Version next) {
        List<BackendPreview> previews = preview(next.change().change());
        add(next);
        return told(
                previews.stream().map(BackendPreview::text).collect(Collectors.joining("\n")),
                previews.stream().anyMatch(one -> one.outcome() == BackendPreview.Outcome.REFUSED));
    }

    /** A transaction is pending until it has a result. */
    private void add(Version next) {
        runner.status = "pending";
        runner.submit(runner.committed(next));
    }

    private List<BackendPreview> preview(TargetChange change) {
        try {
            var preview = new DevicePreview(planner(), change, now());
            List<BackendPreview> all =
                    isHeld() ? List.of(BackendPreview.unknown(ID, Told.UNSEEN)) : preview.all(_ -> List.of());
            preview.lines().forEach(one -> runner.statements.add(Statement.of(one)));
            return all;
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return List.of(BackendPreview.unknown(ID, Told.UNSEEN));
        }
    }

    private Optional<Told> importAll() {
        try {
            Optional<Told> told =
                    takeOver(ImportPlan.of(discover(), now(), List.of()).operations(), Set.of(), "");
            planner().state().records().imports().add(now().revision(), List.of(Path.ROOT));
            return told;
        } catch (BackendRefusedException | BackendUnavailableException | FailureException e) {
            return Optional.of(Told.denied(String.valueOf(e.getMessage())));
        }
    }

    private DeviceConfiguration discover() throws BackendRefusedException, BackendUnavailableException {
        DevicePlanner planner = planner();
        return DeviceConfiguration.of(now(), planner.reads(), planner.state(), false)
                .beside(Configurations.claims(now()), now());
    }

    private Optional<Told> adopt() {
        var reader = new CheckRunner(runner);
        reader.line.fault(fault);
        reader.look();
        return reader.state()
                .watch()
                .findings()
                .last()
                .drift()
                .filter(drift -> drift.count() > 0)
                .flatMap(drift -> takeOver(
                        drift.adoption(now(), drift.edits()), Set.of(), drift.notAdopted(now(), drift.edits())));
    }

    /** What the removal of any value and the move of a rule would import. */
    private Optional<Told> importMissing() {
        List<Operation> edits = List.of(
                removal(Configurations.SEARCH, "[\"a\",\"c\"]"),
                removal(Configurations.VLANS, "[\"2\",\"4\"]"),
                new Operation.Move(
                        Configurations.TARGET,
                        Path.parse("/box/rule[name=b]"),
                        new ListPosition(ListPosition.Insert.FIRST, "")));
        var missing = new MissingNodes(now(), edits, Set.of(), Set.of(), _ -> true);
        try {
            MissingNodes.Found found =
                    missing.at(discover(), runner.state().sent().snapshots());
            return isHeld() ? Optional.empty() : takeOver(found.operations(), found.merged(), "");
        } catch (BackendRefusedException | BackendUnavailableException | FailureException _) {
            return Optional.empty();
        }
    }

    private static Operation removal(Path list, String json) {
        return new Operation.Values(
                Configurations.TARGET, list, new Value.Json(json.getBytes(StandardCharsets.UTF_8), true), true);
    }

    private Optional<Told> takeOver(List<Operation> operations, Set<Path> merged, String remark) {
        return Configurations.takeOver(log.getLast(), operations, merged).map(next -> {
            add(next);
            return told(remark, false);
        });
    }

    private Optional<Told> correct(Step.Kind kind) {
        boolean isForced = kind == Step.Kind.FORCE;
        if (isForced && !setting.isExclusive()) {
            return Optional.empty();
        }
        CorrectionPlan plan =
                CorrectionPlan.of(ID.name(), planner().observe(now(), isHeld(), null), Instant.EPOCH, null);
        if (plan.deletesMost() != isForced) {
            return Optional.of(Told.denied(plan.checked().reason())).filter(_ -> plan.deletesMost());
        }
        plan.checked()
                .drift()
                .ifPresent(found -> runner.statements.addAll(Statement.of(Statement.Source.PLAN, found.edits())));
        if (standing() == Sync.REFUSED) {
            HeldBack.accept(planner().state(), now());
        }
        return deliver(() ->
                runner.submit(new Event.CorrectionRequested(TestServer.ADMIN, false, isForced, runner.storedHold())));
    }

    /** The state that users see without asking for a comparison. */
    Sync standing() {
        return runner.state().status().sync();
    }

    /** The state after {@code trimtab drift}, when the device has no fault. The command adds its advice to drift. */
    Told.State look() {
        var reader = new CheckRunner(runner);
        reader.look();
        Status status = reader.state().status();
        // No comparison runs while a confirmed commit waits or a late Set may arrive, and the command says so.
        boolean isSkipped = reader.state().delivery().provisional() != null
                || (status.sync() == Sync.DRIFTED && status.awaitsLateSet());
        if (status.phase() == Status.Phase.UNREACHABLE
                || line.isDead()
                || isSkipped
                || (isHeld() && !reader.state().hold().isOn())) {
            return new Told.State("pending", ""); // the next round will tell
        }
        Observed.Unknown error = status.error();
        return new Told.State(
                status.sync().word(),
                status.sync() == Sync.DRIFTED ? "--adopt or --correct" : error == null ? "" : error.reason(),
                status.advice(),
                status.sync() == Sync.NOT_VERIFIED && status.awaitsLateSet(),
                status.sync() == Sync.HELD && error != null && error.cause() == Cause.ANOTHER);
    }

    private boolean isHeld() {
        return runner.state().hold().isOn();
    }

    private TargetSnapshot now() {
        return log.getLast().snapshot();
    }

    private DevicePlanner planner() {
        return runner.calls().planner();
    }
}
