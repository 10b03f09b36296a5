package dev.trimtab.api.rest;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.word;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.data.TriedSettings;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.contract.server.ControllerProblemDto;
import dev.trimtab.contract.server.ControllerStatusDto;
import dev.trimtab.contract.server.ControllersDto;
import dev.trimtab.contract.server.HealthDto;
import dev.trimtab.contract.server.VersionedPartDto;
import dev.trimtab.contract.server.VersionsDto;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.runtime.controller.Health;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.store.version.Versions;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The state of the server itself: its health, controllers, cluster and versions. */
record ServerResource(
        Supervisor supervisor,
        Authorizer authorizer,
        Supplier<ClusterStatus> status,
        Models models,
        Set<String> adapters) {
    private static final int PROBLEMS_MAX = 100;

    /** The answer is one word, since anybody may ask. {@link #controllers} has the details. */
    HealthDto health(Call<?> call, Health health) {
        call.ctx().status(health == Health.DOWN ? 503 : 200);
        return new HealthDto(word(health));
    }

    ControllersDto controllers(Call<?> call) {
        TriedSettings.requireAdministrator(authorizer, call.principal(), "see the controllers");
        return new ControllersDto(each(supervisor.status(), ServerResource::dto));
    }

    private static ControllerStatusDto dto(ControllerStatus status) {
        List<ControllerProblemDto> problems = status.problems().stream()
                .limit(PROBLEMS_MAX)
                .map(problem -> new ControllerProblemDto(problem.subject(), problem.reason()))
                .toList();
        return new ControllerStatusDto(
                status.name(),
                status.leaderOnly(),
                status.count(),
                status.problems().size(),
                status.failures(),
                problems);
    }

    /** Returns the cluster's status in the form that the nodes use among themselves. */
    JsonNode cluster(Call<?> call) {
        TriedSettings.requireAdministrator(authorizer, call.principal(), "see the nodes");
        return NodeClient.JSON.valueToTree(status.get());
    }

    VersionsDto version() {
        Versions all = Versions.with(each(models.all(), ServedModel::id), adapters);
        return new VersionsDto(all.server(), all.dataFormat(), parts(all.models()), parts(all.adapters()));
    }

    private static List<VersionedPartDto> parts(List<Versions.Part> parts) {
        return each(parts, part -> new VersionedPartDto(part.name(), part.version()));
    }
}
