package dev.trimtab.feature.sims;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.audit.AuditEvent;

/** Imports the files of SIM card vendors into Aether's sites, and erases the keys of retired cards. */
public record SimsFeature(Platform services) implements Feature {

    @Override
    public void routes(RestApi api) {
        var imports = new SimImportResource(services.reads(), api.changes(), api.settings());
        api.routes()
                .post(
                        "/api/v1/targets/{target}/sims/import",
                        api.session().guarded(AuditEvent.Action.CHANGE, imports::post));
    }

    @Override
    public void actions(Actions actions) {
        actions.register(SiteCards.MODEL, "/site/erase-sim-keys", new KeyErasure(services));
    }
}
