package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** A rule on who may make which change. It sees what a valid command really changes, on every edge and in dry runs. Thread-safe. */
public interface AdmissionCheck {
    /** Returns the check's place in the chain, which also says who is exempt. A check does not ask that again. */
    Check place();

    /**
     * Called on a builder's thread while other commands wait, so it must be quick, or call {@link Write#letOthersPass}. It may be called several times for one command, and
     * changes nothing.
     *
     * @throws FailureException as a short way to deny; {@link RecordChangedException} to be asked again when the commands before it are
     *     committed
     */
    Verdict check(Write write);

    /** Refuses a command that changes no configuration by throwing a {@link FailureException}. */
    default void check(Control control) {}

    /** Refuses a call that is about to be made by throwing a {@link FailureException}. Returns how to give back what the call has used up, if it is not made. */
    default Runnable admit(Call call) {
        return () -> {};
    }

    /** Returns the check's rules that name nodes of models, in a configuration of {@code system}; null for an empty one. */
    default List<RulePaths> rules(@Nullable NormalizedNode system) {
        return List.of();
    }

    /** Returns what else of the check's would stop working when these targets get another model. It is refused together with the rules. */
    default List<Violation> brokenBy(Write write, Set<TargetId> migrated) {
        return List.of();
    }

    /** Returns what a migration of a target would disturb, although that does not refuse it: a sentence for each thing. */
    default List<String> disturbedBy(Principal reader, TargetSnapshot target, LoadedModel next) {
        return List.of();
    }

    /** Returns the check's settings in a configuration of {@code system} that are valid and probably not meant so: a sentence for each place. */
    default Map<Path, String> warnings(@Nullable NormalizedNode system) {
        return Map.of();
    }

    /** What a change of {@code system} replaces that its author may not have meant to: a sentence for each place. */
    default Map<Path, String> losses(TargetSnapshot before, TargetSnapshot after) {
        return Map.of();
    }

    /** Whether {@link #breaches} may have something to say about a target. */
    default boolean watches(TargetId target) {
        return false;
    }

    /** Returns the check's rules that a dry run newly breaks, although they refuse nothing: a sentence for each, with only what the reader may see. */
    default List<String> breaches(Principal reader, List<SnapshotChange> changes) {
        return List.of();
    }

    /** Returns what people will notice of a change of one target, as a sentence. It counts only the nodes that the reader may know. */
    default Optional<String> impact(SnapshotChange trees, Predicate<Path> mayRead) {
        return Optional.empty();
    }

    /** Whether {@link #impact}, {@link #effects} or {@link #onlySuspends} may have something to say about the targets of a model. */
    default boolean knowsEffectsIn(ModelId model) {
        return false;
    }

    /** Returns the destructive effects that its feature finds in a change of one target. Like {@link #check(Write)}, it must be quick. */
    default List<DestructiveEffect> effects(SnapshotChange trees, TargetChange change) {
        return List.of();
    }

    /** Whether a change of one target does nothing but suspend SIM cards. Such a change is a stop, and never waits for consent. */
    default boolean onlySuspends(TargetChange change) {
        return false;
    }

    /** Returns the operations that keep SIM cards suspended, when an unconfirmed change of a target is undone. They are part of that undo. */
    default List<Operation> suspendingWithUndo(TargetSnapshot present, TargetChange undone) {
        return List.of();
    }

    /** Returns the operations on {@code system} that remove its settings for some targets, when a request deletes those targets. */
    default List<Operation> goingWith(Set<TargetId> removed) {
        return List.of();
    }

    /** Where its feature has put the values of these targets outside the store: a sentence for each place. */
    default List<String> copiesOf(List<TargetId> targets) {
        return List.of();
    }

    /** What its feature does outside the store when leaves of these targets stop being secret: a sentence for each place. */
    default List<String> effectsOfUnmarking(List<TargetId> targets) {
        return List.of();
    }

    /** Called on the caller's thread when its denial has refused a command that was no dry run. */
    default void denied(Failure failure) {}
}
