package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import java.util.List;

/** Copies leaves of the configuration into JSON. */
final class Members {
    private Members() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ArrayNode array(List<String> texts) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array;
    }

    /** Copies those of the leaves that are set, with underscores in place of hyphens in their names. */
    static ObjectNode copy(ConfigNode from, ObjectNode to, String... leaves) {
        for (String leaf : leaves) {
            if (from.has(leaf)) {
                to.set(leaf.replace('-', '_'), from.subtree(leaf));
            }
        }
        return to;
    }

    /** The list {@code label} as a map. */
    static ObjectNode labels(ConfigNode owner) {
        ObjectNode labels = object();
        owner.list("label", "name").forEach(label -> labels.put(label.key("name"), label.key("value")));
        return labels;
    }
}
