package dev.trimtab.feature.services.override;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.Models;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Names the leaves of instances that templates allocate, so that files without them do not delete them. Thread-safe. */
public record PoolLeaves(CatalogReader catalogs, Targets targets, Models models) implements OwnerSource {
    @Override
    public List<RulePattern> allocated(TargetId target) {
        return catalogs.allocatedLeaves(catalogs.in(targets), target, models::find)
                .map(leaf -> new RulePattern(leaf.path()))
                .toList();
    }
}
