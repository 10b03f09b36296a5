package dev.trimtab.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.models.ModelsApi;
import dev.trimtab.contract.targets.TargetDto;
import dev.trimtab.contract.targets.TargetListDto;
import dev.trimtab.contract.targets.TargetsApi;

/** What the model of a target says about its nodes. */
public final class Schemas {
    private final ApiClient api;
    private final String model;
    private final String version;

    private Schemas(ApiClient api, String model, String version) {
        this.api = api;
        this.model = model;
        this.version = version;
    }

    /**
     * Those of the model that the target has now.
     *
     * @throws RefusedException when there is no such target
     */
    public static Schemas of(ApiClient api, String target) {
        TargetDto found = Call.of(TargetsApi.GET_TARGET, target).send(api);
        return of(api, found.model(), found.version());
    }

    /** Those of the first target that a selector matches. */
    public static Schemas ofFirst(ApiClient api, String selector) {
        TargetListDto list = Call.of(TargetsApi.LIST_TARGETS)
                .query("selector", selector)
                .query("limit", 1)
                .send(api);
        return of(
                api,
                list.targets().isEmpty()
                        ? list.loadingOrEmpty().getFirst()
                        : list.targets().getFirst().name());
    }

    /** Those of one version of a model. */
    public static Schemas of(ApiClient api, String model, String version) {
        return new Schemas(api, model, version);
    }

    /**
     * The JSON schema of one node: its leaves and containers whole, its lists without their entries.
     *
     * @param path keys in it say nothing
     * @throws RefusedException when the model has no such node
     */
    public JsonNode at(ConfigPath path) {
        return Call.of(ModelsApi.GET_SCHEMA, model, version)
                .query("path", path.withoutKeys())
                .json(api);
    }
}
