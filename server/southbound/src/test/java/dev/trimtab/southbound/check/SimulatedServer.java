package dev.trimtab.southbound.check;

import com.google.common.collect.ImmutableSet;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.ListPosition;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.ReadBack;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.check.Configurations.Version;
import dev.trimtab.southbound.drift.CorrectionPlan;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.DevicePreview;
import dev.trimtab.southbound.hold.DeviceRecognition;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Known;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.records.BackendHistory;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LateSets;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.Overwritten;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One target and its device. It calls the real planner, preview, read-back, comparison and import in the order of the reconciler and
 * the drift check, but without threads, so that it can be copied at each step.
 */
final class SimulatedServer implements BackendHistory {
    private static final BackendId ID = BackendId.of(Configurations.TARGET);
    private static final Principal USER = TestServer.ADMIN;

    /** The steps that are tried while another device answers. A correction is then a person's decision for that device, and an import is refused. */
    private static final Set<Step.Kind> WHILE_EXCHANGED = Set.of(
            Step.Kind.CHANGE,
            Step.Kind.VALUE,
            Step.Kind.SERVICE,
            Step.Kind.UNDO,
            Step.Kind.TIMER,
            Step.Kind.RESTART,
            Step.Kind.EXCHANGE);

    private final Setting setting;
    private final ManagementPolicy policy;
    private final MapRecords store;

    /** The index is the revision. */
    private final List<Version> log;

    private final Map<Revision, Optional<List<Overwritten.Node>>> saved;
    private final Set<Long> differed = new TreeSet<>();
    private final NavigableSet<Integer> sent;
    private final Map<Integer, TargetSnapshot> late;
    /** The device of another target, from the same template. */
    private final TargetSnapshot neighbour;

    /** This target's own device while the neighbour's answers; otherwise null. */
    private @Nullable Values away;

    private boolean hasNewKey;
    private boolean isAnother;
    private Values values;
    private Step.@Nullable Kind fault;
    private Known known;
    private int confirmed;
    private String refusal = "";
    private boolean isHeld;
    private boolean isLateSetDue;
    private boolean isRequestLast;
    private Set<Path> lateDeletes = Set.of();

    /** The correction that waits for the device. */
    private Step.@Nullable Kind correction;

    // What follows belongs to one step.
    private CheckDevice device;
    private BackendRecords records;
    private String status = "";
    private String message = "";
    private final List<Statement> statements = new ArrayList<>();

    SimulatedServer(Values values, Setting setting) {
        this.setting = setting;
        this.policy = new ManagementPolicy(
                new ConnectionSettings.Drift(setting.policy(), Duration.ofMinutes(5)),
                setting.isExclusive(),
                ConnectionSettings.Messages.UNBOUNDED);
        this.store = new MapRecords(new TreeMap<>(), setting.plant());
        this.log = new ArrayList<>(List.of(Configurations.first()));
        this.saved = new HashMap<>();
        this.sent = new TreeSet<>(Set.of(0));
        this.late = new TreeMap<>();
        this.values = values;
        this.neighbour = Configurations.ofNeighbour(values.edited("host=n"));
        this.known = Known.confirmed(now());
        this.device = new CheckDevice(values, null, setting);
        this.records = new BackendRecords(store, ID);
    }

    SimulatedServer(SimulatedServer other) {
        this.setting = other.setting;
        this.policy = other.policy;
        this.store = other.store.copy();
        this.log = new ArrayList<>(other.log);
        this.saved = new HashMap<>(other.saved);
        this.differed.addAll(other.differed);
        this.sent = new TreeSet<>(other.sent);
        this.late = new TreeMap<>(other.late);
        this.values = other.values;
        this.neighbour = other.neighbour;
        this.away = other.away;
        this.hasNewKey = other.hasNewKey;
        this.isAnother = other.isAnother;
        this.fault = other.fault;
        this.known = other.known;
        this.confirmed = other.confirmed;
        this.refusal = other.refusal;
        this.isHeld = other.isHeld;
        this.isLateSetDue = other.isLateSetDue;
        this.isRequestLast = other.isRequestLast;
        this.lateDeletes = other.lateDeletes;
        this.correction = other.correction;
        this.device = other.device;
        this.records = new BackendRecords(store, ID);
    }

