package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Usage.Visit;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks over a configuration, and makes a remark for everything that its translation did not read. Used once. Source: ADR 44. */
final class LeafAudit {
    /** Said of a node that a translation neither sent nor explained. */
    static final String UNACCOUNTED = "The adapter does not send this value and gives no reason.";

    private final Omissions omissions;
    private final BiFunction<JsonNode, Path, @Nullable Visit> visits;
    private final Predicate<Path> skipped;
    private final Predicate<JsonNode> skippedEntries;
    private final Map<String, Remark> everywhere = new LinkedHashMap<>();
    private final List<Remark> remarks = new ArrayList<>();

    /**
     * @param visits what was read of a node; null for nothing
     * @param skipped nodes that are accounted for elsewhere
     * @param skippedEntries more of them, for which no path has to be made
     */
    LeafAudit(
            Omissions omissions,
            BiFunction<JsonNode, Path, @Nullable Visit> visits,
            Predicate<Path> skipped,
            Predicate<JsonNode> skippedEntries) {
        this.skippedEntries = skippedEntries;
        this.omissions = omissions;
        this.visits = visits;
        this.skipped = skipped;
    }

    /** The remarks for a node and everything below it. */
    List<Remark> of(ConfigNode node) {
        Path path = node.path();
        if (!omissions.leavesTheRest() && !skipped.test(path)) {
            String schema = path.elements().stream()
                    .map(element -> "/" + element.name())
                    .collect(Collectors.joining());
            members(node.json(), path, schema);
        }
        return Stream.concat(everywhere.values().stream(), remarks.stream()).toList();
    }

    /** @param schema the path without keys */
    private void members(JsonNode node, Path path, String schema) {
        Visit visit = Objects.requireNonNullElseGet(visits.apply(node, path), () -> new Visit(path));
        Set<String> keys =
                path.isRoot() ? Set.of() : path.elements().getLast().keys().keySet();
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            String name = member.getKey();
            if (!name.startsWith("@") && !keys.contains(name) && !visit.leaves().contains(name)) {
                member(name, member.getValue(), visit, path, schema);
            }
        }
    }

    private void member(String qualified, JsonNode value, Visit parent, Path above, String schemaAbove) {
        String name = ConfigNode.plain(qualified);
        String schema = schemaAbove + "/" + name;
        String reason = omissions.reasonAlways(schema, name);
        if (reason != null) {
            everywhere.computeIfAbsent(schema, _ -> omissions.remarkAlways(schema, reason));
            return;
        }
        Path path = above.child(name);
        List<String> keys = parent.lists().get(qualified);
        if (skipped.test(path) || (value.isContainerNode() && value.isEmpty())) {
            return;
        }
        if (keys != null) {
            value.valueStream()
                    .filter(skippedEntries.negate())
                    .forEach(entry -> inner(entry, above.child(ConfigNode.element(name, keys, entry)), schema));
        } else if (value.isObject()) {
            inner(value, path, schema);
        } else {
            unread(path, schema);
        }
    }

    /** A container or a list entry. */
    private void inner(JsonNode node, Path path, String schema) {
        if (skipped.test(path)) {
            return;
        }
        boolean isEntry = !path.elements().getLast().keys().isEmpty();
        if (visits.apply(node, path) == null
                && (omissions.reasonUnused(schema) != null
                        || (isEntry && node.valueStream().noneMatch(JsonNode::isContainerNode)))) {
            unread(path, schema);
        } else {
            members(node, path, schema);
        }
    }

    private void unread(Path path, String schema) {
        String reason = omissions.reasonUnused(schema);
        remarks.add(
                reason == null
                        ? new Remark(path, Remark.Status.NOT_SENT, UNACCOUNTED)
                        : new Remark(path, Remark.Status.NOT_NEEDED, reason));
    }
}
