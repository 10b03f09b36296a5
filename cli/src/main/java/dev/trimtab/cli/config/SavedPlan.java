package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A plan in a file: the difference for people to read, and the request that makes it. */
public final class SavedPlan {
    /** More time for a request with many files. */
    public static final Duration LARGE = Duration.ofMinutes(10);

    private static final String VERSION = "trimtab-plan";

    private SavedPlan() {}

    public static String text(ObjectNode request, JsonNode plan) {
        ObjectNode saved = Json.object().put(VERSION, 1).set("targets", plan.path("targets"));
        if (!plan.path("unseen").isEmpty()) {
            saved.set("unseen", plan.path("unseen"));
        }
        ObjectNode apply = saved.putObject("request");
        apply.set("revisions", plan.path("revisions"));
        apply.set("digest", plan.path("digest"));
        apply.setAll(request);
        return saved.toPrettyString() + "\n";
    }

    /** The request that makes the plan in a file. */
    public static ApiRequest request(Terminal terminal, Path file) throws IOException {
        JsonNode saved;
        try {
            saved = Json.parse(terminal.text(file));
        } catch (WrongInputException _) {
            saved = Json.object();
        }
        if (saved.path(VERSION).asInt() != 1 || !saved.path("request").isObject()) {
            throw new WrongInputException(file + " is not a plan; 'trimtab plan DIR --out FILE' saves a plan");
        }
        // The operation belongs to the feature gitops, whose constants this module cannot name.
        return new ApiRequest("POST", "/api/v1/plans/apply")
                .body(saved.path("request"))
                .longerBy(LARGE);
    }
}