    Values device() {
        return away == null ? values : away;
    }

    /** What the neighbour's device has while it answers; otherwise null. */
    @Nullable Values otherDevice() {
        return away == null ? null : values;
    }

    Values configuration() {
        return log.getLast().values();
    }

    int transactions() {
        return log.size() - 1;
    }

    /** All that matters to a step that is no undo. */
    String key() {
        return values + " " + away + hasNewKey + isAnother + fault + refusal + isHeld + isLateSetDue + correction
                + isRequestLast + lateDeletes
                + (known.applied() == null)
                + known.isBehindBacklog() + store.key() + records.imports().paths()
                + late.values().stream().map(Configurations::values).toList()
                + log.get(confirmed).key() + (confirmed == transactions() ? "" : sent + " " + confirmed + historyKey());
    }

    String historyKey() {
        return differed
                + log.stream()
                        .map(one -> one.key()
                                + one.change().lineage().text()
                                + saved.get(one.snapshot().revision()))
                        .collect(Collectors.joining());
    }

    /** Empty if the step is not possible, or the kernel refuses it. */
    Optional<Told> take(Step step) {
        if (away != null && !WHILE_EXCHANGED.contains(step.kind())) {
            return Optional.empty();
        }
        if (step.kind() == Step.Kind.EXCHANGE) {
            return exchange();
        }
        if (step.kind() == Step.Kind.COLLEAGUE) {
            Values before = values;
            values = values.edited(step.argument()).hashed();
            return Optional.of(told("", false)).filter(_ -> values.isValid() && !values.equals(before));
        }
        if (step.kind().isFault()) {
            boolean isFree = fault == null;
            fault = step.kind();
            return Optional.of(told("", false)).filter(_ -> isFree);
        }
        connect(fault);
        Optional<Told> told = carryOut(step);
        values = device.values();
        fault = null;
        return told;
    }

    /** Both devices have one host key if the target manages its host name. Without either difference, nothing tells them apart. */
    private Optional<Told> exchange() {
        Values own = away;
        hasNewKey = own == null && !log.get(confirmed).values().has("/box/host");
        if (fault != null && !(fault == Step.Kind.FAILED_READ && hasNewKey)) {
            return Optional.empty();
        }
        away = own == null ? values : null;
        values = own == null ? Configurations.values(neighbour) : own;
        connect(fault);
        Told told = newSession();
        values = device.values();
        fault = null;
        return Optional.of(told);
    }

    /** As the hold does: after a failed read it stays, or begins if the identity is new. */
    private void identify() {
        DevicePlanner planner = planner();
        TargetSnapshot given = log.get(confirmed).snapshot();
        var recognition = new DeviceRecognition(
                planner.state(),
                planner.reads(),
                new DeviceRecognition.Identity(false, hasNewKey, !hasNewKey, isAnother),
                new DeviceRecognition.Others(() -> Stream.of(neighbour), _ -> true));
        try {
            isAnother = planner.observe(given, false, null) instanceof Observed.Compared found
                    ? recognition.of(given, found).kind() != DeviceRecognition.Kind.SAME_OR_EMPTY
                    : isAnother || hasNewKey;
        } catch (BackendRefusedException | BackendUnavailableException _) {
            isAnother |= hasNewKey;
        }
    }

    private void connect(Step.@Nullable Kind with) {
        device = new CheckDevice(values, with, setting);
        records = new BackendRecords(store, ID);
        status = message = "";
        statements.clear();
    }

    private Optional<Told> carryOut(Step step) {
        Version now = log.getLast();
        return switch (step.kind()) {
            case CHANGE ->
                Configurations.change(now, now.values().edited(step.argument()), Lineage.NONE)
                        .map(this::commit);
            case VALUE ->
                Configurations.change(
                                now,
                                now.values().edited(step.argument()),
                                Lineage.NONE.merging(Set.of(Configurations.SEARCH)))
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
            case TIMER -> Optional.of(timer());
            case RESTART -> Optional.of(restart());
            default -> throw new IllegalArgumentException(step.toString());
        };
    }

