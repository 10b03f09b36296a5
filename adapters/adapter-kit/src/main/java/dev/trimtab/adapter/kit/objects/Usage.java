package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which leaves the translation of one part read, and what it said of other nodes. Not thread-safe. */
final class Usage {
    private final IdentityHashMap<JsonNode, Visit> visits = new IdentityHashMap<>();
    private final Map<Path, Remark> remarks = new LinkedHashMap<>();

    /**
     * What was read of one container or list entry.
     *
     * @param lists the keys of each list that was read
     */
    record Visit(Path path, Set<String> leaves, Map<String, List<String>> lists) {
        Visit(Path path) {
            this(path, new HashSet<>(), new HashMap<>());
        }

        void addAll(Visit other) {
            leaves.addAll(other.leaves);
            lists.putAll(other.lists);
        }
    }

    void noteLeaf(ConfigNode node, String leaf) {
        visit(node).leaves.add(leaf);
    }

    void noteList(ConfigNode node, String list, List<String> keys) {
        visit(node).lists.put(list, keys);
    }

    void note(Remark remark) {
        remarks.putIfAbsent(remark.path(), remark);
    }

    private Visit visit(ConfigNode node) {
        return visits.computeIfAbsent(node.json(), _ -> new Visit(node.path()));
    }

    @Nullable Visit of(JsonNode node) {
        return visits.get(node);
    }

    Collection<Visit> visits() {
        return visits.values();
    }

    /** What was read of the nodes that are not in a part. */
    List<Visit> outside(Path part) {
        return visits.values().stream()
                .filter(visit -> !part.contains(visit.path))
                .toList();
    }

    Collection<Remark> remarks() {
        return remarks.values();
    }
}
