package dev.trimtab.feature.gitops.authority;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.model.Path;
import java.util.List;

/** The leaves of a target's service instances that get a value from a pool. They keep it if the files have none. */
public record AllocatedLeaves(List<RulePattern> places) {
    public boolean has(Path leaf) {
        return places.stream()
                .anyMatch(place -> place.covers(leaf)
                        && place.path().elements().size() == leaf.elements().size());
    }
}
