package dev.trimtab.adapter.provisioning.projects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the namespaces and service accounts that a change deletes. An undo makes quotas and role bindings as they were. Used once. */
final class ProjectEffects {
    private final Clusters clusters;
    private final Map<URI, String> urls = new HashMap<>();
    private final List<ObjectChange.Deleted> deleted = new ArrayList<>();
    private final List<ObjectKey> added = new ArrayList<>();

    private record Place(String url, String name) {}

    ProjectEffects(Clusters clusters, List<ObjectChange> changes) {
        this.clusters = clusters;
        for (ObjectChange change : changes) {
            WantedObject object = switch (change) {
                case ObjectChange.Added(WantedObject after) -> {
                    added.add(after.key());
                    yield after;
                }
                case ObjectChange.Updated one -> one.after();
                case ObjectChange.Released(WantedObject before) -> before;
                case ObjectChange.Deleted one -> {
                    deleted.add(one);
                    yield one.before();
                }
            };
            if (object.key().kind().equals(ProjectObjects.CONNECTION)) {
                urls.put(object.system(), object.body().path("url").asText());
            }
        }
    }

    /** A project that moves to another cluster of the same API server, as in a renaming, is not deleted. */
    List<ObjectChange.Deleted> deletions() {
        Set<Place> kept = new HashSet<>();
        added.forEach(key -> kept.add(place(key, key.name())));
        return deleted.stream()
                .filter(one -> !kept.contains(place(one.before().key(), one.before().key().name()))
                        && one.ownership()
                                .original()
                                .filter(ProjectEffects::isOfOthers)
                                .isEmpty())
                .toList();
    }

    List<DestructiveEffect> all() {
        Set<Place> namespaces = new HashSet<>();
        List<DestructiveEffect> effects = new ArrayList<>();
        for (ObjectChange.Deleted one : deletions()) { // namespaces come first
            ObjectKey key = one.before().key();
            if (key.kind().equals(ProjectObjects.NAMESPACE)) {
                namespaces.add(place(key, key.name()));
                effects.add(effect(one, "namespace", "with everything in it: workloads, secrets and volume claims"));
            } else if (key.kind().equals(ProjectObjects.ACCOUNT)
                    && !namespaces.contains(place(key, ProjectObjects.namespace(key)))) {
                effects.add(effect(one, "service account", "which ends its tokens for good"));
            }
        }
        return effects;
    }

    /** What was found without the annotation is never deleted. */
    private static boolean isOfOthers(JsonNode found) {
        return !found.at("/metadata/annotations").has(ProjectsClient.CREATED_BY);
    }

    private Place place(ObjectKey key, String name) {
        return new Place(urls.computeIfAbsent(key.endpoint(), clusters::url), name);
    }

    private static DestructiveEffect effect(ObjectChange.Deleted deleted, String kind, String loss) {
        WantedObject object = deleted.before();
        return new DestructiveEffect(
                object.system().toString(),
                DestructiveEffect.Kind.DELETE,
                object.origin(),
                "delete " + kind + " '" + object.key().name() + "' on the cluster "
                        + object.system().getSchemeSpecificPart() + ", " + loss);
    }
}
