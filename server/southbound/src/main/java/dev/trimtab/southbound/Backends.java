package dev.trimtab.southbound;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.drift.Checked;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.Revocation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The targets' backends, without access control. {@link BackendService} adds rights and transactions. */
public interface Backends extends AnswerSource {
    @Override
    default AnswerSource.Data data(TargetSnapshot stored, List<Path> nodes, AnswerSource.From from) {
        return AnswerSource.Data.of(stored, "");
    }

    /** Whether its device is only read. */
    default boolean isObserved(TargetId target) {
        return false;
    }

    /** Whether the target has a backend, which is kept as the configuration says. */
    boolean drives(TargetId target);

    /** Whether there is a connection to each of its backends. */
    boolean reaches(TargetId target);

    /** Whether the last comparison of one of its backends has found differences. */
    default boolean hasDrifted(TargetId target) {
        return false;
    }

    /** Whether one of its backends has refused the last Set, and is not being sent another. */
    default boolean isRefusing(TargetId target) {
        return false;
    }

    /** Compares each of the target's backends with what it was given. Changes nothing. */
    List<Checked> drift(TargetId target);

    /** The results of the last comparisons. Does not block. */
    default List<Checked> lastDrift(TargetId target) {
        return List.of();
    }

    /** Whether each of the target's backends answers a read now. */
    default boolean answers(TargetId target) {
        return reaches(target);
    }

    /** Whether each of its backends is known to undo an unconfirmed commit by itself. */
    default boolean hasRollbackTimers(TargetId target) {
        return false;
    }

    /** Whether one of its backends is held after a restore. */
    default boolean isHeldAfterRestore(TargetId target) {
        return false;
    }

    /** The access that a correction after a restore would give back, by the last comparisons. */
    default List<Revocation> lastRevocations(TargetId target) {
        return List.of();
    }

    /** The same, read now from the held backends, or from all if none is held. Empty if one could not be read. */
    default Optional<List<Revocation>> revocations(TargetId target) {
        return Optional.of(List.of());
    }

    /**
     * Gives the target's backends their configuration again, whatever they have, and ends their holds.
     *
     * @param freesValues whether pools may hand out again what these backends used at a restore
     */
    void correct(Principal user, TargetId target, boolean freesValues);

    /**
     * All that one backend has configured.
     *
     * @param backend its name; empty for the target's only one
     * @throws dev.trimtab.engine.failure.FailureException if there is no such backend, or it does not answer or does not tell
     */
    DeviceConfiguration read(TargetId target, String backend);

    /** The name of one backend, which may be left out as for {@link #read}. */
    default String named(TargetId target, String backend) {
        return backend;
    }

    /** Tells one backend that this configuration is about to be imported from it. Fails as {@link #read} does. */
    default void prepareImport(TargetId target, String backend, String json) {}

    /** How far an import from one backend is, as a line for people; empty if it does not tell. Fails as {@link #read} does. */
    default String importProgress(TargetId target, String backend) {
        return "";
    }

    /** An import is committed, or had nothing to change. What an adapter has refused is sent again now; no drift is corrected. */
    default void imported(TargetId target) {}

    /** The adapters' remarks on values that they do not send as written; empty for devices, and until an adapter has answered. */
    default Optional<List<Remark>> remarks(TargetId target) {
        return Optional.empty();
    }

    /** The remarks on values that should have an effect. Does not call an adapter. */
    default Optional<List<Remark>> notInEffect(TargetId target) {
        return Optional.empty();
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
        return Optional.empty();
    }

    /** The previews of a dry run from the target's backends. Only for a user who may read all of the target. */
    default List<BackendPreview> previews(TargetId target, TargetChange change) {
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

    /** Asks the backends that do not report by themselves for their state. */
    default FetchedState refresh(TargetId target, List<Path> paths) {
        return FetchedState.NONE;
    }
}
