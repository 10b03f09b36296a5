package dev.trimtab.feature.alarms;

import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.data.TriedSettings;
import dev.trimtab.contract.alarms.RouteTestDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.alarms.route.Routes;
import dev.trimtab.reviews.changeset.ChangeSets;

/** {@code POST /api/v1/alarm-routes/{name}/test}: tests a route before its commit. See ADR 106. */
record RouteTrial(Kernel kernel, ChangeSets changeSets, ServerCredentials credentials, Routes routes) {
    RouteTestDto post(Call<?> call) {
        TriedSettings.requireAdministrator(kernel.authorizer(), call.principal(), "test routes that are not committed");
        var tried = TriedSettings.of(kernel.transactions(), changeSets, call);
        if (tried.needsOthers()) {
            throw new Failure.FailedPrecondition("others have to accept your changes first; test the route after that")
                    .asException();
        }
        Routes.Settings settings = AlarmSettings.section(kernel.targets())
                .in(tried.system().snapshot().root())
                .routes();
        return new RouteTestDto(routes.tryOut(
                call.param("name"), call.principal(), settings, name -> credentials.named(name, tried.system())));
    }
}
