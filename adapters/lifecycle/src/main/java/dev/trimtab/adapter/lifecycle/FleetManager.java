package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.LoopThread;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.kubernetes.KubeSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One workspace of a Fleet manager, for all its clusters: one client, the watches that wake the clusters' workers, and the ClusterGroups.
 * Thread-safe.
 */
final class FleetManager {
    private static final String KIND = "fleet-manager";
    private static final int PASSES_AT_ONCE = 8;

    private final Destination.Workspace workspace;
    private final Shared shared;
    private final KubeSession session;
    private final Semaphore passes = new Semaphore(PASSES_AT_ONCE, true);
    private final LoopThread loop;
    /** Each cluster with the time at which its agent counts as offline. */
    private final Map<String, Instant> clusters = new ConcurrentHashMap<>();

    private final List<Runnable> watches = new ArrayList<>();

    private volatile Destination destination;
    private volatile @Nullable List<JsonNode> groups;
    /** The client whose watches run. */
    private volatile @Nullable KubeClient watching;
    /** Set while the manager does not answer, so that a thousand clusters do not each wait for a timeout. */
    private volatile @Nullable BackendUnavailableException silence;

    private volatile boolean isRetired;

    /** A pass over one cluster. */
    interface Call {
        Observation run(KubeClient client) throws BackendException;
    }

    FleetManager(Destination destination, Shared shared) {
        this.destination = destination;
        this.workspace = Objects.requireNonNull(destination.fleet());
        this.shared = shared;
        this.session = new KubeSession(shared.access());
        this.loop = new LoopThread("fleet-" + workspace.manager(), this::pass, session::close);
    }

    String namespace() {
        return workspace.namespace();
    }

    /** @param isPresent whether the destination is configured; a former one may have an old address */
    void join(String cluster, Destination at, boolean isPresent) {
        clusters.putIfAbsent(cluster, Instant.MAX);
        if (isPresent && !at.equals(destination)) {
            destination = at;
            silence = null;
            loop.wake();
        }
    }

    /** Answers whether that was the last cluster. The manager then removes its groups and stops. */
    boolean leave(String cluster) {
        clusters.remove(cluster);
        if (clusters.isEmpty()) {
            isRetired = true;
            loop.wake();
        }
        return isRetired;
    }

    /** @param wanted entries of {@code /cluster-group} */
    void mirror(List<JsonNode> wanted) {
        if (!wanted.equals(groups)) {
            groups = wanted;
            loop.wake();
        }
    }

    void wakeAt(String cluster, Instant time) {
        clusters.replace(cluster, time);
    }

    boolean isWatching() {
        return watching != null;
    }

    Observation call(Call call) throws BackendException {
        passes.acquireUninterruptibly();
        try {
            BackendUnavailableException known = silence;
            if (known != null) {
                throw known;
            }
            return call.run(client());
        } catch (BackendException e) {
            if (silence == null) {
                loop.wake(); // the manager may be the cause, and should be known as that before its next poll
            }
            throw e;
        } finally {
            passes.release();
        }
    }

    private KubeClient client() throws BackendRefusedException {
        return destination.client(session);
    }

    private Duration pass() {
        boolean isLast = isRetired;
        try {
            KubeClient client = client();
            writeGroups(client);
            silence = null;
            if (!client.equals(watching) && !isLast) {
                watch(client);
            }
            shared.state().system(KIND, workspace.manager(), null);
        } catch (BackendException e) {
            silence = e instanceof BackendUnavailableException unavailable && unavailable.isSilence()
                    ? unavailable
                    : null;
            shared.state().system(KIND, workspace.manager(), e);
            if (isWatching()) {
                stopWatching();
                clusters.keySet().forEach(shared.wake());
            }
        }
        if (isLast) {
            shared.state().removeSystem(KIND, workspace.manager());
            loop.stop();
        }
        wakeExpired();
        return shared.settings().pollInterval();
    }

    private void wakeExpired() {
        Instant now = Instant.now();
        clusters.forEach((cluster, until) -> {
            if (until.isBefore(now) && clusters.replace(cluster, until, Instant.MAX)) {
                shared.wake().accept(cluster);
            }
        });
    }

    private void writeGroups(KubeClient client) throws BackendException {
        List<JsonNode> wanted = groups;
        if (wanted != null) {
            Owner owner = shared.owner("");
            var held = new OwnedObjects(
                    client, FleetObjects.CLUSTER_GROUP, namespace(), owner.selector(), true, shared.fence());
            Set<String> names =
                    wanted.stream().map(group -> group.path("name").asText()).collect(Collectors.toSet());
            Set<String> ours = Sets.union(names, shared.storage().groups(destination.place()));
            shared.storage().writeGroups(destination.place(), ours);
            for (JsonNode group : wanted) {
                held.put(new FleetObjects(owner, namespace(), false).clusterGroup(group));
            }
            held.delete(ours.stream().map(owner::name).toList());
            shared.storage().writeGroups(destination.place(), names);
            shared.state()
                    .leftBehind(
                            KIND,
                            workspace.manager(),
                            held.rest().stream()
                                    .map(name -> "ClusterGroup " + namespace() + "/" + name)
                                    .toList());
        }
    }

    private void watch(KubeClient client) throws BackendException {
        stopWatching();
        for (KubeKind kind : List.of(FleetObjects.HELM_OP, FleetObjects.GIT_REPO)) {
            watch(
                    client,
                    kind,
                    namespace(),
                    shared.owner("").selector(),
                    object -> object.at("/metadata/labels").path(Owner.CLUSTER).asText());
        }
        watch(
                client,
                FleetObjects.CLUSTER,
                namespace(),
                "",
                object -> object.at("/metadata/name").asText());
        watch(
                client,
                FleetObjects.BUNDLE_DEPLOYMENT,
                "",
                "fleet.cattle.io/bundle-namespace=" + namespace(),
                object -> FleetStatus.label(object, "cluster"));
        watching = client;
        clusters.keySet().forEach(shared.wake());
    }

    private void watch(
            KubeClient client, KubeKind kind, String namespace, String selector, Function<JsonNode, String> clusterOf)
            throws BackendException {
        Consumer<ObjectNode> onEvent = object -> Optional.of(clusterOf.apply(object))
                .filter(clusters::containsKey)
                .ifPresent(shared.wake());
        watches.add(client.watch(kind, namespace, selector, onEvent, () -> {
            watching = null;
            clusters.keySet().forEach(shared.wake());
        }));
    }

    private void stopWatching() {
        watching = null;
        watches.forEach(Runnable::run);
        watches.clear();
    }

    void close() {
        loop.stop();
        loop.join();
        session.close();
    }
}
