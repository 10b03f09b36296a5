package dev.trimtab.feature.services;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.contract.services.ServicesApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.NextTemplates;
import dev.trimtab.feature.services.override.PoolLeaves;
import dev.trimtab.feature.services.override.Restorer;
import dev.trimtab.feature.services.render.InstanceSecrets;
import dev.trimtab.feature.services.render.ServiceRenderer;
import dev.trimtab.feature.services.rest.ServiceResource;
import dev.trimtab.feature.services.status.OutdatedAlarms;
import dev.trimtab.feature.services.status.StatusTracker;
import dev.trimtab.feature.services.status.TemplateAlarms;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Renders service instances into their targets. */
public final class ServicesFeature implements Feature {
    private final Renderer renderer;
    private final List<OwnerSource> owners;
    private final StatusTracker status;
    private final ServiceResource resource;
    private final TemplateAlarms faults;
    private final OutdatedAlarms outdated;
    private final Restorer restorer;
    private final TemplateVersions versions;
    private final Predicate<String> labels;

    public ServicesFeature(Kernel kernel, Ownership ownership, Backends backends) {
        var catalogs = new CatalogReader(kernel.models().system().model());
        renderer = new ServiceRenderer(catalogs, kernel.models(), kernel.authorizer(), kernel.store());
        owners = List.of(
                new PoolLeaves(catalogs, kernel.targets(), kernel.models()),
                new InstanceSecrets(catalogs, kernel.targets(), kernel.models(), kernel.authorizer()));
        restorer = new Restorer(kernel, ownership, catalogs);
        versions = new NextTemplates(catalogs, kernel.targets());
        status = new StatusTracker(kernel, backends, catalogs);
        labels = name -> catalogs.usesLabel(catalogs.in(kernel.targets()), name, kernel.models()::find);

        resource = new ServiceResource(kernel, catalogs, status);
        faults = new TemplateAlarms(catalogs, kernel.targets(), kernel.models());
        outdated = new OutdatedAlarms(catalogs, kernel, ownership);
    }

    @Override
    public String name() {
        return "services";
    }

    @Override
    public List<String> settings() {
        return List.of("services");
    }

    @Override
    public Optional<Renderer> renderer() {
        return Optional.of(renderer);
    }

    @Override
    public Optional<TemplateVersions> templateVersions() {
        return Optional.of(versions);
    }

    @Override
    public List<OwnerSource> owners() {
        return owners;
    }

    @Override
    public boolean usesLabel(String name) {
        return labels.test(name);
    }

    @Override
    public void beforeRead(TargetId target) {
        status.beforeRead(target);
    }

    @Override
    public List<Controller> controllers() {
        return List.of(restorer.controller(), status);
    }

    @Override
    public void routes(RestApi api) {
        api.routes().answer(ServicesApi.LIST_SERVICES, resource::list);
        api.routes().answer(ServicesApi.LIST_SERVICE_INSTANCES, resource::instances);
        api.routes().answer(ServicesApi.LIST_SERVICE_CHOICES, resource::choices);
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
