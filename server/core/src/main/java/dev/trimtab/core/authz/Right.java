package dev.trimtab.core.authz;

import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a principal may do one thing at one place, and why.
 *
 * @param reasons what each role of the principal says to it; empty where none speaks of the place
 */
public record Right(Action action, Access access, List<Reason> reasons) {
    /**
     * The decision of one role.
     *
     * @param rules that it goes by, the heaviest first
     */
    public record Reason(String role, String through, Access access, List<PathRule> rules) {}

    /** The rights of {@code principal} at {@code path} of a target that need not exist, one for each action. */
    public static List<Right> all(Authorizer authorizer, Principal principal, TargetId target, Path path) {
        return Stream.of(Action.values())
                .map(action -> of(action, authorizer.effective(principal, action, target), path))
                .toList();
    }

    private static Right of(Action action, PolicyDecision decision, Path path) {
        Path node = Annotations.governed(path);
        List<Reason> reasons = decision.grants().stream()
                .map(grant -> new Reason(grant.role(), grant.through(), grant.access(node), grant.deciding(node)))
                .filter(reason -> !reason.rules().isEmpty())
                .toList();
        return new Right(action, decision.access(path), reasons);
    }
}
