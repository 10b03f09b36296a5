package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The objects that an import leaves in NetBox because the model cannot describe them. */
final class LeftOut {
    private final List<Violation> all = new ArrayList<>();
    private final Map<Path, Path> standIns = new HashMap<>();

    /** @param path where it would be in the configuration */
    void add(Path path, Kind kind, JsonNode object, String rule, String reason) {
        String message = reason + " (" + kind + " '" + object.path("display").asText() + "', " + kind.path()
                + NetBoxApi.id(object) + "/)";
        all.add(new Violation(path, rule, null, message, null));
    }

    /** Those of these objects that have a name, and have it alone. The others are left out. */
    List<JsonNode> uniquelyNamed(Entry parent, String list, Kind kind, List<JsonNode> objects) {
        Map<String, Long> counts =
                objects.stream().collect(Collectors.groupingBy(kind::localName, Collectors.counting()));
        List<JsonNode> unique = new ArrayList<>();
        for (JsonNode object : objects) {
            String name = kind.localName(object);
            if (name.isEmpty()) {
                add(parent.path(), kind, object, "mandatory", "It has no name");
            } else if (counts.getOrDefault(name, 0L) > 1) {
                add(
                        parent.pathOf(list, name),
                        kind,
                        object,
                        "unique",
                        "Another " + kind + " has the same " + kind.nameField());
            } else {
                unique.add(object);
            }
        }
        return unique;
    }

    /** Says that a new entry is needed only if the server leaves out this node. */
    void standIn(Entry entry, Path node) {
        standIns.put(entry.path(), node);
    }

    Map<Path, Path> standIns() {
        return standIns;
    }

    List<Violation> all() {
        return all;
    }
}
