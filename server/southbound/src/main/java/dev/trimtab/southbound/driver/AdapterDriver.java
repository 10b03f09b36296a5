package dev.trimtab.southbound.driver;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.hold.Sighting;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Refusal;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.DeviceComparison;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.DiscoveryFilter;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.ReportedDrift;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.ChangePlanner;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.shared.PlanOptions;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.state.Cause;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Delivers to an adapter. The adapter reads, saves and restores the values at its systems by itself. */
final class AdapterDriver implements Driver, AutoCloseable {
    private static final Duration CONFIRMATION_POLL = Duration.ofMillis(200);

    private final long term;
    private final BackendContext context;
    private final Backend backend;

    private final Drivers.Parts parts;
    private final Releases releases;
    private final ResultRecorder recorder;
    private final AdapterResults results;
    private final Deliveries deliveries;
    private final TransactionSequence sequence;
    private final ConfirmationGate gate;
    private final ConsentGate consent;

    private boolean isEnrolled;

    AdapterDriver(Drivers.Parts parts, Releases releases) {
        this.parts = parts;
        this.term = parts.term();
        this.context = parts.context();
        this.backend = parts.backend();
        this.releases = releases;

        this.recorder = new ResultRecorder(context);
        this.results = new AdapterResults(context);
        this.deliveries = new Deliveries(context, backend);
        this.sequence = new TransactionSequence(context, backend);
        this.gate = new ConfirmationGate(context, backend);
        this.consent = new ConsentGate(context, backend);
    }

    /**
     * Compares the adapter's systems with a configuration. An adapter in its own process may also have got another configuration from
     * somebody else.
     */
    @Override
    public Observed observe(TargetSnapshot configuration, boolean isUnsent) {
        Systems systems = backend.systems().orElse(null);
        if (systems == null) {
            return isUnsent
                    ? new Observed.Unknown(Cause.UNREADABLE, "this adapter cannot compare its systems")
                    : accepted(configuration);
        }
        if (!isUnsent
                && context.connection().adapter() == null
                && backend.inspection().isEmpty()
                && accepted(configuration) instanceof Observed.Compared found
                && !found.edits().isEmpty()) {
            return found;
        }
        return Observed.of(() -> ReportedDrift.of(
                context,
                configuration,
                systems.observe(
                        isUnsent
                                ? JsonWriter.text(
                                        configuration.model().root(),
                                        context.state()
                                                .withImports(configuration)
                                                .root())
                                : "")));
    }

    private Observed accepted(TargetSnapshot configuration) {
        return DeviceComparison.of(
                context.state(),
                configuration,
                new DeviceReads(context.id(), backend),
                DeviceComparison.Scope.OURS,
                null);
    }

