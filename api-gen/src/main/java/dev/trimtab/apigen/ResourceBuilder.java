package dev.trimtab.apigen;

import dev.trimtab.apigen.Resource.Kind;
import dev.trimtab.apigen.Resource.Parameter;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Walks a part of a model's schema once and notes a resource for each container, list and list entry. Leaves have URLs too, but nobody
 * needs a method for each: they are read and changed through the object around them.
 */
final class ResourceBuilder {
    private static final Parameter TARGET = new Parameter("target", null);

    private final ApiPart part;
    private final String model;
    private final Names names = new Names();
    private final List<Resource> resources = new ArrayList<>();
    private final Map<SchemaNode, String> schemas = new LinkedHashMap<>();
    private final Map<SchemaNode, String> patches = new LinkedHashMap<>();

    ResourceBuilder(ApiPart part) {
        this.part = part;
        this.model = part.model().id().name();
    }

    /** A URL and what is variable in it. */
    private record Place(String url, List<Parameter> parameters) {
        Place child(SchemaNode child) {
            return new Place(url + "/" + child.path().elements().getLast().name(), parameters);
        }

        /** An entry of the list that stands here. */
        Place entry(SchemaNode list) {
            List<Parameter> longer = new ArrayList<>(parameters);
            var entryUrl = new StringBuilder(url);
            for (SchemaNode key : list.keyNodes()) {
                String name = Names.parameter(
                        list, key, longer.stream().map(Parameter::name).toList());
                longer.add(new Parameter(name, key));
                entryUrl.append("/{").append(name).append('}');
            }
            return new Place(entryUrl.toString(), longer);
        }
    }

    ApiResources build() {
        visit(part.top(), place(part.top()));
        // Last, so that an action changes the name of no resource.
        List<ApiResources.Call> calls = new ArrayList<>();
        for (Resource resource : resources) {
            if (resource.kind() != Kind.LIST) {
                resource.node().actions().forEach(action -> calls.add(call(resource, action)));
            }
        }
        return new ApiResources(part, resources, calls, schemas, patches);
    }

    private ApiResources.Call call(Resource resource, SchemaAction action) {
        nameParameters(action.input(), "Input");
        if (!action.output().children().isEmpty()) {
            nameParameters(action.output(), "Output");
        }
        return new ApiResources.Call(resource, action, names.type(action.input(), model, ""));
    }

    private void nameParameters(SchemaNode node, String suffix) {
        schemas.put(node, names.type(node, model, suffix));
        node.children().stream().filter(ResourceBuilder::isObject).forEach(child -> nameParameters(child, suffix));
    }

    private Place place(SchemaNode node) {
        SchemaNode parent = node.parent();
        if (parent == null) {
            return new Place("/" + model + "/" + part.model().id().pathVersion() + "/{target}", List.of(TARGET));
        }
        Place above = place(parent);
        return (parent.kind() == SchemaNode.Kind.LIST ? above.entry(parent) : above).child(node);
    }

    private void visit(SchemaNode node, Place place) {
        String name = name(node);
        if (node.kind() != SchemaNode.Kind.LIST) {
            add(Resource.kind(node, false), node, place, name);
            visitChildren(node, place);
            return;
        }
        add(Kind.LIST, node, place, name);
        if (node.keys().isEmpty()) {
            nameObjectsBelow(node); // its entries have no URLs, and still they are described
            return;
        }
        Place ofEntry = place.entry(node);
        add(Kind.ENTRY, node, ofEntry, name);
        visitChildren(node, ofEntry);
    }

    private String name(SchemaNode node) {
        String name = names.type(node, model, "");
        schemas.put(node, name);
        if (node.config()) {
            patches.put(node, names.type(node, model, "Patch"));
        }
        return name;
    }

    private void add(Kind kind, SchemaNode node, Place place, String name) {
        resources.add(new Resource(kind, node, place.url(), place.parameters(), name));
    }

    private void visitChildren(SchemaNode node, Place place) {
        for (SchemaNode child : node.children()) {
            if (isObject(child) && part.describes(child)) {
                visit(child, place.child(child));
            }
        }
    }

    private void nameObjectsBelow(SchemaNode node) {
        for (SchemaNode child : node.children()) {
            if (isObject(child)) {
                name(child);
                nameObjectsBelow(child);
            }
        }
    }

    private static boolean isObject(SchemaNode node) {
        return node.kind() == SchemaNode.Kind.CONTAINER || node.kind() == SchemaNode.Kind.LIST;
    }
}
