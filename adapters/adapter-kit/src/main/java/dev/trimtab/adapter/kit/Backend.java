package dev.trimtab.adapter.kit;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The system behind an adapter, and how a configuration reaches it.
 *
 * <p>Calls for one target come one after the other; calls for different targets may come at the same time. A call blocks until
 * the outcome is known.
 */
public interface Backend extends AutoCloseable {
    /**
     * Makes the system be as {@code configuration} says; returns only when the system accepted all of it.
     *
     * <p>A second call with the same configuration is harmless. After an exception the target's configuration is still the one
     * that was accepted last: what the system took of this one already is the backend's to remember, and to bring into line with
     * the next call or, when none comes, with the last accepted configuration. Where the system is several that do not depend on
     * each other, each may keep what it accepted.
     *
     * @throws BackendRefusedException when the system will not take it however often it is asked
     * @throws BackendUnavailableException when the same call may succeed later
     */
    void apply(TargetId target, Configuration configuration) throws BackendException;

    /** As {@link #apply(TargetId, Configuration)}, if the server says which transaction led to the configuration. */
    default void apply(TargetId target, Configuration configuration, TransactionInfo transaction)
            throws BackendException {
        apply(target, configuration);
    }

    /** As {@link #apply(TargetId, Configuration)}, with all that the server says of the change. This is the one that the kit calls. */
    default void apply(TargetId target, Configuration configuration, ChangeInfo change) throws BackendException {
        if (change.transaction().isPresent()) {
            apply(target, configuration, change.transaction().get());
        } else {
            apply(target, configuration);
        }
    }

    /** Present if a change can do something at the systems that an undo cannot repair. Always the same answer. */
    default Optional<EffectAnalyzer> effectAnalyzer() {
        return Optional.empty();
    }

    /** What a dry run tells of a change. Has no side effects, asks no system, and may be called during any other call. */
    default Forecast forecast(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        return Forecast.NONE;
    }

    /** Whether its configurations have the model's defaults filled in. Always the same answer. */
    default boolean takesDefaults() {
        return true;
    }

    /** Whether the server must send transactions one by one. Otherwise it merges those that wait. */
    default boolean wantsEachTransaction() {
        return false;
    }

    /**
     * Whether a configuration has secrets that must not be in the adapter's files. A process of its own then keeps none of it, resumes
     * with an empty one, and waits for the server to send it again.
     */
    default boolean isConfidential(Configuration configuration) {
        return false;
    }

    /** Whether {@link #apply} returns before the systems have the change, and {@link #deliveries} says when they do. Always the same answer. */
    default boolean reportsDeliveries() {
        return false;
    }

    /**
     * How far the changes have come: the newest, each one that is pending or refused, and those that have ended in the last minute. Asks no
     * system.
     */
    default List<Delivery> deliveries(TargetId target) {
        return List.of();
    }

    /** What {@link #apply} would change, for a dry run. Has no side effects. Systems that would not change are left out. */
    default List<Preview> preview(TargetId target, Configuration configuration) throws BackendException {
        return List.of();
    }

    /** As {@link #preview(TargetId, Configuration)}, for a change that may be an {@linkplain ChangeInfo#isUndo undo}. */
    default List<Preview> preview(TargetId target, Configuration configuration, boolean isUndo)
            throws BackendException {
        return preview(target, configuration);
    }

    /** Previews a change with all that the server says of the change. This is the one that the kit calls. */
    default List<Preview> preview(TargetId target, Configuration configuration, ChangeInfo change)
            throws BackendException {
        return preview(target, configuration, change.isUndo());
    }

    /**
     * Tells, once and before the first {@link #apply}, what the system accepted before the adapter was restarted. Returns at
     * once; the backend compares and repairs in its own time.
     *
     * @param accepted the last accepted configuration of every target
     */
    void resume(Map<TargetId, Configuration> accepted);

    /**
     * Tells, before an {@link #apply}, that the adapter has lost its files, and of which configurations the system may still hold
     * something. Returns at once. It is told again after a restart, until a configuration has been accepted.
     *
     * @param earlier the newest first
     */
    default void remind(TargetId target, List<Configuration> earlier) {}

    /**
     * What the system reports of a target now, as RFC 7951 JSON: nodes of state, in lists with their keys. Answers at once; the backend
     * asks the system in its own time.
     */
    default String state(TargetId target) {
        return "{}";
    }

    /**
     * Returns the {@link #state} in parts, for a backend whose state is large. A subscription to the root or a top-level node then reads only the parts whose
     * text has changed.
     *
     * @return each part as a whole document, by the path of the one list entry or container that it fills, without module names; no
     *     part is inside another. Empty if the backend has no parts
     */
    default Optional<Map<Path, String>> stateParts(TargetId target) {
        return Optional.empty();
    }

    /**
     * Asks to be called whenever {@link #state} has another answer for a target; called once, before {@link #resume}. The listener
     * returns at once.
     */
    default void onStateChange(Consumer<TargetId> listener) {}

    /**
     * What is not in effect as it is written, of the configuration that {@link #apply} got last. Every other configured leaf is sent.
     * Asks no system.
     */
    default List<Remark> remarks(TargetId target) {
        return List.of();
    }

    /**
     * Called between the {@link #apply} that deletes a removed target's configuration and its {@link #release}. A backend that works in
     * the background returns when the deletion is done, or throws after some seconds; the server then asks again.
     */
    default void awaitDeletion(TargetId target) throws BackendException {}

    /** Present if the backend can read its systems in the terms of the model. It then repairs no drift by itself: the target's policy decides. */
    default Optional<Inspector> inspector() {
        return Optional.empty();
    }

    /** Present if the backend can compare its systems, and obeys {@link ChangeInfo#reportsDrift}. Always the same answer. */
    default Optional<Observer> observer() {
        return Optional.empty();
    }

    /** For a backend with an {@link #inspector} or an {@link #observer}: the next {@link #apply} also rewrites what differs at the systems now. */
    default void prepareCorrection(TargetId target) throws BackendException {}

    /** Prepares a correction that no person has asked for. */
    default void prepareAutomaticCorrection(TargetId target) throws BackendException {
        prepareCorrection(target);
    }

    /** A person says that whoever answers at the address of one of the target's systems is the right system. A correction follows. */
    default void trust(TargetId target, String system) throws BackendException {
        throw new BackendRefusedException("this adapter does not ask its systems who they are");
    }

    /**
     * The server withholds a configuration, because a change in it lacks consent. Sends only the suspensions of that
     * configuration, such as those of SIM cards, which never wait.
     *
     * @return the nodes that this call has suspended
     * @throws BackendUnavailableException if a system has not taken its suspensions; the server then calls again
     */
    default List<Path> suspend(TargetId target, Configuration withheld) throws BackendException {
        return List.of();
    }

    /**
     * The server was restored, and holds this backend. Suspends only some nodes of a configuration that may be older than the systems.
     *
     * @return those of the nodes that have no service now
     */
    default List<Path> suspend(TargetId target, Configuration restored, Set<Path> nodes) throws BackendException {
        return List.of();
    }

    /** The YANG actions and RPCs that it implements, by their paths without keys, such as {@code /site/restart}. Always the same answer. */
    default Map<Path, AdapterAction> actions() {
        return Map.of();
    }

    /** The target was removed. What the system holds of it stays there, and is not checked, repaired or deleted any more. */
    default void release(TargetId target) {}

    @Override
    void close();
}
