package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Set;

/** Writes the container {@code trimtab-adapter:deliveries}. */
final class Deliveries {
    private static final String NAME = "deliveries";
    private static final String QUALIFIED = "trimtab-adapter:" + NAME;

    private Deliveries() {}

    /** Whether a path is at or below the container. */
    static boolean contains(Path path) {
        return !path.isRoot()
                && Set.of(NAME, QUALIFIED).contains(path.elements().getFirst().name());
    }

    /** A tree of state that has nothing but the container. */
    static String state(List<Delivery> deliveries) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ArrayNode list = root.putObject(QUALIFIED).putArray("delivery");
        for (Delivery delivery : deliveries) {
            list.addObject()
                    .put("revision", Long.toString(delivery.revision()))
                    .put("after", Long.toString(delivery.after()))
                    .put("status", delivery.status().toString())
                    .put("reason", delivery.reason());
        }
        return root.toString();
    }
}
