package dev.trimtab.timeline.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.engine.json.StrictJson;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.plan.order.Unmoved;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the entries that differ where an edit writes an ordered list as a whole, so that nobody has to compare two long lists. */
final class EntryEdits {
    private static final int ENTRIES_MAX = 20;

    private EntryEdits() {}

    /** Returns the edits of a list's entries; null for any other edit, and if many entries differ. */
    static @Nullable List<ApiEditDto> of(Edit.Put edit) {
        String old = edit.before();
        if (old == null || !old.startsWith("[{") || !edit.json().startsWith("[{")) {
            return null;
        }
        JsonNode before = StrictJson.read(old.getBytes(StandardCharsets.UTF_8));
        JsonNode after = StrictJson.read(edit.json().getBytes(StandardCharsets.UTF_8));
        // Models declare their keys first, as a rule. In any case these members tell the entries apart.
        List<String> members = Lists.newArrayList(after.get(0).fieldNames());
        for (int count = 1; count <= members.size(); count++) {
            Map<Path, JsonNode> from = byPath(edit.path(), before, members.subList(0, count));
            Map<Path, JsonNode> to = byPath(edit.path(), after, members.subList(0, count));
            if (from.size() == before.size() && to.size() == after.size()) {
                List<ApiEditDto> entries = between(from, to);
                return entries.isEmpty() || entries.size() > ENTRIES_MAX ? null : entries;
            }
        }
        return null;
    }

    /** An entry that lacks one of the keys is left out. */
    private static Map<Path, JsonNode> byPath(Path list, JsonNode entries, List<String> keys) {
        Map<Path, JsonNode> all = new LinkedHashMap<>();
        for (JsonNode entry : entries) {
            if (keys.stream().allMatch(key -> entry.path(key).isValueNode())) {
                var element = new PathElement(
                        list.elements().getLast().name(),
                        Maps.toMap(keys, key -> entry.path(key).asText()));
                all.put(list.parent().child(element), entry);
            }
        }
        return all;
    }

    private static List<ApiEditDto> between(Map<Path, JsonNode> from, Map<Path, JsonNode> to) {
        List<ApiEditDto> edits = new ArrayList<>();
        Map<Path, Integer> positions = new HashMap<>();
        from.forEach((path, entry) -> {
            positions.put(path, positions.size());
            if (!to.containsKey(path)) {
                edits.add(new ApiEditDto(path.toString()).withBefore(entry));
            }
        });
        List<Path> order = List.copyOf(to.keySet());
        Set<Path> unmoved = Unmoved.among(order, positions);
        for (int i = 0; i < order.size(); i++) {
            Path path = order.get(i);
            boolean isChanged = !Objects.equals(from.get(path), to.get(path));
            var edit = new ApiEditDto(path.toString())
                    .withBefore(isChanged ? from.get(path) : null)
                    .withAfter(isChanged ? to.get(path) : null);
            if (!unmoved.contains(path)) {
                edits.add(
                        i + 1 == order.size()
                                ? edit.withInsert("last")
                                : edit.withInsert("before")
                                        .withPoint(String.join(
                                                " ",
                                                order.get(i + 1)
                                                        .elements()
                                                        .getLast()
                                                        .keys()
                                                        .values())));
            } else if (isChanged) {
                edits.add(edit);
            }
        }
        return edits;
    }
}