    private Told told(String preview, boolean foreseesRefusal) {
        return new Told(preview, foreseesRefusal, status, message, List.copyOf(statements));
    }

    private Told commit(Version next) {
        List<BackendPreview> previews = preview(next.change().change());
        add(next);
        deliver();
        return told(
                previews.stream().map(BackendPreview::text).collect(Collectors.joining("\n")),
                previews.stream().anyMatch(one -> one.outcome() == BackendPreview.Outcome.REFUSED));
    }

    private void add(Version next) {
        log.add(next);
        isRequestLast = false;
        correction = refusal.isEmpty() || correction == Step.Kind.TIMER ? correction : null;
    }

    private List<BackendPreview> preview(TargetChange change) {
        try {
            var preview = new DevicePreview(planner(), change, now());
            List<BackendPreview> all =
                    isHeld || isAnother ? List.of(BackendPreview.unknown(ID, "held")) : preview.all(_ -> List.of());
            preview.lines().forEach(line -> statements.add(Statement.of(line)));
            return all;
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return List.of(BackendPreview.unknown(ID, String.valueOf(e.getMessage())));
        }
    }

    private Optional<Told> importAll() {
        try {
            DeviceConfiguration found = DeviceConfiguration.of(now(), planner().reads(), state(), false)
                    .beside(Configurations.claims(now()), now());
            Optional<Told> told =
                    takeOver(ImportPlan.of(found, now(), List.of()).operations(), "");
            records.imports().add(now().revision(), List.of(Path.ROOT));
            return told;
        } catch (BackendRefusedException | BackendUnavailableException | FailureException e) {
            return Optional.of(Told.denied(String.valueOf(e.getMessage())));
        }
    }

    private Optional<Told> adopt() {
        return compare()
                .map(SimulatedServer::drift)
                .filter(drift -> drift.count() > 0)
                .flatMap(drift ->
                        takeOver(drift.adoption(now(), drift.edits()), drift.notAdopted(now(), drift.edits())));
    }

    /** What the removal of any value and the move of a rule would import. */
    private Optional<Told> importMissing() {
        var missing = new MissingNodes(now(), _ -> true);
        missing.add(new Operation.Values(
                Configurations.TARGET,
                Configurations.SEARCH,
                new Value.Json("[\"a\",\"c\"]".getBytes(StandardCharsets.UTF_8), true),
                true));
        missing.add(new Operation.Move(
                Configurations.TARGET,
                Path.parse("/box/rule[name=b]"),
                new ListPosition(ListPosition.Insert.FIRST, "")));
        try {
            MissingNodes.Found found = missing.at(
                    DeviceConfiguration.of(now(), planner().reads(), state(), false)
                            .beside(Configurations.claims(now()), now()),
                    sent.stream().map(revision -> log.get(revision).snapshot()).toList());
            return isHeld ? Optional.empty() : takeOver(found.operations(), found.merged(), "");
        } catch (BackendRefusedException | BackendUnavailableException | FailureException _) {
            return Optional.empty();
        }
    }

    private Optional<Told> takeOver(List<Operation> operations, String remark) {
        return takeOver(operations, Set.of(), remark);
    }

    private Optional<Told> takeOver(List<Operation> operations, Set<Path> merged, String remark) {
        return Configurations.takeOver(log.getLast(), operations, merged).map(next -> {
            add(next);
            deliver();
            return told(remark, false);
        });
    }

    private static Drift drift(Observed.Compared found) {
        return Drift.of(found, Instant.EPOCH, _ -> true);
    }

    private Optional<Told> correct(Step.Kind kind) {
        if (kind == Step.Kind.FORCE && !policy.isExclusive()) {
            return Optional.empty();
        }
        CorrectionPlan plan = CorrectionPlan.of(ID.name(), planner().observe(now(), isHeld, null), Instant.EPOCH, null);
        if (plan.deletesMost() != (kind == Step.Kind.FORCE)) {
            return Optional.of(Told.denied(plan.checked().reason())).filter(_ -> plan.deletesMost());
        }
        plan.checked()
                .drift()
                .ifPresent(found -> statements.addAll(Statement.of(Statement.Source.PLAN, found.edits())));
        isHeld = false;
        correction = kind;
        isRequestLast = true;
        deliver();
        return Optional.of(told("", false));
    }

