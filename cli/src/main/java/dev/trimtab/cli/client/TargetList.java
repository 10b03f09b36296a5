package dev.trimtab.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.targets.TargetListDto;
import java.util.HashMap;
import java.util.Map;

/** Reads which targets there are, and what the server observes of each. */
public final class TargetList {
    private static final String ENTRIES = "/system/v1.0.x/system/system/targets/target";

    private final ApiClient api;

    public TargetList(ApiClient api) {
        this.api = api;
    }

    /**
     * The API's document {@code targets}; each target has a {@code state} as when it is asked for alone.
     *
     * <p>What is observed is in the tree of the target {@code system}. Who may not read that gets the targets without it.
     */
    public JsonNode read(Call<?, TargetListDto> list) {
        JsonNode document = list.json(api);
        Map<String, JsonNode> states = states();
        for (JsonNode target : document.path("targets")) {
            JsonNode state = states.get(target.path("name").asText());
            if (state != null && target instanceof ObjectNode object) {
                object.set("state", state);
            }
        }
        return document;
    }

    private Map<String, JsonNode> states() {
        Map<String, JsonNode> states = new HashMap<>();
        try {

            var request = ApiRequest.get(ENTRIES).query("content", "state");
            for (JsonNode target : api.send(request).body()) {
                if (target.has("state")) {
                    states.put(target.path("name").asText(), target.path("state"));
                }
            }
        } catch (RefusedException _) {
            // It is hidden from the caller, who may see targets all the same.
        }
        return states;
    }
}
