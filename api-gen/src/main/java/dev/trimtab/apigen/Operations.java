package dev.trimtab.apigen;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says what can be done to a resource, as an OpenAPI path item. */
final class Operations {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> READ_OPTIONS =
            List.of("depth", "content", "defaults", "fields", "revision", "change-set", "if-none-match");
    private static final List<String> LIST_OPTIONS = List.of("limit", "cursor", "sort", "filter");
    private static final List<String> LIST_HEADERS = List.of("Link", "Trimtab-Count", "Trimtab-Cursor");
    private static final List<String> WRITE_OPTIONS = List.of(
            "dry-run",
            "comment",
            "if-match",
            "idempotency-key",
            "prefer",
            "undo-if-refused",
            "no-overwrite",
            "allow-effects",
            "if-none-match",
            "confirm-within",
            "propose");

    private final BodySchemas wholes;
    private final BodySchemas patches;

    Operations(BodySchemas wholes, BodySchemas patches) {
        this.wholes = wholes;
        this.patches = patches;
    }

    ObjectNode pathItem(Resource resource) {
        ObjectNode item = JSON.objectNode();
        ArrayNode parameters = item.putArray("parameters");
        resource.parameters().forEach(parameter -> parameters.add(parameter(parameter)));
        verbs(resource).forEach(verb -> item.set(verb.key(), operation(verb, resource)));
        return item;
    }

    ObjectNode pathItem(ApiResources.Call call) {
        ObjectNode item = JSON.objectNode();
        ArrayNode parameters = item.putArray("parameters");
        call.resource().parameters().forEach(parameter -> parameters.add(parameter(parameter)));
        ObjectNode operation = item.putObject("post").put("operationId", "call" + call.name());
        operation.putArray("tags").add(call.resource().tag());
        operation.put("summary", "Call the action " + call.action().name());
        if (!call.action().description().isEmpty()) {
            operation.put("description", Constraints.flowing(call.action().description()));
        }
        SchemaNode input = call.action().input();
        operation.set(
                "requestBody",
                content("application/json", wholes.object(input))
                        .put("required", !input.children().isEmpty()));
        operation.set("responses", callResponses(call.action().output()));
        return item;
    }

    private ObjectNode callResponses(SchemaNode output) {
        ObjectNode responses = JSON.objectNode();
        if (output.children().isEmpty()) {
            responses.putObject("204").put("description", "The action was carried out.");
        } else {
            responses
                    .putObject("200")
                    .put("description", "The output of the action.")
                    .putObject("content")
                    .putObject("application/json")
                    .set("schema", wholes.object(output));
        }
        responses.set("400", reference("responses", "Malformed"));
        responses.set("401", reference("responses", "Unauthenticated"));
        responses.set("403", reference("responses", "Denied"));
        responses.set("404", reference("responses", "NotFound"));
        responses.set("422", reference("responses", "Invalid"));
        responses.set("default", reference("responses", "Failed"));
        return responses;
    }

    /** Returns the verbs that a client needs. The others work too, and do what one of these does on the entries of a list or the object around. */
    private static Set<Verb> verbs(Resource resource) {
        Set<Verb> verbs = resource.kind() == Resource.Kind.LIST
                ? EnumSet.of(Verb.GET, Verb.POST)
                : EnumSet.of(Verb.GET, Verb.PUT, Verb.PATCH, Verb.DELETE);
        verbs.retainAll(resource.verbs());
        return verbs;
    }

    private static ObjectNode parameter(Resource.Parameter parameter) {
        SchemaNode key = parameter.key();
        if (key == null) {
            return reference("parameters", "target");
        }
        ObjectNode json = JSON.objectNode();
        json.put("name", parameter.name()).put("in", "path").put("required", true);
        if (!key.description().isEmpty()) {
            json.put("description", Constraints.flowing(key.description()));
        }
        json.set("schema", BodySchemas.key(key));
        return json;
    }

