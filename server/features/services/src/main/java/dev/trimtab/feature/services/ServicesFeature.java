package dev.trimtab.feature.services;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.override.PoolLeaves;
import dev.trimtab.feature.services.override.Restorer;
import dev.trimtab.feature.services.render.InstanceSecrets;
import dev.trimtab.feature.services.render.ServiceRenderer;
import dev.trimtab.feature.services.rest.ServiceResource;
import dev.trimtab.feature.services.status.OutdatedAlarms;
import dev.trimtab.feature.services.status.StatusTracker;
import dev.trimtab.feature.services.status.TemplateAlarms;
import dev.trimtab.instruments.metrics.Samples;
import java.util.List;

/** Renders service instances into their targets. */
public final class ServicesFeature implements Feature {
    private final CatalogReader catalogs;
    private final StatusTracker status;
    private final ServiceResource resource;
    private final TemplateAlarms faults;
    private final OutdatedAlarms outdated;
    private final Restorer restorer;

    public ServicesFeature(Platform platform) {
        catalogs = new CatalogReader(platform.models().system().model());
        platform.transactions()
                .claims()
                .renderWith(new ServiceRenderer(catalogs, platform.models(), platform.authorizer(), platform.store()));
        platform.ownership().add(new PoolLeaves(catalogs, platform.targets(), platform.models()));
        platform.ownership()
                .add(new InstanceSecrets(catalogs, platform.targets(), platform.models(), platform.authorizer()));
        restorer = new Restorer(platform, catalogs);
        status = new StatusTracker(platform, catalogs);
        platform.reads().deriveStateWith(status::beforeRead);
        resource = new ServiceResource(platform, catalogs, status);
        faults = new TemplateAlarms(catalogs, platform.targets(), platform.models());
        outdated = new OutdatedAlarms(catalogs, platform);
    }

    @Override
    public List<Controller> controllers() {
        return List.of(restorer.controller(), status);
    }

    @Override
    public void routes(RestApi api) {
        resource.addTo(api);
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(restorer, faults, outdated);
    }

    @Override
    public void metrics(Samples samples) {
        status.metrics(samples);
    }
}
