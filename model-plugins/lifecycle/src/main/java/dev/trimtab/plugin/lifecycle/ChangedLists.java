package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The top-level lists before and after a change, as far as the plugin was given them. */
final class ChangedLists {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Map<String, JsonNode>> before = new HashMap<>();
    private final Map<String, Map<String, JsonNode>> after = new HashMap<>();
    private final Map<Path, JsonNode> changed = new LinkedHashMap<>();

    ChangedLists(ProposedChange change) {
        change.context().forEach((path, text) -> {
            JsonNode entry = parse(text);
            put(before, path, entry);
            put(after, path, entry);
        });
        for (ChangedNode node : change.changed()) {
            if (node.before() != null) {
                put(before, node.path(), parse(node.before()));
            }
            if (node.after() != null) {
                JsonNode entry = parse(node.after());
                put(after, node.path(), entry);
                changed.put(node.path(), entry);
            }
        }
    }

    Map<String, JsonNode> before(String list) {
        return before.getOrDefault(list, Map.of());
    }

    Map<String, JsonNode> after(String list) {
        return after.getOrDefault(list, Map.of());
    }

    /** The entries that the change adds or alters, as they are after it. */
    Map<Path, JsonNode> changed() {
        return changed;
    }

    private static void put(Map<String, Map<String, JsonNode>> lists, Path path, JsonNode entry) {
        lists.computeIfAbsent(unqualified(path.elements().getFirst().name()), _ -> new TreeMap<>())
                .put(entry.path("name").asText(), entry);
    }

    /** RFC 7951 qualifies the members of the outermost object with their module. */
    private static JsonNode parse(String text) {
        try {
            ObjectNode entry = JSON.createObjectNode();
            JSON.readTree(text)
                    .properties()
                    .forEach(member -> entry.set(unqualified(member.getKey()), member.getValue()));
            return entry;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("an entry is not JSON", e);
        }
    }

    private static String unqualified(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
