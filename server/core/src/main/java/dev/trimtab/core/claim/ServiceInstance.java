package dev.trimtab.core.claim;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Comparator;

/**
 * An entry of a service's list.
 *
 * @param target that holds it
 * @param entry its path as text, which takes a fraction of the memory
 */
public record ServiceInstance(String service, TargetId target, String entry) implements Comparable<ServiceInstance> {
    private static final Comparator<ServiceInstance> ORDER = Comparator.comparing(ServiceInstance::service)
            .thenComparing(ServiceInstance::target)
            .thenComparing(ServiceInstance::entry);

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
    public int compareTo(ServiceInstance other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "service instance " + entry + " of target " + target;
    }
}
