package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.ProposedChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One container of all entries of a list of a site, such as its slices, before and after a change, by the container's path.
 *
 * @param written those that the change adds or alters
 */
record SiteChanges(Map<Path, JsonNode> before, Map<Path, JsonNode> after, List<Path> written) {
    private SiteChanges() {
        this(
                new TreeMap<>(Comparator.comparing(Path::toString)),
                new TreeMap<>(Comparator.comparing(Path::toString)),
                new ArrayList<>());
    }

    /** The context path for {@code /site/LIST/CONTAINER}. */
    static Path ofSameSite(Path container) {
        return Path.of(new PathElement("site", Map.of("site-id", ModelPlugin.SAME_ENTRY)))
                .child(name(container.parent()))
                .child(name(container));
    }

    static Collection<SiteChanges> bySite(ProposedChange change, Path container) {
        Map<PathElement, SiteChanges> sites = new LinkedHashMap<>();
        Function<Path, SiteChanges> site =
                path -> sites.computeIfAbsent(path.elements().getFirst(), _ -> new SiteChanges());
        for (ChangedNode node : change.changed()) {
            if (name(node.path()).equals(name(container))) {
                site.apply(node.path()).add(node);
            }
        }
        change.context().forEach((path, json) -> {
            if (name(path).equals(name(container))) {
                site.apply(path).add(new ChangedNode(path, json, json));
            }
        });
        return sites.values();
    }

    private void add(ChangedNode node) {
        if (node.before() != null) {
            before.put(node.path(), plain(node.before()));
        }
        if (node.after() != null) {
            after.put(node.path(), plain(node.after()));
            if (!node.after().equals(node.before())) {
                written.add(node.path());
            }
        }
    }

    /** Without the names of modules. */
    private static JsonNode plain(String json) {
        ObjectNode qualified = Json.object(json);
        ObjectNode plain = qualified.objectNode();
        qualified.properties().forEach(member -> plain.set(member.getKey().replaceFirst(".*:", ""), member.getValue()));
        return plain;
    }

    private static String name(Path path) {
        return path.elements().getLast().name();
    }

    JsonNode after(Path container) {
        return Objects.requireNonNull(after.get(container));
    }
}