    private ObjectNode operation(Verb verb, Resource resource) {
        ObjectNode operation = JSON.objectNode();
        operation.put("operationId", Names.operation(verb, resource));
        operation.putArray("tags").add(resource.tag());
        operation.put("summary", summary(verb, resource));
        ArrayNode parameters = operation.putArray("parameters");
        (verb == Verb.GET ? READ_OPTIONS : WRITE_OPTIONS)
                .forEach(option -> parameters.add(reference("parameters", option)));
        if (verb == Verb.PATCH) {
            parameters.add(reference("parameters", "create"));
        }
        if (verb == Verb.GET && resource.kind() == Resource.Kind.LIST) {
            LIST_OPTIONS.forEach(option -> parameters.add(reference("parameters", option)));
        }
        ObjectNode body = body(verb, resource);
        if (body != null) {
            operation.set("requestBody", body);
        }
        operation.set("responses", verb == Verb.GET ? readResponses(resource) : writeResponses(verb));
        return operation;
    }

    private static String summary(Verb verb, Resource resource) {
        String name = resource.node().name();
        String thing = switch (resource.kind()) {
            case ROOT -> "the configuration of the target";
            case LIST -> "the list " + name;
            case ENTRY -> "an entry of " + name;
            case CONTAINER, LEAF, LEAF_LIST, ANYDATA -> name;
        };
        return switch (verb) {
            case GET -> "Read " + thing;
            case PUT -> "Make " + thing + " exactly what the body says";
            case POST -> "Create an entry of " + thing;
            case PATCH -> "Merge the body into " + thing + "; a member that is null is deleted";
            case DELETE -> "Delete " + thing;
        };
    }

    private @Nullable ObjectNode body(Verb verb, Resource resource) {
        return switch (verb) {
            case GET, DELETE -> null;
            case PUT -> content("application/json", wholes.of(resource));
            case POST -> content("application/json", wholes.object(resource.node()));
            case PATCH -> content("application/merge-patch+json", patches.of(resource));
        };
    }

    private static ObjectNode content(String type, ObjectNode schema) {
        ObjectNode body = JSON.objectNode().put("required", true);
        body.putObject("content").putObject(type).set("schema", schema);
        return body;
    }

    private ObjectNode readResponses(Resource resource) {
        ObjectNode responses = JSON.objectNode();
        ObjectNode found = responses.putObject("200");
        found.put("description", "What stands there.");
        ObjectNode headers = found.putObject("headers");
        headers.set("ETag", reference("headers", "ETag"));
        if (resource.kind() == Resource.Kind.LIST) {
            LIST_HEADERS.forEach(header -> headers.set(header, reference("headers", header)));
        }
        found.putObject("content").putObject("application/json").set("schema", wholes.of(resource));
        responses.set("304", reference("responses", "NotModified"));
        responses.set("400", reference("responses", "Malformed"));
        responses.set("401", reference("responses", "Unauthenticated"));
        responses.set("404", reference("responses", "NotFound"));
        responses.set("default", reference("responses", "Failed"));
        return responses;
    }

    private static ObjectNode writeResponses(Verb verb) {
        ObjectNode responses = JSON.objectNode();
        responses.set("200", reference("responses", "Changed")); // of a POST, for a dry run
        if (verb == Verb.PUT || verb == Verb.POST) {
            responses.set("201", reference("responses", "Created"));
        }
        responses.set("202", reference("responses", "Accepted"));
        responses.set("400", reference("responses", "Malformed"));
        responses.set("401", reference("responses", "Unauthenticated"));
        responses.set("403", reference("responses", "Denied"));
        responses.set("404", reference("responses", "NotFound"));
        responses.set("409", reference("responses", "Conflict"));
        responses.set("412", reference("responses", "PreconditionFailed"));
        responses.set("422", reference("responses", "Invalid"));
        responses.set("502", reference("responses", "Refused"));
        responses.set("default", reference("responses", "Failed"));
        return responses;
    }

    private static ObjectNode reference(String kind, String name) {
        return JSON.objectNode().put("$ref", "#/components/" + kind + "/" + name);
    }
}
