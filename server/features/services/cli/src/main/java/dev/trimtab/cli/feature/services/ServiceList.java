package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The services that the caller sees, as the API lists them. */
record ServiceList(JsonNode document) {
    static ServiceList read(ApiClient api) {
        return new ServiceList(api.send(ApiRequest.get("/api/v1/services")).body());
    }

    Stream<JsonNode> all() {
        return document.path("services").valueStream();
    }

    Optional<JsonNode> find(String name) {
        return all().filter(service -> service.path("name").asText().equals(name))
                .findAny();
    }

    JsonNode require(String name) {
        return find(name)
                .orElseThrow(
                        () -> new WrongInputException("there is no service '" + name + "', or you may not see it"));
    }

    /** The targets that hold a service's instances. */
    static List<String> targets(JsonNode service) {
        return service.path("offers").findValuesAsText("target");
    }

    static ApiRequest instances(JsonNode service) {
        return ApiRequest.get(
                "/api/v1/services/" + ApiRequest.encode(service.path("name").asText()) + "/instances");
    }

    List<JsonNode> requireOn(String target) {
        List<JsonNode> offered =
                all().filter(service -> targets(service).contains(target)).toList();
        if (offered.isEmpty()) {
            throw new WrongInputException("no service is offered on target '" + target + "', or you may not see it");
        }
        return offered;
    }
}
