package dev.trimtab.onboarding;

import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.contract.onboarding.OnboardingApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.onboarding.connection.ConnectionProbe;
import dev.trimtab.onboarding.connection.NetconfResource;
import dev.trimtab.onboarding.inventory.TargetImportResource;
import dev.trimtab.onboarding.yang.DeviceAdvice;
import dev.trimtab.onboarding.yang.ModelBuilds;
import dev.trimtab.onboarding.yang.VendorValidation;
import dev.trimtab.onboarding.yang.YangRepositories;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.netconf.DeviceRoutes;
import java.nio.file.Path;
import java.util.List;

/**
 * The routes for adding devices: connection tests, models that are built for a device, and imports of device lists.
 *
 * @param folders has the folders of credentials
 */
public record OnboardingFeature(
        Kernel kernel,
        ChangeSets changeSets,
        Path folders,
        DeviceRoutes deviceRoutes,
        YangRepositories repositories,
        ModelBounds bounds)
        implements Feature {
    @Override
    public String name() {
        return "onboarding";
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(new VendorValidation());
    }

    @Override
    public void routes(RestApi api) {
        var probe = new ConnectionProbe(
                kernel,
                changeSets,
                new ServerCredentials(folders, kernel.targets()),
                deviceRoutes.callHome(),
                deviceRoutes.proxies().outbound(),
                new DeviceAdvice(kernel.models(), repositories));
        api.routes().answer(OnboardingApi.TEST_CONNECTION, probe::post);
        var devices = new NetconfResource(kernel, changeSets, probe.credentials(), deviceRoutes);
        api.routes().answer(OnboardingApi.LIST_CALLERS, devices::callers);
        api.routes().answer(OnboardingApi.FETCH_HOST_KEY, devices::hostKey);
        api.routes().answerJson(OnboardingApi.FETCH_DEVICE_MODEL, devices::model);
        var builds = new ModelBuilds(
                kernel.authorizer(),
                kernel.targets(),
                repositories,
                bounds,
                deviceRoutes.proxies().outbound());
        api.routes().answer(OnboardingApi.BUILD_DEVICE_MODEL, builds::post);
        var deviceLists = new TargetImportResource(kernel, api.changes(), api.codec());
        api.routes().handle(OnboardingApi.ADD_TARGETS, deviceLists::post);
        api.routes().answer(OnboardingApi.PREVIEW_TARGETS, deviceLists::preview);
    }
}
