package dev.trimtab.adapter.provisioning.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.model.TargetId;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes projects to API servers. It deletes only objects that are in the ledger and carry its annotation. */
final class ProjectsClient implements SystemClient {
    /** On what the adapter made. The value is the target. */
    static final String CREATED_BY = "trimtab.dev/created-by";
    /** A cluster's administrator puts it on a namespace that the target may use. */
    private static final String SHARED_WITH = "trimtab.dev/shared-with";

    private final Clusters clusters;
    private volatile @Nullable ClientContext context;

    ProjectsClient(Clusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return false;
    }

    @Override
    public boolean canDrift(ObjectKind kind) {
        return !kind.equals(ProjectObjects.CONNECTION);
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(
                ProjectObjects.CONNECTION,
                ProjectObjects.NAMESPACE,
                ProjectObjects.QUOTA,
                ProjectObjects.ACCOUNT,
                ProjectObjects.BINDING);
    }

    /** It writes no object that lacks its labels. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    /** A namespace holds data, and an account has tokens. */
    @Override
    public boolean isRestorable(ObjectKind kind) {
        return !kind.equals(ProjectObjects.NAMESPACE) && !kind.equals(ProjectObjects.ACCOUNT);
    }

    @Override
    public void attach(ClientContext attached) {
        context = attached;
    }

    private ClientContext context() {
        return Objects.requireNonNull(context);
    }

    @Override
    public List<ObjectChange.Deleted> deletions(List<ObjectChange> changes) {
        return new ProjectEffects(clusters, changes).deletions();
    }

    @Override
    public List<DestructiveEffect> effects(List<ObjectChange> changes) {
        return new ProjectEffects(clusters, changes).all();
    }

    @Override
    public boolean convergesInBackground() {
        return true;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        ObjectKey key = object.key();
        Cluster cluster = clusters.get(key.endpoint());
        if (key.kind().equals(ProjectObjects.CONNECTION)) {
            cluster.client().version();
            cluster.noteHeld(key, object.body());
            return;
        }
        if (object.body().path("metadata").has("resourceVersion")) {
            release(key, Optional.of(object)); // the kit gives back what it found here
            return;
        }
        try {
            ObjectNode held = apply(cluster, key, object.body().deepCopy());
            identify(key, held);
            cluster.noteHeld(key, held);
        } catch (BackendRefusedException e) {
            cluster.noteRefused(key, e.reason());
            throw e;
        }
    }

    /** So the kit knows when a name stands for another object, as after a new address that leads to another cluster. */
    private void identify(ObjectKey key, JsonNode held) {
        JsonNode uid = held.at("/metadata/uid");
        if (uid.isTextual()) {
            context().identify(key, uid);
        }
    }

    private ObjectNode apply(Cluster cluster, ObjectKey key, ObjectNode body) throws BackendException {
        String name = ProjectObjects.namespace(key);
        Optional<ObjectNode> namespace = cluster.client().get(KubeKind.NAMESPACE, "", name);
        if (namespace.filter(ProjectsClient::isTerminating).isPresent()) {
            throw new BackendRefusedException("the namespace " + name + " is being deleted");
        }
        if (namespace
                .filter(held -> !has(held, CREATED_BY, cluster) && !has(held, SHARED_WITH, cluster))
                .isPresent()) {
            throw new BackendRefusedException("others made the namespace " + name
                    + "; to let this target use it, run: kubectl annotate namespace " + name + " " + SHARED_WITH + "="
                    + cluster.target());
        }
        boolean isNamespace = key.kind().equals(ProjectObjects.NAMESPACE);
        Optional<ObjectNode> present = isNamespace ? namespace : get(cluster, key);
        if (present.isEmpty() || has(present.get(), CREATED_BY, cluster)) {
            body.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .put(CREATED_BY, cluster.target());
        } else if (matches(body, present.get())) {
            return present.get(); // such as the account "default", which Kubernetes makes
        } else if (!isNamespace) {
            throw new BackendRefusedException("others made the " + key.kind() + " " + key.name());
        }
        context().fence().check();
        return cluster.client().apply(ProjectObjects.kubeKind(key.kind()), body);
    }

