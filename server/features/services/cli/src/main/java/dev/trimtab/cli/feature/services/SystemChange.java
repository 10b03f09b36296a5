package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.Paths;

/** One transaction on the lists of the target {@code system}. */
final class SystemChange {
    private final ObjectNode body = Json.object();

    /** The path of a {@code service}, {@code target}, {@code binding} or {@code model}. */
    static String entry(String list, String name) {
        return "/system/" + list + "s" + Paths.entry(list, "name", name);
    }

    /** Adds an operation, and returns its value to fill in. */
    ObjectNode add(String operation, String path) {
        return body.withArrayProperty("operations")
                .addObject()
                .put("operation", operation)
                .put("target", "system")
                .put("path", path)
                .putObject("value");
    }

    ApiRequest request() {
        return new ApiRequest("POST", "/api/v1/transactions").body(body);
    }
}
