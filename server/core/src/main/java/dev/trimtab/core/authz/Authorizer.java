package dev.trimtab.core.authz;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The one policy decision point. Thread-safe and quick. */
@FunctionalInterface
public interface Authorizer {
    /** Bound to true while the thread serves a request that changes nothing. */
    ScopedValue<Boolean> ONLY_LOOKS = ScopedValue.newInstance();

    /**
     * Decides on an action of {@code principal} on {@code target}, which need not exist.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} when there is no decision. That is no denial: the caller
     *     passes it on.
     */
    PolicyDecision decide(Principal principal, Action action, TargetId target);

    /** Whether a principal is known to read something of every target but {@code system}. If not, ask for each target. */
    default boolean readsEveryTarget(Principal principal) {
        return false;
    }

    /** Whether a role or a binding gives rights on targets by a label with this name. */
    default boolean usesLabel(String name) {
        return false;
    }

    /** Decides an action with the rights that others imply: whoever may write may propose. */
    default PolicyDecision effective(Principal principal, Action action, TargetId target) {
        PolicyDecision own = decide(principal, action, target);
        return action != Action.PROPOSE
                ? own
                : PolicyDecision.of(
                        Stream.concat(own.grants().stream(), decide(principal, Action.WRITE, target).grants().stream())
                                .distinct()
                                .toList());
    }

    /**
     * The part of a target that {@code principal} sees.
     *
     * @param decision what it may read
     * @param root of the target's model
     */
    default Visibility visibility(PolicyDecision decision, Principal principal, TargetId target, SchemaNode root) {
        return visibility(decision, () -> decide(principal, Action.REVEAL, target), principal, target, root);
    }

    /** Returns the visibility with a given decision on secrets. */
    default Visibility visibility(
            PolicyDecision decision,
            Supplier<PolicyDecision> secrets,
            Principal principal,
            TargetId target,
            SchemaNode root) {
        // The secrets of the server itself are credentials, which no role reads back (ADR 31).
        if (target.equals(TargetId.SYSTEM)) {
            return decision.visibility(PolicyDecision.NOTHING);
        }
        Visibility byRights = decision.visibility(secrets.get());
        return (root.hasWriteOnly() ? new WithoutWriteOnly(byRights, root) : byRights).in(root);
    }

    /** Decides on a node that has the rights of another resource, in place of its own. Empty for every other node. */
    default Optional<Boolean> delegated(Principal principal, Action action, TargetId target, Path node) {
        return Optional.empty();
    }
}