    /** There is no mark to take off: an adopted object had the annotation already, or never got it. */
    @Override
    public void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
        Cluster cluster = clusters.get(key.endpoint());
        if (original.isPresent()
                && !key.kind().equals(ProjectObjects.CONNECTION)
                && !clusters.isWantedByAnother(cluster, key)
                && get(cluster, key)
                        .filter(held -> !isTerminating(held))
                        .filter(held -> has(held, CREATED_BY, cluster) || has(held, SHARED_WITH, cluster))
                        .isPresent()) {
            context().fence().check();
            cluster.client()
                    .apply(
                            ProjectObjects.kubeKind(key.kind()),
                            asFound(original.get().body()));
        }
        cluster.noteHeld(key, null);
    }

    /** What the adapter may have written of an object. */
    private static ObjectNode asFound(ObjectNode found) {
        ObjectNode body = found.deepCopy().retain("apiVersion", "kind", "metadata", "spec", "subjects", "roleRef");
        body.withObjectProperty("metadata").retain("name", "namespace", "labels", "annotations");
        return body;
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        Cluster cluster = clusters.get(key.endpoint());
        if (!key.kind().equals(ProjectObjects.CONNECTION)
                && !clusters.isWantedByAnother(cluster, key)
                && get(cluster, key)
                        .filter(held -> has(held, CREATED_BY, cluster) && !isTerminating(held))
                        .isPresent()) {
            context().fence().check();
            cluster.client()
                    .delete(
                            ProjectObjects.kubeKind(key.kind()),
                            ProjectObjects.namespace(key),
                            ProjectObjects.name(key));
        }
        cluster.noteHeld(key, null);
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI system, Collection<ObjectKey> keys) throws BackendException {
        Cluster cluster = clusters.get(system);
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : keys) {
            JsonNode object;
            if (key.kind().equals(ProjectObjects.CONNECTION)) {
                object = cluster.held(key);
                if (object != null && cluster.isConfigured()) {
                    cluster.client().version();
                }
            } else {
                object =
                        get(cluster, key).filter(found -> !isTerminating(found)).orElse(null);
                cluster.noteRead(key, object);
            }
            if (object != null) {
                identify(key, object);
                held.put(key, object);
            }
        }
        return held;
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        return matches(sent, held);
    }

    /** The API server adds members, and writes an amount in its own way: {@code 1024Mi} is {@code 1Gi}. */
    static boolean matches(JsonNode sent, JsonNode held) {
        if (!sent.isObject()) {
            return sent.equals(held);
        }
        return sent.propertyStream().allMatch(member -> {
            JsonNode present = held.path(member.getKey());
            boolean isQuota =
                    member.getKey().equals("hard") && member.getValue().isObject();
            return isQuota ? hasAmounts(member.getValue(), present) : matches(member.getValue(), present);
        });
    }

    private static boolean hasAmounts(JsonNode sent, JsonNode held) {
        return sent.propertyStream()
                .allMatch(each -> held.has(each.getKey())
                        && amount(each.getValue()).compareTo(amount(held.path(each.getKey()))) == 0);
    }

    private static BigDecimal amount(JsonNode quantity) {
        return Quantity.getAmountInBytes(new Quantity(quantity.asText())).setScale(3, RoundingMode.UP);
    }

    private static Optional<ObjectNode> get(Cluster cluster, ObjectKey key) throws BackendException {
        return cluster.client()
                .get(ProjectObjects.kubeKind(key.kind()), ProjectObjects.namespace(key), ProjectObjects.name(key));
    }

    private static boolean has(JsonNode object, String annotation, Cluster cluster) {
        return object.at("/metadata/annotations").path(annotation).asText().equals(cluster.target());
    }

    private static boolean isTerminating(JsonNode object) {
        return object.path("metadata").has("deletionTimestamp");
    }

    @Override
    public Collection<String> leftBehind(TargetId target, URI system) throws BackendException {
        Cluster cluster = clusters.get(system);
        List<String> names = new ArrayList<>();
        for (ObjectKind kind : kinds().subList(1, kinds().size())) {
            for (JsonNode object : cluster.client().list(ProjectObjects.kubeKind(kind), "", "")) {
                ObjectKey key = ProjectObjects.key(
                        kind,
                        system,
                        object.at("/metadata/namespace").asText(),
                        object.at("/metadata/name").asText());
                if (has(object, CREATED_BY, cluster)
                        && !isTerminating(object)
                        && context().ownership(key).isEmpty()
                        && !cluster.wants(key)
                        && !clusters.isWantedByAnother(cluster, key)) {
                    names.add(kind + " '" + key.name() + "'");
                }
            }
        }
        return names;
    }

    @Override
    public JsonNode report(URI system) throws BackendException {
        clusters.poll(system);
        return MissingNode.getInstance();
    }

    @Override
    public void disconnect(URI system) {
        clusters.disconnect(system);
    }

    @Override
    public void close() {
        clusters.close();
    }
}
