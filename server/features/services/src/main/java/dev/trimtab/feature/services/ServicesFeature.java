package dev.trimtab.feature.services;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.render.ServiceRenderer;

/** Renders service instances into their targets. */
public final class ServicesFeature implements Feature {
    private final CatalogReader catalogs;

    public ServicesFeature(Platform platform) {
        catalogs = new CatalogReader(platform.models().system().model());
        platform.transactions()
                .claims()
                .renderWith(new ServiceRenderer(catalogs, platform.models(), platform.authorizer(), platform.store()));
    }
}
