package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of all parts of one configuration, for what a system keeps only once although several objects name it. Not thread-safe.
 */
public final class Combination {
    private final Map<URI, SystemContent> all;
    private final Map<URI, List<WantedObject>> replaced = new HashMap<>();
    private final Map<ObjectKind, Map<URI, List<WantedObject>>> byKind = new HashMap<>();
    private final Held held;
    private final List<Remark> remarks = new ArrayList<>();
    private ConfigNode configuration = ConfigNode.root(MissingNode.getInstance());

    /** What the systems have accepted, as one target sees it. */
    interface Held {
        Held NOTHING = new Held() {};

        default Optional<JsonNode> own(ObjectKey key) {
            return Optional.empty();
        }

        default List<WantedObject> own(ObjectKind kind) {
            return List.of();
        }

        default Map<String, JsonNode> ofOthers(ObjectKind kind, URI endpoint) {
            return Map.of();
        }

        default List<JsonNode> sentByOthers(ObjectKind kind, URI endpoint) {
            return List.of();
        }

        default boolean isOfOthers(ObjectKey key) {
            return false;
        }
    }

    /** @param all gets the replacements and refusals */
    Combination(Map<URI, SystemContent> all, Held held) {
        this.all = all;
        this.held = held;
    }

    /** Says which configuration the objects were made from. */
    Combination of(ConfigNode root) {
        configuration = root;
        return this;
    }

    /** The whole configuration, to find the node that a remark is about. What is read here does not count as sent. */
    public ConfigNode configuration() {
        return configuration;
    }

    /** The wanted objects of one kind, by endpoint. The map and its lists must not be changed. */
    public Map<URI, List<WantedObject>> objects(ObjectKind kind) {
        return byKind.computeIfAbsent(kind, this::collect);
    }

    private Map<URI, List<WantedObject>> collect(ObjectKind kind) {
        return new TreeMap<>(all)
                .values().stream()
                        .flatMap(part -> part.objects().stream())
                        .filter(object -> object.key().kind().equals(kind))
                        .collect(Collectors.groupingBy(
                                object -> object.key().endpoint(), TreeMap::new, Collectors.toList()));
    }

    /** An object of this target as it was in the last change that its system accepted; empty if it is new. */
    public Optional<JsonNode> accepted(ObjectKey key) {
        return held.own(key);
    }

    /** All of this target's objects of one kind as their systems accepted them last, also those that are not wanted any more. */
    public List<WantedObject> accepted(ObjectKind kind) {
        return held.own(kind);
    }

    /** The objects of one kind that other targets have at an endpoint. They must not be changed. */
    public List<JsonNode> ofOtherTargets(ObjectKind kind, URI endpoint) {
        return List.copyOf(held.ofOthers(kind, endpoint).values());
    }

    /** The same, by name. */
    public Map<String, JsonNode> ofOtherTargetsByName(ObjectKind kind, URI endpoint) {
        return held.ofOthers(kind, endpoint);
    }

    /** As {@link #ofOtherTargets}, and also what the endpoint has accepted of their unfinished changes. */
    public List<JsonNode> sentByOtherTargets(ObjectKind kind, URI endpoint) {
        return held.sentByOthers(kind, endpoint);
    }

    /** Whether another target has an object, or has begun to send it. */
    public boolean isOfOtherTarget(ObjectKey key) {
        return held.isOfOthers(key);
    }

    /** Gives a wanted object another body. The old one must not be changed: it is used again for the next configuration. */
    public void replace(WantedObject object, ObjectNode body) {
        SystemContent content = Objects.requireNonNull(all.get(object.system()));
        List<WantedObject> objects = replaced.computeIfAbsent(object.system(), _ -> new ArrayList<>(content.objects()));
        byKind.remove(object.key().kind());
        var replacement = new WantedObject(object.key(), object.system(), object.origin(), body);
        int at = SystemContent.search(objects, object.key());
        if (at >= 0) {
            objects.set(at, replacement);
        } else {
            objects.add(-at - 1, replacement);
        }
        all.put(object.system(), new SystemContent(objects, content.served(), content.violations()));
    }

    /** Says that the system enforces something else than a node says; see {@link Remark}. */
    public void differs(Path node, String enforced, String reason) {
        remarks.add(new Remark(node, Remark.Status.DIFFERS, reason, enforced));
    }

    /** As {@link #differs}, for what takes effect when a device attaches again. */
    public void awaitsAttach(Path node, String enforced, String reason) {
        remarks.add(new Remark(node, Remark.Status.DIFFERS, reason, enforced, true));
    }

    /** As {@link Wanted#refuse(URI, UntranslatableException)}. */
    public void refuse(URI system, UntranslatableException reason) {
        SystemContent content = all.getOrDefault(system, SystemContent.NOTHING);
        all.put(
                system,
                new SystemContent(
                        content.objects(),
                        content.served(),
                        Stream.concat(content.violations().stream(), reason.violations().stream())
                                .toList()));
    }

    List<Remark> remarks() {
        return remarks;
    }
}
