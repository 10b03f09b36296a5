package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node of the configuration that an import builds. */
record Entry(ObjectNode json, Path path) {
    Stream<Entry> list(String list) {
        return json.path(list)
                .valueStream()
                .map(entry -> new Entry(
                        (ObjectNode) entry, pathOf(list, entry.path("name").asText())));
    }

    Optional<Entry> find(String list, String name) {
        return json.path(list)
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(name))
                .findFirst()
                .map(entry -> new Entry((ObjectNode) entry, pathOf(list, name)));
    }

    Entry add(String list, String name) {
        return new Entry(json.withArrayProperty(list).addObject().put("name", name), pathOf(list, name));
    }

    Path pathOf(String list, String name) {
        return path.child(new PathElement(list.substring(list.indexOf(':') + 1), Map.of("name", name)));
    }

    String text(String leaf) {
        return json.path(leaf).asText();
    }

    /** Sets a leaf, unless the value is empty or null. */
    Entry set(String leaf, @Nullable JsonNode value) {
        if (value != null && !Fields.isEmpty(value)) {
            json.set(leaf, value);
        }
        return this;
    }

    /** Sets a leaf to a field of NetBox's object. */
    Entry copy(String leaf, JsonNode object, String field) {
        return set(leaf, Item.plain(object, field));
    }

    /** Keeps NetBox's name, if the key is another. */
    Entry displayed(String name) {
        return name.equals(text("name")) ? this : set("display-name", TextNode.valueOf(name));
    }

    /** The keys of a list. The set may be changed. */
    Set<String> keys(String list) {
        return list(list).map(entry -> entry.text("name")).collect(Collectors.toCollection(HashSet::new));
    }

    Entry described(JsonNode object) {
        return copy("description", object, "description");
    }
}
