package dev.trimtab.southbound.control;

import com.google.common.collect.Comparators;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.read.StateSource;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.archive.Archiver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.loop.Watch;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReadings;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.FreshState;
import dev.trimtab.southbound.state.StateStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The targets' backends, without access control. The package {@code service} adds rights and transactions. */
public interface Backends extends AnswerSource {
    @Override
    default AnswerSource.Data data(TargetSnapshot stored, List<Path> nodes, AnswerSource.From from) {
        return AnswerSource.Data.of(stored, "");
    }

    /** The controllers of a target's backends. */
    default List<BackendController> of(TargetId target) {
        return List.of();
    }

    /** Returns one of the target's controllers, by its name as in {@link #read}. Fails if there is no such backend. */
    default Optional<BackendController> one(TargetId target, String backend) {
        return Optional.empty();
    }

    /** Fails with {@code FailedPrecondition} unless the target has a backend. */
    default void require(TargetId target) {
        if (!drives(target)) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend").asException();
        }
    }

    /** Whether its device is only read. */
    default boolean isObserved(TargetId target) {
        return false;
    }

    /** Whether the target has a backend that the server keeps in sync. */
    boolean drives(TargetId target);

    /** Whether there is a connection to each of a target's backends. */
    boolean reaches(TargetId target);

    /** Compares each of the target's backends with what it was given. Changes nothing. */
    List<Checked> drift(TargetId target);

    /** The backend whose versions the archive keeps; empty if the target has no device. */
    default Optional<BackendController> archived(TargetId target) {
        List<BackendController> all = of(target);
        return all.stream()
                .filter(one -> one.isDevice() && (all.size() == 1 || one.id().isDefault()))
                .findFirst();
    }

    /** The outcome of the last whole reads of a target's device; empty if it has no device. Does not block. */
    default Optional<Archiver.Status> archiveStatus(TargetId target) {
        return archived(target).map(device -> {
            Archiver.Status status =
                    device.drivers().map(drivers -> drivers.archiver().status()).orElse(new Archiver.Status(null, ""));
            String problem = device.hold().isOn()
                    ? "the device is held"
                    : device.status().isConnected() ? "" : DeviceReadings.NOT_CONNECTED;
            return !status.isOff() && (status.problem().isEmpty() || !problem.isEmpty())
                    ? new Archiver.Status(status.checked(), problem)
                    : status;
        });
    }

    /** Ends the doubt about a device's newest version. Returns false if it has got a newer one. */
    default boolean accept(DeviceVersion version) {
        return false;
    }

    /** As {@link #drift}, for a person. A device is read whole, so that its archive is up to date afterwards. */
    default List<Checked> driftAndArchive(TargetId target) {
        archived(target)
                .flatMap(BackendController::drivers)
                .ifPresent(one -> one.archiver().request());
        return drift(target);
    }

    /** The results of the last comparisons. Does not block. */
    default List<Checked> lastDrift(TargetId target) {
        return of(target).stream()
                .flatMap(backend -> backend.findings().stream())
                .map(Watch.Findings::last)
                .toList();
    }

    /** Whether one of the target's backends has lately put off a call, because it gets too many. */
    default boolean limitsCalls(TargetId target) {
        return of(target).stream().flatMap(one -> one.backend().stream()).anyMatch(Backend::limitsCalls);
    }

    /** Whether each of the target's backends answers a read now. */
    default boolean answers(TargetId target) {
        return reaches(target);
    }

    /**
     * The outcome of new logins to the devices of a target.
     *
     * @param access the least right that any of the logins has proved
     * @param failure empty unless one has failed
     */
    record Login(Backend.Access access, String failure) {}

    /**
     * Logs in anew to each of the target's devices; empty if it has none. An existing session proves nothing, since it survives a change
     * that locks its user out. Blocks.
     */
    default Optional<Login> logIn(TargetId target) {
        return of(target).stream()
                .filter(BackendController::isDevice)
                .map(one -> one.device().logIn())
                .reduce((one, other) -> new Login(
                        Comparators.min(one.access, other.access),
                        one.failure.isEmpty() ? other.failure : one.failure));
    }

    /** Asks a target's only backend for its state at some lists. Blocks. */
    default FreshState readState(TargetView target, List<Path> lists, FreshState.Answers answers) {
        List<BackendController> all = of(target.snapshot().target());
        return all.size() == 1
                ? all.getFirst()
                        .backend()
                        .map(backend -> FreshState.read(backend, target, lists, answers))
                        .orElse(FreshState.NONE)
                : FreshState.NONE;
    }

    /**
     * Brings what a target's backends report up to date. Samples may be old and may lack deletes, so they do not count. Blocks.
     *
     * @param present gives the target as it is afterwards
     */
    default FreshState reportedState(TargetId target, List<Path> lists, Supplier<Optional<TargetView>> present) {
        FetchedState polled = states().fetch(target, lists, StateSource.Age.NONE);
        List<BackendController> streaming =
                of(target).stream().filter(one -> one.stream().isCurrent()).toList();
        boolean isSampled = streaming.stream()
                .anyMatch(one -> one.connection().telemetry().interval().isPositive()
                        || (one.isDevice() && one.stream().mayBeSampled()));
        return isSampled || (streaming.isEmpty() && !polled.isAsked())
                ? FreshState.NONE
                : present.get().map(view -> FreshState.reported(view, polled)).orElse(FreshState.NONE);
    }

    /** Whether each of the target's backends has a subscription that has sent all state, and that is not sampled. */
    default boolean isStreaming(TargetId target) {
        return of(target).stream()
                .allMatch(one -> one.stream().isCurrent()
                        && !one.connection().telemetry().interval().isPositive());
    }

    /** Whether the target shows only a part of the health of one of its devices. */
    default boolean lacksHealth(TargetId target) {
        return of(target).stream().anyMatch(one -> one.stream().lacksHealth());
    }

    /** Whether the server has no room for the state of one of its backends. */
    default boolean hasTooMuchState(TargetId target) {
        return of(target).stream().anyMatch(one -> one.stream().isTooLarge());
    }

    /** The changes of state that a target's backends have reported after a time; those of each backend in their order. */
    default List<StateStream.Transition> transitions(TargetId target, Instant since) {
        return of(target).stream()
                .flatMap(one -> one.stream().transitions(since).stream())
                .toList();
    }

    /** Whether each of its backends is known to undo an unconfirmed commit by itself. */
    default boolean hasRollbackTimers(TargetId target) {
        return !of(target).isEmpty()
                && of(target).stream().allMatch(one -> one.device().hasRollbackTimer());
    }

    /** Returns the other target whose device or system answers at one of this target's addresses. The caller has to check who may learn its name. */
    default Optional<TargetId> otherTarget(TargetId target, String backendOrSystem) {
        return of(target).stream()
                .flatMap(one -> one.otherTarget(backendOrSystem).stream())
                .findFirst();
    }

    /** Whether one of a target's backends is held after a restore. */
    default boolean isHeldAfterRestore(TargetId target) {
        return of(target).stream().anyMatch(BackendController::isHeldAfterRestore);
    }

    /** Gives some of the target's backends their configuration again, whatever they have, and ends their holds. */
    default void correct(
            Principal user,
            TargetId target,
            Predicate<BackendController> which,
            boolean freesValues,
            boolean mayDeleteMost) {
        of(target).stream().filter(which).forEach(one -> one.correct(user, freesValues, mayDeleteMost));
    }

    /**
     * All that one backend has configured.
     *
     * @param backend its name; empty for the target's only one
     * @throws dev.trimtab.engine.failure.FailureException if there is no such backend, or it does not answer or does not tell
     */
    default DeviceConfiguration read(TargetId target, String backend) {
        return read(target, backend, List.of());
    }

    /** Reads at least some paths of one backend. An empty list stands for everything. */
    DeviceConfiguration read(TargetId target, String backend, List<Instance> places);

    /** The adapters' remarks on values that they do not send as written; empty for devices, and until an adapter has answered. */
    default Optional<List<Remark>> remarks(TargetId target) {
        return remarks(target, Accounting::all);
    }

    /** The remarks on values that should have an effect. Does not call an adapter. */
    default Optional<List<Remark>> notInEffect(TargetId target) {
        return remarks(target, Accounting::notInEffect);
    }

    private Optional<List<Remark>> remarks(TargetId target, Function<Accounting, Optional<List<Remark>>> which) {
        return of(target).stream()
                .flatMap(backend -> which.apply(backend.accounting()).stream())
                .reduce((some, more) ->
                        Stream.concat(some.stream(), more.stream()).distinct().toList());
    }

    /**
     * The result of a transaction at each target that has a backend, once all have one, or what there is after {@code wait}.
     *
     * @param revisions the transaction's targets, each with the revision it came to
     */
    List<TargetResult> awaitResults(long index, Map<TargetId, Revision> revisions, Duration wait)
            throws InterruptedException;

    /** The handler of an action at the target's adapters. Does not block. */
    default Optional<ActionHandler> action(TargetId target, SchemaAction action) {
        return AdapterActions.find(of(target), action);
    }

    /** The previews of a dry run from the target's backends. Only for a user who may read all of the target. */
    default List<BackendPreview> previews(TargetChange change, TargetSnapshot present) {
        return List.of();
    }

    /** How far a pending transaction has come at the systems behind a target's adapters; empty if none says. */
    default String progress(long index, TargetId target) {
        return "";
    }

    /** The status of a transaction at each backend of a target; nothing for a target that has no named backend. */
    default List<Standing> standings(long index, TargetId target, Revision revision) {
        return List.of();
    }

    /**
     * The status of a transaction at one backend.
     *
     * @param status empty while the backend has not answered
     */
    record Standing(String backend, Optional<TargetResult.Status> status, boolean isConnected) {}

    /** Returns the source of the devices' state. */
    default StateSource states() {
        return new StateSource() {};
    }
}
