package dev.trimtab.southbound.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.apply.Basis;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.HoldRecord;
import dev.trimtab.southbound.hold.Sighting;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.SentRevisions;
import dev.trimtab.southbound.state.Sync;
import dev.trimtab.southbound.state.SystemHealth;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Single steps of the loop, for the cases that the exhaustive check does not reach. */
class BackendLoopTest {
    private static final BackendId ID = BackendId.of(new TargetId("shop"));
    private static final ServedModel MODEL = TestModels.all().require(new ModelId("shop", "1.0.0"));
    private static final Traits ADAPTER = new Traits(false, false, false);

    /** A step reaches no backend. */
    private static final Backend UNCALLED = (Backend)
            Proxy.newProxyInstance(Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, (_, call, _) -> {
                throw new AssertionError(call.getName());
            });

    private BackendState state;
    private List<Command> commands = List.of();

    /** Connects an adapter that has confirmed revision 1. */
    @BeforeEach
    void connect() {
        var policy = new ManagementPolicy(
                new ConnectionSettings.Drift(ConnectionSettings.Drift.Policy.REPORT, Duration.ofMinutes(5)),
                false,
                ConnectionSettings.Messages.UNBOUNDED);
        Hold hold = Hold.of(new Hold.Subject(ID.target(), "shop:9339", false, 0), HoldRecord.NONE);
        state = BackendState.initial(new BackendState.Settings(ID, policy, Duration.ofSeconds(30)), hold);
        step(new Event.Started(SentRevisions.of(List.of(snapshot(1)), new Revision(1))));
        step(new Event.Connecting(hold, true, true, false));
        step(new Event.SessionChanged(snapshot(2), 1, "", false));
        poll();
        step(new Event.Greeted(Sighting.of(1), null, "", false));
    }

