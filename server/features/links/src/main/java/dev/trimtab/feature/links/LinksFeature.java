package dev.trimtab.feature.links;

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
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.List;

/** Draws the network from LLDP, compares it with its plans, and keeps targets in step with NetBox. See ADRs 164 and 165. */
public final class LinksFeature implements Feature {
    private final Kernel kernel;
    private final FeaturePorts features;
    private final SystemSection<LinkSettings> settings;
    private final NetBoxReader netbox;
    private final Directory directory;
    final Plans plans;
    private final PlanAlarms alarms;
    final Follower follower;

    public LinksFeature(
            Kernel kernel, FeaturePorts features, ChangeRequests requests, CredentialSource logins, Proxies proxies) {
        this.kernel = kernel;
        this.features = features;
        settings = SystemSection.of(kernel.targets(), "links", LinkSettings.class);
        netbox = new NetBoxReader(logins, proxies);
        directory = new Directory(kernel);
        plans = new Plans(kernel, settings, netbox);
        alarms = new PlanAlarms(kernel, directory, plans);
        follower = new Follower(kernel, settings, netbox, logins, requests);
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
        return List.of(plans.controller(), follower.controller());
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(alarms, follower);
    }

    @Override
    public void routes(RestApi api) {
        api.routes().answer(LinksApi.LIST_LINK_SITES, call -> resource(call).sites(alarms.differences()));
        api.routes().answer(LinksApi.GET_LINKS, call -> resource(call).map());
        api.routes().answer(LinksApi.LIST_NET_BOX_FILTERS, follower::list);
    }

    private MapResource resource(Call<?> call) {
        return new MapResource(kernel.reads(), features, directory, plans, call);
    }

    @Override
    public void close() {
        netbox.close();
    }
}
