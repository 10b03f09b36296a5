package dev.trimtab.feature.services.override;

import dev.trimtab.core.ownership.OwnerSource;
import dev.trimtab.core.ownership.Place;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Names the leaves of instances that templates allocate, so that files without them do not delete them. Thread-safe. */
public record PoolLeaves(CatalogReader catalogs, Targets targets, Models models) implements OwnerSource {
    @Override
    public List<Place> allocated(TargetId target) {
        Catalog catalog = catalogs.in(targets);
        return catalog.byTarget().get(target).stream()
                .filter(offer -> offer.home().id().equals(target))
                .flatMap(offer -> catalogs.compile(catalog, models::find).of(offer).stream())
                .flatMap(template -> template.pools().stream())
                .map(pool -> new Place(pool.leaf().node().path()))
                .toList();
    }
}