    @Test
    void revisionIsStoredBeforeItsWrite() {
        write();

        assertThat(commands)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo(stored(1, 2)),
                        second -> assertThat(second).isInstanceOf(Command.Write.class));
    }

    @Test
    void refusalTakesTheStoredRevisionBack() {
        step(new Event.Refused(write(), new BackendRefusedException("no")));

        assertThat(commands).contains(stored(1));
    }

    @Test
    void refusalOfASecondTryDoesNotProveThatTheFirstOneDidNotArrive() {
        var failure = new BackendUnavailableException("no answer", true);
        step(new Event.WriteFailed(write(), failure, null, true));
        step(new Event.FailureExamined(failure, true));
        step(new Event.TimerFired(Command.Timer.ROUND));

        step(new Event.Refused(write(), new BackendRefusedException("no")));

        assertThat(state.sent().revisions()).containsExactly(new Revision(1), new Revision(2));
    }

    @Test
    void confirmationIsNotVerifiedUntilTheBackendIsComparedInItsSession() {
        confirm(write());

        assertThat(state.status().sync()).isEqualTo(Sync.NOT_VERIFIED);
        step(new Event.ComparisonBegun(snapshot(2), 1));
        step(new Event.Compared(
                snapshot(2), Event.Check.of(Observed.Compared.of(List.of(), List.of(), List.of(), false)), ADAPTER));
        assertThat(state.status().sync()).isEqualTo(Sync.IN_SYNC);
    }

    @Test
    void systemThatWasAwayIsComparedBeforeItsAdapterIsInSync() {
        confirm(write());
        compare();
        report(SystemHealth.Status.UNREACHABLE);

        report(SystemHealth.Status.IN_SYNC);

        assertThat(state.status().sync()).isEqualTo(Sync.NOT_VERIFIED);
        assertThat(commands).contains(new Command.BeginComparison());
        compare();
        assertThat(state.status().sync()).isEqualTo(Sync.IN_SYNC);
        assertThat(state.status().error()).isNull();
    }

    @Test
    void systemThatOnlyWaitsForAChangeNeedsNoComparison() {
        confirm(write());
        compare();
        report(SystemHealth.Status.WAITING);

        report(SystemHealth.Status.IN_SYNC);

        assertThat(state.status().sync()).isEqualTo(Sync.IN_SYNC);
    }

    @Test
    void comparisonThatADeviceHasRefusedIsRepeatedBeforeItsInterval() {
        confirm(write());
        step(new Event.Polled(snapshot(2), Instant.EPOCH, Traits.DEVICE, false, null));
        step(new Event.ComparisonBegun(snapshot(2), 1));

        step(new Event.Compared(
                snapshot(2), Event.Check.of(Observed.Unknown.of(new BackendRefusedException("busy"))), Traits.DEVICE));

        assertThat(commands).contains(new Command.StartTimer(Command.Timer.CHECK, Duration.ofSeconds(2), true));
    }

    @Test
    void noProofOutlastsItsSession() {
        confirm(write());
        compare();

        step(new Event.SessionChanged(snapshot(2), 2, "", false));

        assertThat(state.status().verdict()).isInstanceOf(Verdict.Doubt.class);
    }

    private void report(SystemHealth.Status status) {
        step(new Event.SystemsReported(
                List.of(new SystemHealth("core", status, Map.of(), List.of(), List.of(), "", List.of()))));
    }

    /** Ends the comparison that has been asked for, without a difference. */
    private void compare() {
        step(new Event.ComparisonBegun(snapshot(2), 1));
        step(new Event.Compared(
                snapshot(2), Event.Check.of(Observed.Compared.of(List.of(), List.of(), List.of(), false)), ADAPTER));
        step(new Event.ComparisonEnded(List.of()));
    }

    @Test
    void comparisonThatAWriteHasOvertakenIsNoEvidence() {
        step(new Event.ComparisonRequested(true));
        step(new Event.ComparisonBegun(snapshot(1), 1));
        assertThat(commands).anyMatch(Command.Compare.class::isInstance);
        confirm(write());

        step(new Event.Compared(
                snapshot(2), Event.Check.of(Observed.Compared.of(List.of(), List.of(), List.of(), false)), ADAPTER));

        assertThat(state.status().sync()).isEqualTo(Sync.NOT_VERIFIED);
    }

    @Test
    void stoppedLoopRecordsTheAnswerThatIsOnItsWayAndBeginsNoRound() {
        Command.Write write = write();
        step(new Event.Stopped());

        confirm(write);

        assertThat(state.sent().isConfirmed(snapshot(2))).isTrue();
        assertThat(commands).noneMatch(Command.OfRound.class::isInstance);
    }

    private void poll() {
        step(new Event.Polled(snapshot(2), Instant.EPOCH, ADAPTER, false, null));
    }

    /** Takes a round up to its write. */
    private Command.Write write() {
        poll();
        Goal goal = last(Command.Choose.class).goal();
        var plan = new DeliveryPlan(
                new BackendChange(1, List.of(Path.parse("/shop")), List.of(), List.of()),
                Restoration.none(Route.between(List.of(snapshot(1)), goal.to()), List.of()),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                false,
                new DeviceReads(ID, UNCALLED),
                null);
        step(new Event.Saved(new Attempt(goal, plan, List.of(), true, false, null)));
        return last(Command.Write.class);
    }

    private void confirm(Command.Write write) {
        Evidence evidence =
                Evidence.from(new Basis.Acknowledged(write.attempt().to().revision()));
        step(new Event.Accepted(write, evidence));
        step(new Event.Noted(write.attempt(), evidence, List.of(), null, ""));
        step(new Event.Recorded(last(Command.RecordResults.class), true));
    }

    private void step(Event event) {
        BackendLoop.Step step = BackendLoop.step(state, event, Instant.EPOCH);
        state = step.state();
        commands = step.commands();
    }

    private <C extends Command> C last(Class<C> kind) {
        return kind.cast(commands.getLast());
    }

    private static Command stored(long... revisions) {
        return new Command.StoreRevisions(
                LongStream.of(revisions).mapToObj(Revision::new).collect(Collectors.toSet()));
    }

    private static TargetSnapshot snapshot(long revision) {
        return new TargetSnapshot(
                ID.target(), MODEL, new Revision(revision), revision, Instant.EPOCH, Nodes.emptyTree(MODEL.model()));
    }
}
