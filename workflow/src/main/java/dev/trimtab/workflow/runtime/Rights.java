package dev.trimtab.workflow.runtime;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import java.util.Set;

/**
 * Keeps people from getting rights through a workflow: it acts with groups, and whoever defines, starts, steers or sees it must have them.
 *
 * <p>Whoever may change all of the server's configuration could give himself any group, and so counts as being in each.
 */
record Rights(Authorizer authorizer) {
    boolean include(Principal principal, Set<String> groups) {
        return principal.groups().containsAll(groups)
                || authorizer.decide(principal, Action.WRITE, TargetId.SYSTEM).isEverything();
    }

    /** What events tell a workflow of a target: what it may read, and never a secret. */
    VisibleTarget seenBy(Principal workflow, TargetView view) {
        TargetId target = view.snapshot().target();
        PolicyDecision readable = authorizer.decide(workflow, Action.READ, target);
        return new VisibleTarget(
                view,
                authorizer.visibility(
                        readable,
                        () -> PolicyDecision.NOTHING,
                        workflow,
                        target,
                        view.model().root()));
    }
}
