package dev.trimtab.access.policy;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Optional;
import java.util.function.Supplier;

/** An authorizer for which each alarm has the rights of its resource. Whoever may change all of a target may also save and test its device. */
@FunctionalInterface
public interface AlarmAuthorizer extends Authorizer {
    @Override
    default Visibility visibility(
            PolicyDecision decision,
            Supplier<PolicyDecision> secrets,
            Principal principal,
            TargetId target,
            SchemaNode root) {
        Visibility byRoles = Authorizer.super.visibility(decision, secrets, principal, target, root);
        return target.equals(TargetId.SYSTEM) ? new AlarmRights(this, principal).beside(byRoles) : byRoles;
    }

    @Override
    default Optional<Boolean> delegated(Principal principal, Action action, TargetId target, Path node) {
        if (action == Action.CALL && DeviceRights.mayCall(this, principal, target, node)) {
            return Optional.of(true);
        }
        var rights = new AlarmRights(this, principal);
        return AlarmRights.resourceOf(target, node).map(action == Action.CALL ? rights::mayCall : rights::mayRead);
    }
}
