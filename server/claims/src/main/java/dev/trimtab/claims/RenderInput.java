package dev.trimtab.claims;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Comparator;

/**
 * A list entry from which a renderer makes values, such as a service instance.
 *
 * @param target that holds it
 * @param entry its path as text, which takes a fraction of the memory
 */
public record RenderInput(String service, TargetId target, String entry) implements Comparable<RenderInput> {
    private static final Comparator<RenderInput> ORDER = Comparator.comparing(RenderInput::service)
            .thenComparing(RenderInput::target)
            .thenComparing(RenderInput::entry);

    public Path path() {
        return Path.parse(entry);
    }

    public boolean isVisibleTo(Principal reader, Authorizer authorizer) {
        return authorizer.decide(reader, Action.READ, target).access(path()) != PolicyDecision.Access.NONE;
    }

    /** Its name in a message for somebody who may not be allowed to read it. */
    public String describe(Principal reader, Authorizer authorizer) {
        return isVisibleTo(reader, authorizer) ? toString() : "a service instance that you may not see";
    }

    @Override
    public int compareTo(RenderInput other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "service instance " + entry + " of target " + target;
    }
}
