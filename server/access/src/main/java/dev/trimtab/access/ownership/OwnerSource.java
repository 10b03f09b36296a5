package dev.trimtab.access.ownership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** A feature's owners of values. Thread-safe. */
public interface OwnerSource {
    /** Its owners of a node and of what may be below it, the node's own first. Asked for each read, so it must be quick. */
    default List<Owner> owners(TargetId target, Path node) {
        return List.of();
    }

    /** Gives its shares in each leaf of a target, without names that the reader may not know. For one thread. */
    default Function<Path, List<Share>> shares(Principal reader, VisibleTarget target) {
        return _ -> List.of();
    }

    /** Adds its settings that touch a path to the view of the owners. */
    default void describe(VisibleTarget target, Path path, ObjectNode view) {}

    /** The leaves of a target that get a value from the server if they have none. */
    default List<RulePattern> allocated(TargetId target) {
        return List.of();
    }

    /** Refuses with {@code FailedPrecondition} if it has a secret for one of these places or below, which it could write again. */
    default void requireNoSecrets(Principal principal, TargetSnapshot target, Set<Path> places) {}

    /** The targets between which and this one it copies secrets. */
    default SecretFlows secretFlows(TargetId target) {
        return new SecretFlows();
    }

    /** Objects to a change of its values that no override covers. It is called as {@link AdmissionCheck#check(Write)} is. */
    default Verdict protect(Write write, Overrides overrides) {
        return Verdict.ALLOW;
    }

    /** As {@link AdmissionCheck#rules}. */
    default List<RulePaths> rules(@Nullable NormalizedNode system) {
        return List.of();
    }
}