    private Told timer() {
        if (isAnother) {
            identify();
        }
        isLateSetDue = !late.isEmpty();
        if (confirmed < transactions() || correction != null || isLateSetDue || known.applied() == null) {
            deliver();
        }
        check();
        return told("", false);
    }

    private Told restart() {
        late.clear();
        lateDeletes = Set.of();
        isLateSetDue = false;
        correction = null;
        isRequestLast = false;
        return newSession();
    }

    private Told newSession() {
        identify();
        TargetSnapshot given = log.get(confirmed).snapshot();
        boolean isSame = sent.size() == 1
                && late.isEmpty()
                && planner().observe(given, false, null) instanceof Observed.Compared found
                && found.isConclusive()
                && found.correctable(Correction.AUTOMATIC).isEmpty();
        known = Known.NOTHING.found(isSame ? given : null);
        deliver();
        return told("", false);
    }

    /** The periodic drift check. */
    private void check() {
        Observed.Compared found = compare().orElse(null);
        if (found == null || isHeld || isAnother) {
            return;
        }
        if (policy.correctsDrift() && !found.correctable(Correction.AUTOMATIC).isEmpty()) {
            correction = Step.Kind.TIMER;
            deliver();
        } else if (policy.adoptsDrift() && !found.hasLostMost()) {
            Drift drift = drift(found);
            var _ = takeOver(
                    drift.adoption(
                            now(),
                            drift.edits().stream()
                                    .filter(edit -> !found.returned().contains(edit.path()))
                                    .toList()),
                    "");
        }
    }

    private Optional<Observed.Compared> compare() {
        return (isHeld || sent.size() == 1)
                        && planner().observe(log.get(confirmed).snapshot(), isHeld, null)
                                instanceof Observed.Compared found
                ? Optional.of(found)
                : Optional.empty();
    }

    /** The state after {@code trimtab drift}, when the device has no fault. */
    Told.State look() {
        if (isAnother) {
            return new Told.State("held", "another device answers");
        }
        var copy = new SimulatedServer(this);
        copy.connect(null);
        Observed.Compared found = copy.compare().orElse(null);
        boolean differs = found != null && !found.edits().isEmpty();
        if (isHeld && found != null && keepsHold(found)) {
            return new Told.State("held", "trimtab import or --correct");
        }
        if (!refusal.isEmpty()) {
            return new Told.State("refused", refusal);
        }
        if (found == null || confirmed < transactions() || !late.isEmpty()) {
            return new Told.State("pending", "");
        }
        return differs
                ? new Told.State("drifted", "--adopt or --correct")
                : new Told.State(found.unknown().isEmpty() ? "in-sync" : "not-verified", "");
    }

    private boolean keepsHold(Observed.Compared found) {
        return found.edits().stream().anyMatch(edit -> Drift.keepsHold(edit, now(), false));
    }

    /** One round of the reconciler. */
    private void deliver() {
        if (isAnother || (isHeld && compare().map(this::keepsHold).orElse(true))) {
            status = "pending";
            return;
        }
        known = isHeld ? known.found(null) : known;
        isHeld = false;
        List<LoggedChange> changes = after(log.get(confirmed).snapshot());
        List<Backlog.Step> steps = changes.stream()
                .map(one -> new Backlog.Step(
                        one.revision(),
                        one.transaction(),
                        one.edits().stream().map(Edit::path).toList()))
                .toList();
        var waiting = new Backlog.Waiting(
                steps,
                now(),
                false,
                correction != null,
                correction == null || correction == Step.Kind.TIMER ? null : USER,
                correction == Step.Kind.FORCE,
                isRequestLast);
        var goal = new Goal(
                now(),
                waiting,
                known.applied() != null && !known.isBehindBacklog() && correction == null && !isLateSetDue,
                known,
                Instant.EPOCH);
        boolean isNew = !sent.contains(transactions());
        try {
            Plan plan = planner().plan(goal, changes, Configurations.claims(now()), true);
            plan.restoration()
                    .savings()
                    .forEach(saving -> saved.put(saving.change().revision(), saving.nodes()));
            if (plan.services() != null) {
                plan.services().store(records.prior());
            }
            confirm(goal, plan, changes, plan.change().isEmpty() ? Evidence.of(plan) : send(plan));
        } catch (BackendRefusedException e) {
            if (isNew) {
                sent.remove(transactions());
            }
            known = known.refused();
            status = "refused";
            message = refusal = String.valueOf(e.getMessage());
        } catch (BackendUnavailableException _) {
            late.put(transactions(), now());
            known = known.failed();
            status = "pending";
            refusal = "";
        }
    }

