package dev.trimtab.feature.sims;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Advice;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.contract.sims.SimsApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.log.history.SecretHolder;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.feature.sims.erasure.Erasures;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.service.BackendService;
import java.util.List;
import java.util.Optional;

/** Imports the files of SIM card vendors into Aether's sites, erases the keys of retired cards, and lets owners report a device lost. */
public record SimsFeature(Kernel kernel, Erasures erasures, BackendService backends, Ownership ownership)
        implements Feature {

    public SimsFeature(
            Kernel kernel,
            ChangeSets changeSets,
            ChangeRequests requests,
            Ownership ownership,
            SecretHolder workflows,
            BackendService backends) {
        this(kernel, new Erasures(kernel, changeSets, requests, ownership, workflows), backends, ownership);
    }

    @Override
    public String name() {
        return "sims";
    }

    @Override
    public Optional<Suspensions> suspensions() {
        return Optional.of(new CardSuspensions());
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(
                new CardEffects(new LostReports(kernel.store()), ownership),
                new SuspensionOverrides(ownership),
                new ImsiWarnings(kernel.targets(), kernel.authorizer()));
    }

    @Override
    public List<Controller> controllers() {
        return List.of(new LostCardKeeper(kernel, new LostReports(kernel.store())).controller());
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(new LostCardAlarms(new LostReports(kernel.store())));
    }

    @Override
    public List<Advice> advice() {
        return RevealingNames.advice(kernel.targets());
    }

    @Override
    public void routes(RestApi api) {
        api.routes()
                .handle(
                        SimsApi.IMPORT_SIM_CARDS,
                        new SimImportResource(
                                kernel.reads(),
                                kernel.transactions(),
                                api.changes(),
                                api.codec(),
                                api.fingerprints().keyed())::post);
        var own = new MyDevicesResource(kernel, backends.results().backends());
        api.routes().answer(SimsApi.LIST_MY_DEVICES, own::list);
        api.routes().answer(SimsApi.REPORT_MY_DEVICE_LOST, own::reportLost);
    }

    @Override
    public void actions(Actions actions) {
        actions.register(SiteCards.MODEL, "/site/erase-sim-keys", new KeyErasure(kernel, backends, erasures));
    }
}
