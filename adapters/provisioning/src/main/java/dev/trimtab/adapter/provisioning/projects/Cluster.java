package dev.trimtab.adapter.provisioning.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeSession;
import dev.trimtab.model.Path;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One cluster: how to reach it, what it is to hold, and what was seen of it. Thread-safe; no lock is held during a request. */
final class Cluster implements AutoCloseable {
    private final KubeSession session;
    private final Map<ObjectKey, JsonNode> held = new HashMap<>();
    private final Map<ObjectKey, String> refusals = new HashMap<>();
    private final ObjectNode polled = JsonNodeFactory.instance.objectNode();
    private Connection connection;
    /** The objects of each project. Null if the configuration does not have the cluster any more. */
    private @Nullable Map<String, List<WantedObject>> projects;

    private Path path = Path.ROOT;

    /** It is stored, because the objects of a cluster are deleted after the configuration has lost it. The URL names its proxy. */
    record Connection(String target, String url, @Nullable String credentials) {}

    Cluster(Access access, Connection connection) {
        this.session = new KubeSession(access);
        this.connection = connection;
    }

    synchronized Connection connection() {
        return connection;
    }

    String target() {
        return connection().target();
    }

    KubeClient client() throws BackendRefusedException {
        Connection now = connection();
        return session.client(now.url(), now.credentials(), null);
    }

    synchronized void configure(Connection now, ConfigNode cluster) {
        if (!now.equals(connection)) {
            polled.removeAll();
            held.keySet().removeIf(key -> !key.kind().equals(ProjectObjects.CONNECTION));
        }
        connection = now;
        path = cluster.path();
        URI system = ProjectObjects.system(cluster.key("name"));
        projects = cluster.list("project", "name").stream()
                .collect(Collectors.toMap(
                        project -> project.key("name"), project -> ProjectObjects.of(system, project)));
    }

    synchronized void unconfigure() {
        projects = null;
    }

    synchronized boolean isConfigured() {
        return projects != null;
    }

    synchronized boolean wants(ObjectKey key) {
        return projects != null
                && projects.getOrDefault(ProjectObjects.namespace(key), List.of()).stream()
                        .map(WantedObject::key)
                        .anyMatch(own ->
                                own.kind().equals(key.kind()) && own.name().equals(key.name()));
    }

    synchronized @Nullable JsonNode held(ObjectKey key) {
        return held.get(key);
    }

    /** After a write. The object is null if it was deleted. */
    synchronized void noteHeld(ObjectKey key, @Nullable JsonNode object) {
        refusals.remove(key);
        noteRead(key, object);
    }

    /** The object is null if it is missing. */
    synchronized void noteRead(ObjectKey key, @Nullable JsonNode object) {
        if (object != null && object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields"); // most of an object's size
        }
        held.compute(key, (_, _) -> object);
    }

    synchronized void noteRefused(ObjectKey key, String reason) {
        refusals.put(key, reason);
    }

    /** Asks the API server whether it is there. */
    void poll() {
        Connection asked = connection();
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        try {
            result.put("version", client().version())
                    .put("reachable", true)
                    .put(
                            "last-seen",
                            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        } catch (BackendException e) {
            result.put("reachable", false).put("message", e.reason());
        }
        synchronized (this) {
            if (asked.equals(connection)) {
                polled.remove("message");
                polled.setAll(result);
            }
        }
    }

    synchronized Path path() {
        return path;
    }

    /** The cluster's list entry with nothing but state; empty before the first poll. */
    synchronized Optional<ObjectNode> state() {
        if (projects == null || polled.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("name", path.elements().getLast().keys().get("name"));
        entry.set("state", polled.deepCopy());
        new TreeMap<>(projects).forEach((name, objects) -> {
            Optional<String> problem = problem(objects);
            ObjectNode state = entry.withArrayProperty("project")
                    .addObject()
                    .put("name", name)
                    .putObject("state");
            state.put("ready", problem.isEmpty());
            problem.ifPresent(message -> state.put("message", message));
        });
        return Optional.of(entry);
    }

    private Optional<String> problem(List<WantedObject> objects) {
        if (polled.has("message")) {
            return Optional.of(polled.path("message").asText());
        }
        for (WantedObject object : objects) {
            ObjectKey key = object.key();
            if (refusals.containsKey(key)) {
                return Optional.of(refusals.get(key));
            }
            if (!ProjectsClient.matches(object.body(), held.getOrDefault(key, MissingNode.getInstance()))) {
                return Optional.of("the " + key.kind() + " " + key.name() + " is not written yet");
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        session.close();
    }
}