    private Evidence send(Plan plan) throws BackendRefusedException, BackendUnavailableException {
        sent.add(transactions());
        var readBack = new ReadBack(state(), plan.reads());
        ReadBack.Before before = readBack.before(plan);
        if (fault == Step.Kind.LOST_ANSWER) {
            lateDeletes = Stream.concat(lateDeletes.stream(), plan.change().removals())
                    .collect(ImmutableSet.toImmutableSet());
        }
        device.set(plan.change());
        try {
            return readBack.after(plan, before);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void confirm(Goal goal, Plan plan, List<LoggedChange> changes, Evidence evidence) {
        evidence.note(plan, state(), () -> changes);
        isHeld = plan.restoration().releasesExclusive(state(), goal, () -> changes);
        late.replaceAll((_, one) -> plan.restoration().withoutReleased(one));
        if (isLateSetDue) {
            late.clear();
            lateDeletes = Set.of();
        }
        isLateSetDue = false;
        confirmed = transactions();
        sent.clear();
        sent.add(confirmed);
        known = Known.confirmed(now());
        correction = null;
        isRequestLast = false;
        refusal = "";
        status = evidence.status().word();
        changes.stream().filter(_ -> status.equals("differs")).forEach(one -> differed.add(one.transaction()));
        message += evidence.remark();
        statements.addAll(Statement.of(evidence));
        statements.addAll(Statement.of(Statement.Source.AUDIT, plan.corrected()));
    }

    private TargetSnapshot now() {
        return log.getLast().snapshot();
    }

    private DevicePlanner planner() {
        return new DevicePlanner(state(), new DeviceReads(ID, device), 1);
    }

    private DeliveryState state() {
        List<TargetSnapshot> unanswered = List.copyOf(late.values());
        var held = new DeliveryState.Sent(
                Optional.of(log.get(confirmed).snapshot()),
                sent.stream().map(revision -> log.get(revision).snapshot()).toList(),
                unanswered,
                isLateSetDue ? unanswered : List.of(),
                unanswered.stream()
                        .map(one -> new LateSets.Request(one, List.copyOf(lateDeletes)))
                        .toList());
        return new DeliveryState(
                ID, policy, held, setting.plant().recalled(this), records, Configurations::claims, _ -> false);
    }

    @Override
    public Stream<LoggedChange> before(long transaction) {
        return log.subList(1, log.size()).reversed().stream()
                .map(Version::change)
                .filter(one -> one.transaction() < transaction);
    }

    @Override
    public List<LoggedChange> after(TargetSnapshot configuration) {
        return log.stream()
                .skip(configuration.revision().value() + 1)
                .map(Version::change)
                .toList();
    }

    @Override
    public Optional<List<Overwritten.Node>> overwritten(Revision revision) {
        return saved.getOrDefault(revision, Optional.of(List.of()));
    }

    @Override
    public boolean mayBeUnsaved(Revision revision) {
        return false;
    }

    @Override
    public boolean wasApplied(long transaction) {
        return transaction <= confirmed;
    }

    @Override
    public boolean hasDiffered(long transaction) {
        return differed.contains(transaction);
    }

    @Override
    public boolean hasForgottenUndo(Revision from, List<LoggedChange> changes, TargetSnapshot to) {
        return false;
    }
}
