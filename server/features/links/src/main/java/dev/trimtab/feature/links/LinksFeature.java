package dev.trimtab.feature.links;

import dev.trimtab.adapter.netbox.NetBoxRest;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.contract.links.LinksApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import java.util.List;

/** Draws the network from LLDP, and compares it with its plans. See ADRs 164 and 225. */
public final class LinksFeature implements Feature {
    private final Kernel kernel;
    private final FeaturePorts features;
    private final SystemSection<LinkSettings> settings;
    private final Directory directory;
    final Plans plans;
    private final PlanAlarms alarms;
    final LostLinks lost;

    public LinksFeature(Kernel kernel, FeaturePorts features, CredentialSource logins, Proxies proxies) {
        this.kernel = kernel;
        this.features = features;
        settings = SystemSection.of(kernel.targets(), "links", LinkSettings.class);
        directory = new Directory(kernel);
        plans = new Plans(
                kernel, settings, netbox -> NetBoxRest.reader(netbox.url(), netbox.credentials(), logins, proxies));
        alarms = new PlanAlarms(kernel, directory, plans);
        lost = new LostLinks(kernel, directory);
    }

    @Override
    public String name() {
        return "links";
    }

    @Override
    public List<String> settings() {
        return List.of("links");
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(new LinkSettingsCheck(settings, kernel.authorizer()));
    }

    @Override
    public List<Controller> controllers() {
        return List.of(plans.controller(), lost.controller(), FormerNetBoxSettings.controller(kernel, settings));
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(alarms);
    }

    @Override
    public void routes(RestApi api) {
        api.routes().answer(LinksApi.LIST_LINK_SITES, call -> resource(call).sites(alarms.differences()));
        api.routes().answer(LinksApi.GET_LINKS, call -> resource(call).map(lost));
        api.routes().handle(LinksApi.DISMISS_LOST_LINK, call -> resource(call).dismiss(lost, kernel.authorizer()));
    }

    private MapResource resource(Call<?> call) {
        return new MapResource(kernel, features, directory, plans, call);
    }
}
