package dev.trimtab.access.policy;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the actions {@code save} and {@code test} of a target's entry in {@code system} to those who have all rights on that target. */
final class DeviceRights {
    private static final Set<String> ACTIONS = Set.of("save", "test");

    private DeviceRights() {}

    static boolean mayCall(Authorizer authorizer, Principal principal, TargetId target, Path action) {
        String name =
                action.elements().size() == 4 ? action.elements().get(2).keys().get("name") : null;
        if (name == null
                || !TargetId.isValid(name)
                || !target.equals(TargetId.SYSTEM)
                || !action.elements().get(1).name().equals("targets")
                || !ACTIONS.contains(action.elements().getLast().name())) {
            return false;
        }
        return Stream.of(Action.READ, Action.WRITE, Action.CALL)
                .allMatch(right ->
                        authorizer.decide(principal, right, new TargetId(name)).allows(Path.ROOT));
    }
}