    /** Returns what an import would take. An adapter in its own process can at least return the configuration that it has accepted. */
    @Override
    public DeviceConfiguration discover(TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException {
        Inspection inspection = backend.inspection().orElse(null);
        if (inspection != null) {
            return DiscoveryFilter.of(
                    present, inspection.discover(JsonWriter.text(present.model().root(), present.root())));
        }
        if (context.connection().adapter() != null) {
            throw new BackendRefusedException(
                    "this adapter cannot import from its systems: it would need an inspector, which reads them in the terms of the model. Write the entries into the configuration instead; the adapter takes over the objects that exist");
        }
        return DeviceConfiguration.of(
                present, new DeviceReads(context.id(), backend), context.state(), context.isIncluded(present));
    }

    @Override
    public List<BackendPreview> preview(TargetChange change, TargetSnapshot present) {
        List<Path> deletes = new ArrayList<>();
        List<BackendChange.Replacement> replacements = new ArrayList<>();
        for (Edit edit : change.edits()) {
            switch (edit) {
                case Edit.Delete delete -> deletes.add(delete.path());
                case Edit.Put put ->
                    replacements.add(
                            new BackendChange.Replacement(put.path(), put.json().getBytes(StandardCharsets.UTF_8)));
            }
        }
        return new Trial(context, backend)
                .of(
                        change,
                        present,
                        new BackendChange(0, deletes, replacements, List.of())
                                .with(new BackendChange.Marks(
                                        "",
                                        change.lineage().isUndo(),
                                        false,
                                        0,
                                        List.of(),
                                        false,
                                        gate.undoImports(List.of(LoggedChange.uncommitted(change))))));
    }

    boolean onlyReleases(Lineage change) {
        return gate.onlyReleases(change);
    }

    @Override
    public List<Revocation> revocations(TargetSnapshot configuration)
            throws BackendRefusedException, BackendUnavailableException {
        Systems systems = backend.systems().orElse(null);
        return systems == null
                ? List.of()
                : systems.revocations(JsonWriter.text(configuration.model().root(), configuration.root())).stream()
                        .map(one -> new Revocation(
                                PathResolver.resolve(configuration.model(), one.path())
                                        .path(),
                                one.found()))
                        .toList();
    }

    @Override
    public Event.Greeted greet(Command.Greet command) {
        results.lostTrack();
        return new Event.Greeted(
                Sighting.of(backend.session()),
                null,
                "",
                !context.records().deletions().paths().isEmpty());
    }

    @Override
    public boolean hasWork(Instant now) {
        return gate.owesConfirmation();
    }

    @Override
    public Optional<Instant> nextDue(Instant now) {
        return Optional.of(now.plus(CONFIRMATION_POLL)).filter(_ -> gate.isDeferring());
    }

    @Override
    public Event.Chosen choose(Goal whole) throws BackendUnavailableException {
        if (!isEnrolled && context.lease().isOurs()) {
            releases.enrol(context.id().target(), context.connection(), backend);
            isEnrolled = true;
        }
        TargetSnapshot next = sequence.next(whole, () -> gate.cut(whole));
        Goal goal = next.revision().equals(whole.to().revision())
                ? whole
                : new Goal(next, whole.waiting().upTo(next), whole.followsSteps(), whole.known(), whole.now());
        boolean hasEffects = gate.blocks(next, gate.marks(goal));
        if (hasEffects) {
            var _ = sequence.mergeWithNext(next);
            var _ = sendSuspensions(whole);
        }
        return new Event.Chosen(whole, goal, null, List.of(), null, hasEffects, false);
    }

    /**
     * Plans a change. If one system has refused a change, the others keep their part of it. Its undo then has no difference to send, so an
     * empty change is sent too.
     */
    @Override
    public Attempt plan(Command.MakePlan command) throws BackendRefusedException, BackendUnavailableException {
        Goal goal = command.goal();
        List<String> takesOver = consent.require(goal, gate.released(goal), () -> sendSuspensions(goal));
        if (goal.known().hasRefused()) {
            var _ = sendSuspensions(goal);
        }
        DeliveryPlan plan = plan(goal, takesOver);
        BackendChange.Marks marks = plan.change().marks();
        boolean lacksPolicy =
                backend.systems().isPresent() && goal.known().applied() == null && goal.isRepeated(context);
        return new Attempt(
                goal,
                plan,
                List.of(),
                !plan.change().isEmpty() || lacksPolicy || goal.known().hasRefused() || gate.isDeferring(),
                marks != null && marks.undoesImport() && !context.policy().correctsDrift(),
                null);
    }

    /** Returns whether a waiting suspension has arrived. */
    private boolean sendSuspensions(Goal goal) {
        try {
            List<LoggedChange> arrived = new Suspensions(context, backend).send(goal.to());
            results.arrived(arrived);
            return !arrived.isEmpty();
        } catch (BackendUnavailableException _) {
            // The next round tries again. A failed suspension must not block the change that repairs its system.
            return false;
        }
    }

    private DeliveryPlan plan(Goal goal, List<String> takesOver)
            throws BackendRefusedException, BackendUnavailableException {
        // An adapter or an engine inside the server keeps no configuration from one session to the next.
        Route route = Route.of(
                goal,
                context.state(goal.now()),
                !context.policy().correctsDrift() && context.connection().adapter() == null && !backend.hasEngine());
        DeliveryPlan plan = context.policy().isExclusive()
                ? exclusive(goal, route)
                : new ChangePlanner(context.state(goal.now()), term)
                        .shared(
                                Restoration.none(route, List.of()),
                                context.claimsOn(goal.to()),
                                new PlanOptions(goal.waiting().whole()),
                                new DeviceReads(context.id(), backend));
        BackendChange change = sequence.attributed(plan.change(), goal);
        return plan.with(
                        backend.features().hasPreview()
                                ? change.with(gate.marks(goal).takingOver(takesOver))
                                : change)
                .correcting(drift(goal), false);
    }

    /**
     * Plans the change for an adapter that only this server configures. After a failure the adapter may have lost its files, so it gets
     * everything.
     */
    private DeliveryPlan exclusive(Goal goal, Route route) {

        BackendChange change =
                route.isWhole() || goal.known().hasFailed() || route.from().size() > 1
                        ? Difference.whole(term, goal.to())
                                .with(Difference.reminder(
                                        term, goal.to(), context.sent().snapshots()))
                        : Difference.between(term, route.from(), goal.to(), route.touched())
                                .with(BackendChange.Reminder.OF_DIFFERENCE);
        return new DeliveryPlan(
                change,
                Restoration.none(route, List.of()),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                false,
                new DeviceReads(context.id(), backend),
                null);
    }

    /** Returns the drift at the adapter's systems. An object that matches either the confirmed or the next configuration is no drift. */
    private List<Edit> drift(Goal goal) {
        TargetSnapshot confirmed = context.sent().confirmed().orElse(null);
        boolean followsRestore = goal.known().applied() == null
                && !backend.features().reportsDeliveries()
                && parts.holds().awaitsReview();
        if (!(goal.waiting().whole() || followsRestore) || confirmed == null) {
            return List.of();
        }
        if (!goal.known().hasRefused()
                && (goal.isRepeated(context) || goal.known().applied() != null)) {
            return differences(confirmed, goal.known().applied() == null);
        }
        List<Edit> notAsConfirmed = differences(confirmed, true);
        if (!backend.features().reportsDeliveries()) {
            return notAsConfirmed; // the comparison after the correction leaves out what was not written
        }
        Set<Path> notAsNext =
                differences(goal.to(), true).stream().map(Edit::path).collect(Collectors.toSet());
        return notAsConfirmed.stream()
                .filter(edit -> notAsNext.contains(edit.path()))
                .toList();
    }

    private List<Edit> differences(TargetSnapshot configuration, boolean isUnsent) {
        return observe(configuration, isUnsent) instanceof Observed.Compared found
                ? found.correctable(Correction.FORCED)
                : List.of();
    }

    @Override
    public void save(Attempt attempt) throws BackendRefusedException, BackendUnavailableException {
        Systems systems = backend.systems().orElse(null);
        if (attempt.goal().waiting().whole() && systems != null) {
            systems.prepareCorrection(attempt.goal().waiting().requester() == null);
        }
        parts.save(attempt.plan());
    }

    @Override
    public Event.OfRound write(Command.Write write) throws BackendRefusedException, InterruptedException {
        BackendChange change = write.attempt().plan().change();
        Event.OfRound result = parts.sender().send(write, List.of(change), backend::set, Evidence::from);
        if (result instanceof Event.Accepted) {
            consent.delivered(write.attempt().to());
            context.report().arbitration(backend.arbitrates());
            Optional.ofNullable(change.marks())
                    .ifPresent(marked -> gate.accepted(write.attempt().to(), marked));
        } else {
            results.lostTrack();
        }
        return result;
    }

    @Override
    public Event.Noted note(Attempt attempt, Evidence evidence) throws BackendUnavailableException {
        try {
            results.answered(backend);
        } catch (BackendUnavailableException e) {
            results.lostTrack();
            throw e;
        }
        return new Event.Noted(
                attempt,
                Evidence.from(requireNonNull(evidence.basis())),
                attempt.goal().allSteps(context),
                null,
                "");
    }

    /**
     * Returns the drift that a change has overwritten. An adapter leaves alone what it cannot understand, and corrects the rest even if it
     * refuses some objects.
     */
    @Override
    public List<Edit> corrected(Attempt attempt, @Nullable Refusal refusal) {
        Goal goal = attempt.goal();
        DeliveryPlan plan = attempt.plan();
        if (plan.corrected().isEmpty() || backend.features().reportsDeliveries()) {
            return Driver.super.corrected(attempt, refusal);
        }
        TargetSnapshot before = plan.from().isEmpty() ? goal.to() : plan.from().getFirst();
        boolean isUnsent = refusal != null
                || goal.known().hasRefused()
                || !before.revision().equals(goal.to().revision());
        if (!(observe(before, isUnsent) instanceof Observed.Compared left) || !left.isConclusive()) {
            return Driver.super.corrected(attempt, refusal);
        }
        Set<Edit> remaining = Set.copyOf(left.correctable(Correction.FORCED));
        return plan.corrected().stream()
                .filter(edit -> !remaining.contains(edit))
                .toList();
    }

    @Override
    public boolean record(Command.RecordResults command) throws InterruptedException {
        Goal goal = command.noted().attempt().goal();
        DeliveryPlan plan = command.noted().attempt().plan();
        TargetSnapshot sent = goal.to();
        boolean isRepeated = command.isRepeated();
        List<Backlog.Step> steps = command.noted().steps();
        context.report().leftBehind(plan.leftBehind(), List.of());

        List<Revision> carried = Backlog.carriedBy(sent.revision(), steps);
        boolean awaitsSystems =
                backend.features().reportsDeliveries() && !plan.change().isEmpty();
        results.confirmed(sent, awaitsSystems ? List.of() : steps, carried, command.evidence());
        if (awaitsSystems) {
            deliveries.start(sent, results);
            if (!isRepeated) {
                deliveries.accepted(sent, steps, carried, results);
            }
        } else if (!plan.change().isEmpty() || !isRepeated) {
            recorder.confirmed(
                    goal,
                    steps,
                    results.readBack(
                            Evidence.of(plan, requireNonNull(command.evidence().basis()))),
                    results.exceptions(sent, goal.steps()),
                    Stream.empty());
        }
        return true;
    }

    @Override
    public boolean refused(Refusal refusal) throws InterruptedException {
        Goal goal = refusal.goal();
        try {
            results.answered(backend);
            results.refused(goal.to(), goal.steps(), refusal.cause());
        } catch (BackendUnavailableException _) {
            results.lostTrack();
        }
        recorder.refused(goal, refusal.reason(), results::hasArrived);
        gate.refused(goal.to());
        return sequence.mergeWithNext(goal.to());
    }

    @Override
    public void close() {
        deliveries.close();
    }
}
