package dev.trimtab.apigen;

import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The resources of a part of a model: where the schema's names become the API's names.
 *
 * @param resources in the order of the schema, each before what lies below it
 * @param schemas name of the JSON object that each container or list entry is, in the same order
 * @param patches name of what can be merged into each of those that clients may write
 */
record ApiResources(
        ApiPart part,
        List<Resource> resources,
        List<Call> calls,
        Map<SchemaNode, String> schemas,
        Map<SchemaNode, String> patches) {
    /**
     * An action of a resource.
     *
     * @param name unique in the model, as that of a resource
     */
    record Call(Resource resource, SchemaAction action, String name) {
        String template() {
            return resource.template() + "/" + action.name();
        }
    }

    ApiResources {
        calls = List.copyOf(calls);
        resources = List.copyOf(resources);
        schemas = Collections.unmodifiableMap(schemas);
        patches = Collections.unmodifiableMap(patches);
    }

    String schema(SchemaNode node) {
        return name(node, schemas);
    }

    String patch(SchemaNode node) {
        return name(node, patches);
    }

    private String name(SchemaNode node, Map<SchemaNode, String> names) {
        String name = names.get(node);
        if (name == null) {
            throw new IllegalStateException(
                    node + " is no object of model " + part.model().id());
        }
        return name;
    }
}
