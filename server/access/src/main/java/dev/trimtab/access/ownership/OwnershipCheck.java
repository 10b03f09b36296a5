package dev.trimtab.access.ownership;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Asks all owners about a change. Services come first, so that a write to their values never goes to a branch. */
record OwnershipCheck(ClaimProtection services, List<OwnerSource> sources, Overrides overrides)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.OWNERSHIP;
    }

    @Override
    public Verdict check(Write write) {
        Verdict verdict = services.protect(write, overrides);
        for (OwnerSource source : sources) {
            if (verdict instanceof Verdict.Allow) {
                verdict = source.protect(write, overrides);
            }
        }
        return verdict;
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return sources.stream().flatMap(source -> source.rules(system).stream()).toList();
    }
}
